import * as z from 'zod/mini'
import { lessonProgressSchema } from '../../../contract/lesson-progress.ts'
import {
  savedDraftSchema,
  WORK_LIMITS,
  type KnownRevisions,
  type SaveResponse,
  type WorkChange,
  type WorkChanges,
  type WorkKind,
  type WorkKinds,
} from '../../../contract/school-learner.ts'
import type { LessonProgress, SettingsStorage, BasePorts } from '../../shared/stores/ports.ts'
import type { ProgressStore } from '../../shared/stores/progress/progress.ts'
import { SchoolError, type SchoolClient } from '../../shared/stores/school/client.ts'
import { shortHash } from '../platform/adapters/short-hash.ts'
import type { DraftSync } from './variant-notes.ts'

export interface ExchangePorts extends Pick<BasePorts, 'drafts' | 'progress' | 'timers'> {
  school: Pick<SchoolClient, 'request'>
  /** Where this browser remembers what the school has. Its tabs share that, as they share the work itself. */
  copies: SettingsStorage
}

const copiesSchema = z.object({
  drafts: z.record(z.string(), z.extend(savedDraftSchema, { revision: z.number() })),
  progress: z.record(z.string(), z.object({ revision: z.number(), digest: z.string() })),
})
type Copies = z.infer<typeof copiesSchema>

/** A longer diff is not remembered, because localStorage is small. A merge then goes back to the starter. */
const MAX_ANCESTOR_DIFF_LENGTH = 16_000
const TIMEOUT_MS = 30_000

/** Equal for results that a merge cannot tell apart, so that two devices do not send each other one for ever. */
function digestOf(progress: WorkKinds['progress']): string {
  const { steps = [], ...rest } = lessonProgressSchema.parse(progress)
  return shortHash(JSON.stringify([steps.toSorted(), rest]))
}

/** [SC10] Moves drafts and results between this browser and the school, one lesson at a time. */
export class Exchange {
  readonly #work: DraftSync
  readonly #progress: ProgressStore
  readonly #ports: ExchangePorts
  /** Stands in for the browser's storage if that is blocked. */
  #kept: Copies = { drafts: {}, progress: {} }

  constructor(work: DraftSync, progress: ProgressStore, ports: ExchangePorts) {
    this.#work = work
    this.#progress = progress
    this.#ports = ports
  }

  /** Asks for everything that this browser lacks. */
  async changes(): Promise<WorkChanges> {
    const [drafted = [], results] = await Promise.all([this.#ports.drafts.ids?.(), this.#ports.progress.load()])
    // A revision counts only while the browser still has the work itself.
    const revisions = (kind: WorkKind, ids: string[]) => {
      const copies = this.#copies()[kind]
      return Object.fromEntries(ids.flatMap((id) => (copies[id] ? [[id, copies[id].revision]] : [])))
    }
    const known: KnownRevisions = {
      drafts: revisions('drafts', drafted),
      progress: revisions(
        'progress',
        results.map(({ lessonId }) => lessonId),
      ),
    }
    return this.#request('POST', '/api/account/changes', known)
  }

  /** Merges the school's files into the draft. Returns what the learner has to know about it. */
  async takeDraft({ lesson, revision, value }: WorkChange<'drafts'>): Promise<string[]> {
    const before = this.#copies().drafts[lesson]
    const notes = value === null ? [] : await this.#work.restore(lesson, value, before?.diff ? before : undefined)
    this.#rememberDraft(lesson, revision, value ?? { version: {}, diff: '' })
    return notes
  }

  async takeResult({ lesson, revision, value }: WorkChange<'progress'>): Promise<void> {
    if (value !== null) await this.#progress.getState().merge([{ ...value, lessonId: lesson } as LessonProgress])
    const { problem } = this.#progress.getState()
    if (problem !== '') throw new Error(problem)
    this.#remember('progress', lesson, { revision, digest: value === null ? '' : digestOf(value) })
  }

  /** Saves the draft, unless the school has it already. */
  async giveDraft(lesson: string): Promise<void> {
    const copy = this.#copies().drafts[lesson]
    const value = await this.#work.toStore(lesson, copy)
    if (value === copy || value === undefined) return
    if (value === null)
      throw new SchoolError(`A lesson can have up to ${WORK_LIMITS.lesson / 1024} KiB of changes.`, 413)
    this.#rememberDraft(lesson, await this.#save('drafts', lesson, copy, value), value)
  }

  /** The lessons whose result the school lacks. */
  async unsavedResults(): Promise<string[]> {
    const copies = this.#copies().progress
    const results = await this.#ports.progress.load()
    return results.filter((one) => copies[one.lessonId]?.digest !== digestOf(one)).map(({ lessonId }) => lessonId)
  }

  async giveResult(lesson: string): Promise<void> {
    // In this order, the result includes whatever another tab has merged from that revision.
    const copy = this.#copies().progress[lesson]
    const value = (await this.#ports.progress.load()).find(({ lessonId }) => lessonId === lesson)!
    const revision = await this.#save('progress', lesson, copy, value)
    this.#remember('progress', lesson, { revision, digest: digestOf(value) })
  }

  async #save<Kind extends WorkKind>(
    kind: Kind,
    lesson: string,
    copy: SaveResponse | undefined,
    value: WorkKinds[Kind],
  ) {
    const body = { follows: copy?.revision ?? 0, value }
    return (await this.#request<SaveResponse>('PUT', `/api/${kind}/${lesson}`, body)).revision
  }

  /** A request that never ends would hold up all later ones. */
  #request<T>(method: string, path: string, body: unknown): Promise<T> {
    return new Promise((resolve, reject) => {
      const cancel = this.#ports.timers.after(TIMEOUT_MS, () =>
        reject(new SchoolError('The school is not responding.', 0)),
      )
      void this.#ports.school.request<T>(method, path, body).then(resolve, reject).finally(cancel)
    })
  }

  #copies(): Copies {
    return copiesSchema.safeParse(this.#ports.copies.read()).data ?? this.#kept
  }

  #rememberDraft(lesson: string, revision: number, { version, diff }: WorkKinds['drafts']): void {
    this.#remember('drafts', lesson, { revision, version, diff: diff.length > MAX_ANCESTOR_DIFF_LENGTH ? '' : diff })
  }

  #remember<Kind extends WorkKind>(kind: Kind, lesson: string, copy: Copies[Kind][string]): void {
    const copies = this.#copies()
    this.#kept = { ...copies, [kind]: { ...copies[kind], [lesson]: copy } }
    this.#ports.copies.write(this.#kept)
  }
}
