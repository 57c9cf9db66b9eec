import type { LessonCard } from '../../../../contract/lesson.ts'
import type { PlatformStore } from '../stores/state.ts'
import type { ProgressStore } from '../../../shared/stores/progress/progress.ts'
import { isBetter, readStoredResults, resultsToStore } from './results.ts'
import { hashLessonId, readResumeData, writeResumeData, type ResumeData } from './resume-data.ts'
import type { Session } from './session.ts'
import { WorkSync, type WorkPorts } from './work-sync.ts'

export interface ResumePorts extends WorkPorts {
  platform: PlatformStore
}

const DAMAGED =
  'Some of what the platform had stored for you was cut off or damaged. ' +
  'The browser in which you did that work still has it.'

/** Keeps the results and files of some lessons on the platform, so that the learner can resume in another browser. */
export class Resume {
  readonly #session: Session
  readonly #cards: readonly LessonCard[]
  readonly #progress: ProgressStore
  readonly #ports: ResumePorts
  readonly #work: WorkSync
  /** What the platform should have, whether it fits or not; null until the platform's own copy has been read. */
  #data: ResumeData | null = null
  /** What the platform has; null after a save that may or may not have arrived. */
  #saved: string | null = ''
  #prepared: string | undefined
  /** The lessons whose draft may differ from `#data`. */
  readonly #changed: Set<string>
  readonly #unrestored: Set<string>
  readonly #oversized = new Set<string>()

  constructor(session: Session, cards: readonly LessonCard[], progress: ProgressStore, ports: ResumePorts) {
    this.#session = session
    this.#cards = cards
    this.#progress = progress
    this.#ports = ports
    this.#work = new WorkSync(ports)
    this.#changed = new Set(cards.map(({ id }) => id))
    this.#unrestored = new Set(this.#changed)
  }

  get isLoaded(): boolean {
    return this.#data !== null
  }

  /** The prepared text, unless the platform already has it. */
  get unsaved(): string | undefined {
    return this.#prepared === this.#saved ? undefined : this.#prepared
  }

  /** Merges the platform's copy into this browser. After a failure, another call restores what is left. */
  async restore(): Promise<void> {
    const data = (this.#data ??= await this.#load())
    const pending = this.#cards.filter(({ id }) => this.#unrestored.has(id))
    // Fail only after every lesson has had its turn, so that a retry does not overlap with this attempt.
    const outcomes = await Promise.allSettled(pending.map((card) => this.#restoreLesson(card, data)))
    for (const outcome of outcomes) if (outcome.status === 'rejected') throw outcome.reason
  }

  async #load(): Promise<ResumeData> {
    const text = await this.#session.load()
    const data = readResumeData(text)
    if (data.isDamaged) this.#tell(DAMAGED)
    const progress = this.#progress.getState()
    await progress.merge(readStoredResults(data, this.#cards).filter((one) => isBetter(one, progress.byLesson)))
    this.#saved = text
    return data
  }

  async #restoreLesson({ id, title }: LessonCard, data: ResumeData): Promise<void> {
    const stored = data.work.get(hashLessonId(id))
    if (stored !== undefined) {
      const notes = await this.#work.restore(id, stored)
      if (notes.length > 0) this.#tell(`“${title}”: ${notes.join(' ')}`)
    } else if (
      !(await this.#work.hasWork(id)) &&
      data.results.get(hashLessonId(id))?.points &&
      (await this.#hasDraft(id))
    ) {
      this.#ports.platform.setState(({ elsewhere }) => ({ elsewhere: [...elsewhere, id] }))
    }
    this.#unrestored.delete(id)
  }

  /** Drills and exams have no draft. */
  #hasDraft(lessonId: string): Promise<boolean> {
    return this.#ports.variantsOf(lessonId).then(
      ([lesson]) => lesson?.sitting === undefined,
      () => false,
    )
  }

  #tell(note: string): void {
    this.#ports.platform.setState(({ notes }) => ({ notes: [...notes, note] }))
  }

  noteEdit(lessonId: string): void {
    if (this.#cards.some(({ id }) => id === lessonId)) this.#changed.add(lessonId)
  }

  /** Prepares the text to save, so that it is at hand when the page closes. */
  async prepare(): Promise<void> {
    const data = this.#data
    if (data === null) return
    // Files that have not been restored must not be overwritten.
    for (const id of [...this.#changed].filter((one) => !this.#unrestored.has(one))) {
      this.#changed.delete(id)
      const work = await this.#work.toStore(id, data.work.get(hashLessonId(id))).catch((error: unknown) => {
        this.#changed.add(id)
        throw error
      })
      if (work) data.work.set(hashLessonId(id), work)
      else data.work.delete(hashLessonId(id))
      if (work === null) this.#oversized.add(id)
      else this.#oversized.delete(id)
    }
    data.results = resultsToStore(this.#cards, this.#progress.getState().byLesson, data)
    const { text, leftOut } = writeResumeData(data, this.#session.room(writeResumeData(data, Infinity).text.length))
    if (data.results.size + data.work.size > 0 || this.#saved !== '') this.#prepared = text
    const tooLarge = this.#cards
      .map(({ id }) => id)
      .filter((id) => this.#oversized.has(id) || leftOut.includes(hashLessonId(id)))
    const hasFiles = (id: string): boolean => data.work.has(hashLessonId(id)) || this.#oversized.has(id)
    this.#ports.platform.setState(({ elsewhere }) => ({ tooLarge, elsewhere: elsewhere.filter((id) => !hasFiles(id)) }))
  }

  async save(): Promise<void> {
    const text = this.unsaved
    if (text === undefined) return
    this.#saved = null
    await this.#session.save(text)
    this.#saved = text
  }
}
