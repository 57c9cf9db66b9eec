import { createStore } from 'zustand/vanilla'
import type { LessonCard } from '../../../contract/lesson.ts'
import type { WorkChange, WorkKind } from '../../../contract/school-learner.ts'
import { getErrorMessage } from '../../../lib/error-message.ts'
import type { ProgressStore } from '../../shared/stores/progress/progress.ts'
import { SchoolError } from '../../shared/stores/school/client.ts'
import type { SchoolWorkState } from '../../shared/stores/school/work.ts'
import type { Exchange } from './work-exchange.ts'
import type { BasePorts } from '../../shared/stores/ports.ts'

/** In ms: how long a change waits for more, and the least time from one round of saves to the next. */
const PAUSE = 2000
const INTERVAL = 10_000
/** How long a lesson waits for a slow school, and how long the school's last response counts as fresh. */
const WAIT = 5000
/** How often one round merges and saves again when another device was quicker. */
const ATTEMPTS = 3

const statusOf = (error: unknown): number | undefined => (error instanceof SchoolError ? error.status : undefined)

/** [SC10] Decides when work is exchanged with the school, and tells the learner how that goes. */
export class Follower {
  readonly store = createStore<SchoolWorkState>(() => ({
    isSaved: false,
    problem: '',
    refused: {},
    notes: [],
    guestWork: 'none',
  }))
  readonly #exchange: Exchange
  readonly #titles: ReadonlyMap<string, string>
  readonly #ports: Pick<BasePorts, 'timers' | 'now'>
  readonly #stops: (() => void)[]
  /** The lessons whose draft may differ from the school's. */
  readonly #edited: Set<string>
  /** When a tab last stored each draft. */
  readonly #typedAt = new Map<string, number>()
  #hasNewResult = true
  /** The school's drafts that are being merged. */
  readonly #merging = new Map<string, Promise<void>>()
  #asking: Promise<void> | null = null
  /** When the school last said what it has; null if it has to be asked before anything is saved. */
  #askedAt: number | null = null
  #savedAt = -Infinity
  #rounds: Promise<void> = Promise.resolve()
  #cancelTimer: (() => void) | null = null
  #isStopped = false

  /** `tabs` must be a channel of its own: a channel does not hear its own messages. */
  constructor(
    exchange: Exchange,
    cards: readonly LessonCard[],
    progress: ProgressStore,
    ports: Pick<BasePorts, 'timers' | 'now' | 'tabs'>,
  ) {
    this.#exchange = exchange
    this.#ports = ports
    this.#titles = new Map(cards.map(({ id, title }) => [id, title]))
    this.#edited = new Set(this.#titles.keys())
    this.#stops = [
      ports.tabs.listen(({ type, lessonId }) => {
        if (type !== 'saved') return
        this.#typedAt.set(lessonId, ports.now())
        this.noteEdit(lessonId)
      }),
      progress.subscribe((now, before) => {
        if (now.byLesson === before.byLesson) return
        this.#hasNewResult = true
        this.#saveSoon()
      }),
    ]
  }

  noteEdit(lessonId: string): void {
    if (!this.#titles.has(lessonId)) return
    this.#edited.add(lessonId)
    this.#saveSoon()
  }

  tell(lessonId: string, notes: readonly string[]): void {
    if (notes.length === 0) return
    const note = `“${this.#titles.get(lessonId)}”: ${notes.join(' ')}`
    this.store.setState((state) => ({ notes: [...new Set([...state.notes, note])] }))
  }

  /** Fetches what other devices have saved, then saves. */
  sync(): Promise<void> {
    // [SC184] No message announces another tab's results, or the last words of one that has closed.
    for (const lessonId of this.#titles.keys()) this.#edited.add(lessonId)
    this.#hasNewResult = true
    this.#askedAt = null
    return this.save()
  }

  /** Rounds take turns, so that a lesson never has two saves under way. */
  save(): Promise<void> {
    return (this.#rounds = this.#rounds.then(() => this.#round()))
  }

  /** [SC13] */
  async arrived(lessonId: string): Promise<void> {
    if (this.#askedAt === null || this.#ports.now() - this.#askedAt > WAIT) {
      await new Promise<void>((resolve) => {
        const cancel = this.#ports.timers.after(WAIT, () => {
          this.#fail(new Error('The school is slow to respond.'))
          resolve()
        })
        const asked = this.#ask().catch((error: unknown) => this.#fail(error))
        void asked.then(cancel).then(resolve)
      })
    }
    await this.#merging.get(lessonId)?.catch(() => {})
  }

  /** Resolves once nothing writes to the browser's storage any more. */
  async stop(): Promise<void> {
    this.#isStopped = true
    for (const stop of this.#stops) stop()
    await this.#rounds
  }

  #saveSoon(wait = Math.max(PAUSE, this.#savedAt + INTERVAL - this.#ports.now())): void {
    if (this.store.getState().isSaved) this.store.setState({ isSaved: false })
    this.#cancelTimer ??= this.#ports.timers.after(Math.min(wait, INTERVAL), () => void this.save())
  }

  #fail(error: unknown): void {
    this.#askedAt = null
    this.store.setState({ problem: getErrorMessage(error) })
    // Only signing in again helps, and that restarts the page.
    if (statusOf(error) !== 401) this.#saveSoon(INTERVAL)
  }

  async #round(attempt = 1): Promise<void> {
    this.#cancelTimer?.()
    this.#cancelTimer = null
    if (this.#isStopped) return
    try {
      if (this.#askedAt === null) await this.#ask()
      await this.#saveAll()
      if (this.#askedAt === null) this.#saveSoon()
      else this.store.setState({ problem: '', isSaved: this.#edited.size === 0 && !this.#hasNewResult })
    } catch (error) {
      if (statusOf(error) !== 409 || attempt === ATTEMPTS) return this.#fail(error)
      this.#askedAt = null
      await this.#round(attempt + 1)
    }
  }

  /** Resolves when the results are merged and the drafts have begun to be, because each of those loads its lesson. */
  #ask(): Promise<void> {
    const ask = async () => {
      await Promise.allSettled(this.#merging.values())
      this.#merging.clear()
      const { drafts, progress } = await this.#exchange.changes()
      const isInCourse = ({ lesson }: { lesson: string }): boolean => this.#titles.has(lesson)
      for (const change of drafts.filter(isInCourse)) this.#merge(change)
      for (const change of progress.filter(isInCourse)) await this.#exchange.takeResult(change)
      if (progress.length > 0) this.#hasNewResult = true
      this.#askedAt = this.#ports.now()
    }
    return (this.#asking ??= ask().finally(() => (this.#asking = null)))
  }

  #merge(change: WorkChange<'drafts'>): void {
    const merged = this.#pauseInTyping(change.lesson).then(async () => {
      this.tell(change.lesson, await this.#exchange.takeDraft(change))
      this.noteEdit(change.lesson)
    })
    merged.catch((error: unknown) => this.#fail(error))
    this.#merging.set(change.lesson, merged)
  }

  /** An editor with unsaved keystrokes would make the learner choose between its version and the merged one. */
  async #pauseInTyping(lesson: string): Promise<void> {
    while (Math.abs(this.#ports.now() - (this.#typedAt.get(lesson) ?? -Infinity)) < PAUSE)
      await new Promise<void>((resolve) => void this.#ports.timers.after(PAUSE, resolve))
  }

  async #saveAll(): Promise<void> {
    const merges = await Promise.allSettled(this.#merging.values())
    const unmerged = [...this.#merging.keys()].filter((_, i) => merges[i]?.status !== 'fulfilled')
    for (const lesson of [...this.#edited].filter((one) => !unmerged.includes(one))) {
      this.#edited.delete(lesson)
      await this.#give('drafts', lesson).catch((error: unknown) => {
        this.#edited.add(lesson)
        throw error
      })
    }
    if (this.#hasNewResult) {
      this.#hasNewResult = false
      await this.#saveResults().catch((error: unknown) => {
        this.#hasNewResult = true
        throw error
      })
    }
    this.#savedAt = this.#ports.now()
    for (const merge of merges) if (merge.status === 'rejected') throw merge.reason
  }

  async #saveResults(): Promise<void> {
    for (const lesson of await this.#exchange.unsavedResults())
      if (this.#titles.has(lesson)) await this.#give('progress', lesson)
  }

  /** [SC12] A refusal concerns one lesson. It does not hold up the others, and is retried after the next change. */
  async #give(kind: WorkKind, lesson: string): Promise<void> {
    const key = `${kind} ${lesson}`
    try {
      await (kind === 'drafts' ? this.#exchange.giveDraft(lesson) : this.#exchange.giveResult(lesson))
      const { [key]: earlier, ...refused } = this.store.getState().refused
      if (earlier !== undefined) this.store.setState({ refused })
    } catch (error) {
      if (![404, 413, 422].includes(statusOf(error) ?? 0)) throw error
      const what = `Your ${kind === 'drafts' ? 'files' : 'results'} for “${this.#titles.get(lesson)}”`
      const way = statusOf(error) === 413 ? 'Remove large files, or download a backup.' : 'Reload the page.'
      const text = `${what} are only in this browser. ${getErrorMessage(error)} ${way}`
      this.store.setState(({ refused }) => ({ refused: { ...refused, [key]: text } }))
    }
  }
}
