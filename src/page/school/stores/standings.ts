import { createStore, type StoreApi } from 'zustand/vanilla'
import type { OwnStanding } from '../../../contract/school-learner.ts'
import type { LessonStanding } from '../../../contract/school.ts'
import { getErrorMessage } from '../../../lib/error-message.ts'
import type { LessonProgress, Timers } from '../../shared/stores/ports.ts'
import { isComplete } from '../../shared/stores/progress/progress.ts'
import type { SchoolClient } from '../../shared/stores/school/client.ts'

export interface StandingsState {
  /** Undefined until the school has responded. If it fails later, they stay as they were. */
  standings: readonly OwnStanding[] | undefined
  problem: string
  /** Asks the school now, and again whenever something may have changed. It never rejects. */
  reload(): Promise<void>
  /** Asks no more, until the next `reload`. */
  stop(): void
}

/** The shortest and the longest pause (ms) between two requests that the learner has not caused. */
const SOON = 10_000
const AT_THE_LATEST = 600_000
const MINUTE = 60_000

/** The time until the next lesson opens or becomes late, or a grade may have arrived. */
function pauseAfter(standings: readonly OwnStanding[], now: number): number {
  const moments = standings.map(({ waiting, isOpen, opens, due, lateNow }) => {
    if (waiting > 0) return now
    if (!isOpen) return opens!
    // A deadline that is long past and has not made the work late was waived.
    return due !== null && lateNow === null && now < due + AT_THE_LATEST ? due + MINUTE : Infinity
  })
  return Math.max(SOON, Math.min(AT_THE_LATEST, ...moments.map((at) => at - now)))
}

/** [SC19] Follows the official grades of whoever is signed in. Without a class, it stays empty. */
export function createStandings(
  school: Pick<SchoolClient, 'request'>,
  classId: string | undefined,
  { timers, now }: { timers: Timers; now(): number },
): StoreApi<StandingsState> {
  let round = 0
  let cancel = (): void => {}
  return createStore<StandingsState>((set, get) => ({
    standings: undefined,
    problem: '',
    stop() {
      round++
      cancel()
    },
    async reload() {
      if (classId === undefined) return
      get().stop()
      const own = round
      const news = await school.request<OwnStanding[]>('GET', `/api/classes/${classId}/standings`).then(
        (standings) => ({ standings, problem: '' }),
        (error: unknown) => ({ problem: getErrorMessage(error) }),
      )
      if (own !== round) return
      set(news)
      cancel = timers.after('standings' in news ? pauseAfter(news.standings, now()) : SOON, () => void get().reload())
    },
  }))
}

/** A submission that waits for its grade has taken an attempt too. */
export const attemptsLeft = ({ attempts, attemptsAllowed, waiting }: LessonStanding): number =>
  Math.max(0, (attemptsAllowed ?? Infinity) - attempts - waiting)

/** [SC111] Something is handed in, but its result is held back. */
export const awaitsRelease = ({ isHeld, submissions }: OwnStanding): boolean =>
  isHeld === true && submissions.length > 0

/** Whether work that was handed in waits for the grader, an instructor or the release of its result. */
export const awaitsGrade = (standing: OwnStanding): boolean =>
  standing.waiting > 0 || standing.doubt !== '' || awaitsRelease(standing)

/** Whether a further submission could raise the grade. */
export const canImprove = (standing: OwnStanding): boolean =>
  !standing.isPassed &&
  !standing.isExcused &&
  !standing.isOverridden &&
  !standing.isRetired &&
  attemptsLeft(standing) > 0

/** Whether the lesson has passed Check, and nothing has been handed in to this class since. */
export function isPassedButNotHandedIn(standing: OwnStanding, progress: LessonProgress | undefined): boolean {
  const latest = standing.submissions.at(-1)
  const isNewer = latest === undefined || (progress?.finished ?? 0) > latest.at
  return isComplete(progress) && isNewer && standing.isOpen && standing.waiting === 0 && canImprove(standing)
}
