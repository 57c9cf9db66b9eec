import { createStore, type StoreApi } from 'zustand/vanilla'
import type { AppStores } from '../../shared/stores/app-stores.ts'
import { readStudyDays, toLocalDay } from '../../shared/stores/progress/study-days.ts'
import type { Ns } from '../../../lib/time.ts'
import type { BasePorts } from '../../shared/stores/ports.ts'

export interface UnfinishedState {
  /** False until it is known whether any lesson is unfinished. */
  isLoaded: boolean
  /** The local date of the last refresh, such as 2027-01-03. */
  today: string
  /** The ids of the lessons that have edits and are not passed, whether or not they were checked. */
  lessons: readonly string[]
  sittings: readonly UnfinishedSitting[]
  practice: readonly UnfinishedPractice[]
  /** Reads everything again, and never rejects. `also` does the same for what a higher area finds due. */
  refresh(this: void, also?: () => Promise<void>): Promise<void>
  /**
   * Refreshes now, every minute and after a new result, and reads the sittings' clocks every second. Returns a function
   * that stops.
   */
  watch(this: void, also?: () => Promise<void>): () => void
}

export interface WorkFinder {
  findEditedLessons(): Promise<string[]>
  findPractice(): UnfinishedPractice[]
  /** Returns a function that says where each of them stands at the moment. */
  findSittings(): Promise<() => UnfinishedSitting[]>
}

export interface UnfinishedApp extends AppStores {
  /** Loaded when first used. */
  workFinder(): Promise<WorkFinder>
}

type UnfinishedStore = StoreApi<UnfinishedState>

/** Where a sitting without a result stands. */
export type Standing =
  /** `left`: the time on its clock, in whole seconds. */
  | { state: 'running'; left: Ns }
  /** `pauseLeft`: the ms until the clock runs by itself; null if it never does. */
  | { state: 'paused'; left: Ns; pauseLeft: number | null }
  /** `ended`: it is handed in, or its time is up. `outdated`: the site lacks its edition. `unknown`: it failed to load. */
  | { state: 'ended' | 'outdated' | 'unknown' }

/** A drill, an exam or the incident of the day that has no result yet. */
export type UnfinishedSitting = Standing & { lessonId: string; isDaily: boolean }

/** A lesson's defence, or an incident in its project, that has begun and not ended. */
export interface UnfinishedPractice {
  kind: 'defence' | 'incident'
  lessonId: string
}

const [SECOND, MINUTE] = [1000, 60_000]

/** [U114] Whatever the learner has left unfinished, or is due to do. */
export const unfinishedOf = (app: UnfinishedApp): UnfinishedStore => app.storeOf(createUnfinished)

function createUnfinished(app: UnfinishedApp, ports: BasePorts): UnfinishedStore {
  let readSittings = (): UnfinishedSitting[] => []
  let rounds = 0
  const hasResults = (): boolean => Object.keys(app.progress.getState().byLesson).length > 0

  /** [U18] A first visit downloads none of the code that looks for work. Beginning a sitting notes a day of study. */
  async function hasBeenHere(): Promise<boolean> {
    if (hasResults() || app.settings.getState().lastLesson !== '' || readStudyDays(ports.activity).length > 0)
      return true
    return ((await ports.drafts.ids?.()) ?? []).length > 0
  }

  async function findWork(show: (found: Partial<UnfinishedState>) => boolean): Promise<void> {
    if (!(await hasBeenHere())) return
    const { findPractice, findEditedLessons, findSittings } = await app.workFinder()
    show({ lessons: await findEditedLessons(), practice: findPractice(), isLoaded: true })
    const read = await findSittings()
    if (show({ sittings: read() })) readSittings = read
  }

  return createStore<UnfinishedState>((set, get) => ({
    isLoaded: false,
    today: toLocalDay(ports.now()),
    lessons: [],
    sittings: [],
    practice: [],
    async refresh(also) {
      const round = ++rounds
      const show = (found: Partial<UnfinishedState>): boolean => {
        if (round === rounds) set(found)
        return round === rounds
      }
      const progress = app.progress.getState()
      if (!progress.loaded) await progress.load()
      show({ today: toLocalDay(ports.now()) })
      await Promise.all([
        // The page itself reports code that it cannot load, and storage that it cannot read.
        findWork(show)
          .catch(() => {})
          .then(() => show({ isLoaded: true })),
        also?.(),
      ])
    },
    watch(also) {
      let last = { minute: NaN, byLesson: {} }
      let cancel = (): void => {}
      const tick = (): void => {
        // Midnight begins a minute too, in every time zone.
        const now = { minute: Math.floor(ports.now() / MINUTE), byLesson: app.progress.getState().byLesson }
        if (now.minute !== last.minute || now.byLesson !== last.byLesson) void get().refresh(also)
        else if (get().sittings.length > 0) set({ sittings: readSittings() })
        last = now
        cancel = ports.timers.after(SECOND, tick)
      }
      tick()
      return () => cancel()
    },
  }))
}
