import { createStore, type StoreApi } from 'zustand/vanilla'
import { listCourseEditions, selectEditionLessons } from '../../../../contract/course-editions.ts'
import { summariseChecks } from './check-summary.ts'
import type { LessonCard, Verdict } from '../contract.ts'
import { supersedesScore, rescoreProgress } from './earlier-scores.ts'
import { retrier } from '../storage/retry.ts'
import type { LessonProgress, PassedWork, ProgressStorage, Timers } from '../ports.ts'
import { deriveSplitPasses } from './split-lesson-passes.ts'

export interface ProgressState {
  /** False until the stored progress has been read. Until then, show nothing about progress. */
  loaded: boolean
  byLesson: Readonly<Record<string, LessonProgress>>
  /** Why progress is not stored, in words for the learner; '' while it is. */
  problem: string
  /** The browser has refused a result, which is therefore only in this tab. */
  isWaiting: boolean
  load(): Promise<void>
  /** Takes over what other tabs have stored since. */
  refresh(): Promise<void>
  /** `work` is called only if every check has passed. */
  record(lessonId: string, verdict: Verdict, work?: () => Promise<PassedWork>): Promise<void>
  /** Marks an exercise in the lesson's text as done. */
  tick(lessonId: string, step: string): Promise<void>
  /** After a pass without it, a solution is only something to compare with, and nothing is noted. */
  noteSolutionUsed(lessonId: string): Promise<void>
  /** Takes over results from another browser if they are better. */
  merge(others: readonly LessonProgress[]): Promise<void>
}

export type ProgressStore = StoreApi<ProgressState>

/**
 * The learner's best result in each lesson. The learner can change it, so a grade or a certificate is graded again.
 * With `timers`, results that the browser refuses are stored once it has room again. [D30] `onStudy` is told of each
 * result and each exercise that the learner does. A restored result is not study.
 */
export function createProgress(
  storage: ProgressStorage,
  now: () => number,
  cards: readonly LessonCard[] = [],
  timers?: Timers,
  onStudy?: () => void,
): ProgressStore {
  const read = async (): Promise<LessonProgress[]> =>
    (await storage.load()).map((stored) => rescoreProgress(stored, cards))
  return createStore<ProgressState>()((set, get) => {
    const take = (progress: LessonProgress): LessonProgress => {
      const before = get().byLesson[progress.lessonId]
      const best = before === undefined ? progress : bestOf(before, progress, cards)
      set({ byLesson: { ...get().byLesson, [progress.lessonId]: best } })
      return best
    }
    /** The lessons whose results the browser has refused. */
    const unstored = new Set<string>()
    let isUnread = false
    const retry = timers && retrier(timers, storeRefused)
    const report = (): void => {
      const problem = isUnread || unstored.size > 0 ? NOT_STORED : ''
      set({ problem, isWaiting: unstored.size > 0 })
      if (problem !== '') retry?.soon()
    }
    async function storeRefused(): Promise<void> {
      if (isUnread) await get().load()
      await Promise.all([...unstored].map((lessonId) => keep(get().byLesson[lessonId]!)))
    }
    const keep = async (progress: LessonProgress): Promise<void> => {
      const { lessonId } = progress
      take(progress)
      try {
        await storage.update(lessonId, (stored) =>
          take(stored === undefined ? progress : bestOf(rescoreProgress(stored, cards), progress, cards)),
        )
        if (isComplete(progress)) storage.journal?.write(lessonId)
        unstored.delete(lessonId)
      } catch {
        unstored.add(lessonId)
      }
      report()
    }
    // These are stored, because a later pass of the first half alone can replace the one of the whole lesson.
    const keepSecondHalves = async (results: readonly LessonProgress[]): Promise<void> => {
      const lacking = results
        .filter(isComplete)
        .flatMap((pass) => deriveSplitPasses(pass, cards))
        .filter(({ lessonId, work }) => {
          const own = get().byLesson[lessonId]
          return !isComplete(own) || (work !== undefined && own!.work === undefined)
        })
      await Promise.all(lacking.map(keep))
    }
    return {
      loaded: false,
      byLesson: {},
      problem: '',
      isWaiting: false,
      async load() {
        const stored = await read().catch(() => null)
        isUnread = stored === null
        const byLesson = Object.fromEntries((stored ?? []).map((progress) => [progress.lessonId, progress]))
        set({ loaded: true, byLesson: { ...byLesson, ...get().byLesson } })
        report()
        await keepSecondHalves(stored ?? [])
        await get().merge(storage.journal?.read() ?? [])
      },
      async refresh() {
        for (const stored of await read().catch(() => []))
          if (JSON.stringify(stored) !== JSON.stringify(get().byLesson[stored.lessonId])) take(stored)
      },
      async record(lessonId, verdict, work) {
        onStudy?.()
        const progress = progressOf(lessonId, verdict)
        if (!isComplete(progress)) return keep(progress)
        const [edition] = listCourseEditions(cards)
        const aid = aidOfNextPass(get().byLesson[lessonId])
        const finished = { ...progress, finished: now(), ...(edition && { edition }), ...(aid && { aid }) }
        storage.journal?.write(lessonId, finished)
        await keep(finished)
        const passed = await work?.().catch(() => undefined)
        if (passed !== undefined) await keep({ ...finished, work: passed })
      },
      tick(lessonId, step) {
        // Opening a lesson ticks again what its files have already done.
        if (!get().byLesson[lessonId]?.steps?.includes(step)) onStudy?.()
        return keep({ ...NOTHING, lessonId, steps: [step] })
      },
      async noteSolutionUsed(lessonId) {
        const { aid, startedOver } = get().byLesson[lessonId] ?? {}
        if (aid !== 'none')
          await keep({ ...NOTHING, lessonId, usedSolution: true, ...(startedOver && { startedOver }) })
      },
      async merge(others) {
        for (const other of others) await keep(rescoreProgress(other, cards))
        await keepSecondHalves(others)
      },
    }
  })
}

const NOT_STORED = 'Your progress is not stored: the browser’s storage for this site is full or blocked.'
export const NOTHING = { passed: [], total: 0, points: 0, pointsMax: 0 }

function progressOf(lessonId: string, verdict: Verdict): LessonProgress {
  const checks = summariseChecks(verdict.results)
  return {
    lessonId,
    passed: checks.filter((check) => check.outcome === 'passed').map((check) => check.id),
    total: checks.length,
    points: verdict.points,
    pointsMax: verdict.pointsMax,
    ...(verdict.results.some(({ guard }) => guard) && { scoring: 'guards' }),
  }
}

/** [A21] What a pass would now record. Checking again says nothing new about a pass that was not recorded. */
export function aidOfNextPass(progress: LessonProgress | undefined): LessonProgress['aid'] {
  const { aid, usedSolution, startedOver } = progress ?? {}
  if (!aid && isComplete(progress) && (usedSolution || !startedOver)) return undefined
  return usedSolution && aid !== 'none' ? 'solution' : 'none'
}

/** Whether using the solution now would change what the learner's next pass records. */
export const canLoseUnaidedPass = (progress: LessonProgress | undefined): boolean =>
  progress?.aid !== 'none' && aidOfNextPass(progress) === 'none'

/**
 * Returns the better of two results of one lesson, or the later if they are equal. Completed exercises, reviews,
 * defences, the use of a solution, and the date and edition of the first pass, are kept.
 */
function bestOf(before: LessonProgress, now: LessonProgress, cards: readonly LessonCard[]): LessonProgress {
  const lead = (has: (result: LessonProgress) => boolean): number => Number(has(before)) - Number(has(now))
  // A ticked exercise has no checks, and must not replace a result of 0 points.
  const ahead =
    lead(isComplete) ||
    (before.pointsMax !== now.pointsMax && lead((result) => canBeConfirmed(result, cards))) ||
    lead((result) => supersedesScore(result, result === now ? before : now)) ||
    before.points - now.points ||
    lead(({ aid }) => aid === 'none') ||
    lead(({ total }) => total > 0)
  const [best, other] = ahead > 0 ? [before, now] : [now, before]
  const union = (key: 'steps' | 'reviewed' | 'practised'): string[] => [
    ...new Set([...(before[key] ?? []), ...(now[key] ?? [])]),
  ]
  const [steps, reviewed, practised] = [union('steps'), union('reviewed').sort(), union('practised').sort()]
  const defences = [...(before.defences ?? []), ...(now.defences ?? [])]
    .sort((a, b) => a.at - b.at || a.score - b.score)
    .filter(({ at }, i, all) => at !== all[i + 1]?.at)
  const finished = isComplete(other)
    ? Math.min(best.finished ?? Infinity, other.finished ?? Infinity)
    : (best.finished ?? Infinity)
  const work = best.work ?? (isComplete(other) ? other.work : undefined)
  const aid = other.aid === 'none' ? other.aid : (best.aid ?? other.aid)
  const startedOver = Math.max(best.startedOver ?? 0, other.startedOver ?? 0)
  const usedSolution = [best, other].some((one) => one.usedSolution && (one.startedOver ?? 0) === startedOver)
  const { edition: own = '', usedSolution: _usedSolution, ...result } = best
  const [edition] = isComplete(other) ? [own, other.edition ?? ''].sort() : [own]
  return {
    ...result,
    ...(edition && { edition }),
    ...(steps.length > 0 && { steps }),
    ...(reviewed.length > 0 && { reviewed }),
    ...(practised.length > 0 && { practised }),
    ...(defences.length > 0 && { defences }),
    ...(usedSolution && { usedSolution }),
    ...(startedOver > 0 && { startedOver }),
    ...(aid && { aid }),
    ...(Number.isFinite(finished) && { finished }),
    ...(work !== undefined && { work }),
  }
}

/**
 * [A13] Whether a pass has its work, and the points that a verifier finds for that. Once a lesson is worth fewer
 * points, such a pass has to replace a higher one. [D24] A split lesson's earlier checks are still there to confirm more.
 */
const canBeConfirmed = ({ lessonId, pointsMax, work }: LessonProgress, cards: readonly LessonCard[]): boolean =>
  work !== undefined &&
  cards.some((card) =>
    card.id === lessonId ? !card.isSitting && card.points === pointsMax : card.splitFrom === lessonId,
  )

export const isComplete = (progress: LessonProgress | undefined): boolean =>
  progress !== undefined && progress.total > 0 && progress.passed.length === progress.total

/** Whether the lesson was passed before the course got the edition `next`. Without `next`, any pass counts. */
export const isPassedBefore = (progress: LessonProgress | undefined, next: string | undefined): boolean =>
  isComplete(progress) && (next === undefined || (progress!.edition ?? '') < next)

/**
 * [A18] Returns the lessons with which the learner has finished a part or a course; null if they have not. Those that
 * were added after the learner had passed all the others are not required.
 */
export function finishedWith(cards: readonly LessonCard[], byLesson: ProgressState['byLesson']): LessonCard[] | null {
  const editions = listCourseEditions(cards)
  return (
    editions
      .map((edition) => selectEditionLessons(cards, edition))
      .find((its, i) => its.every(({ id }) => isPassedBefore(byLesson[id], editions[i - 1]))) ?? null
  )
}
