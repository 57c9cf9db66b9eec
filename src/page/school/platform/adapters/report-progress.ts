import type { LessonCard } from '../../../../contract/lesson.ts'
import { getErrorMessage } from '../../../../lib/error-message.ts'
import { rescoreProgress } from '../../../shared/stores/progress/earlier-scores.ts'
import type { PlatformProblem } from '../stores/state.ts'
import type { LessonProgress, BasePorts } from '../../../shared/stores/ports.ts'
import type { ProgressStore } from '../../../shared/stores/progress/progress.ts'
import { isBetter, computePlatformStanding } from './results.ts'
import { Resume, type ResumePorts } from './resume.ts'
import { PlatformError, type Session } from './session.ts'

export interface FollowPorts extends ResumePorts, Pick<BasePorts, 'timers' | 'progress'> {
  goTo(address: string): void
}

export interface Follower {
  /** Resolves after the first attempt to restore the learner's results and files, whether it has succeeded or not. */
  restored: Promise<void>
  /** Sends whatever the platform lacks, now. Never rejects: the store has the problem. */
  send(): Promise<void>
  end(): void
}

/** How long (ms) an edit waits to be sent. A SCORM commit blocks the page, so it must not follow every key. */
const SEND_EDITS_AFTER_MS = 10_000
const FIRST_RETRY_MS = 5000
const MAX_RETRY_MS = 60_000

const summaryOf = (best: LessonProgress | undefined): string => [best?.points, best?.passed.length, best?.total].join()

/** Begins the visit, and keeps the platform up to date with the learner's results and files in these lessons. */
export function syncProgressToPlatform(
  session: Session,
  cards: readonly LessonCard[],
  progress: ProgressStore,
  ports: FollowPorts,
): Follower {
  const { platform, timers } = ports
  const resume = new Resume(session, cards, progress, ports)
  const restored = Promise.withResolvers<void>()
  let queue = progress.getState().load()
  let cancelTimer: (() => void) | null = null
  let failures = 0
  /** The score that the platform has confirmed, to tell a result that is missing from one that it already has. */
  let reported = 0

  const sendIn = (ms: number): void => {
    cancelTimer ??= timers.after(ms, () => void send())
  }
  const standing = () => computePlatformStanding(cards, progress.getState().byLesson)

  async function exchange(): Promise<void> {
    const { returnAddress, isRecorded } = await session.begin()
    const leave = returnAddress === null ? null : () => void send().then(() => ports.goTo(returnAddress))
    platform.setState({ leave, isRecorded })
    // Another tab may have better results, and must not be overwritten with this one's.
    const stored = (await ports.progress.load().catch(() => [])).map((one) => rescoreProgress(one, cards))
    await progress.getState().merge(stored.filter((one) => isBetter(one, progress.getState().byLesson)))
    try {
      await resume.restore()
    } finally {
      // Results go out even if some files could not be restored.
      restored.resolve()
      if (isRecorded) await report()
    }
  }

  async function report(): Promise<void> {
    const now = standing()
    const score = await session.report(now)
    reported = now.score
    try {
      await prepare()
      await resume.save()
      session.stage?.(resume.unsaved)
    } finally {
      // A learner who sees the new score may close the window at once.
      platform.setState({ score })
    }
  }

  async function prepare(): Promise<void> {
    await resume.prepare()
    session.stage?.(resume.unsaved)
  }

  function send(): Promise<void> {
    queue = queue.then(async () => {
      cancelTimer?.()
      cancelTimer = null
      const before = platform.getState()
      try {
        await exchange()
        // The good news stays until there is a new score to show.
        const hasRecovered = failures > 0 || (before.hasRecovered && before.score === platform.getState().score)
        platform.setState({ problem: null, hasRecovered })
        failures = 0
      } catch (error) {
        const missing = standing().score > reported ? 'result' : resume.isLoaded ? 'work' : 'connection'
        const problem = toPlatformProblem(error, missing, () => void send())
        platform.setState({ problem, hasRecovered: false })
        if (problem.retry !== null) sendIn(Math.min(MAX_RETRY_MS, FIRST_RETRY_MS * 2 ** failures))
        failures++
      }
      restored.resolve()
    })
    return queue
  }

  void queue.then(() =>
    progress.subscribe(({ byLesson }, { byLesson: before }) => {
      if (cards.some(({ id }) => summaryOf(byLesson[id]) !== summaryOf(before[id]))) void send()
    }),
  )

  ports.tabs.listen(({ type, lessonId }) => {
    if (type !== 'saved' || !platform.getState().isRecorded) return
    resume.noteEdit(lessonId)
    queue = queue.then(prepare).catch(() => {
      /* `send` reports it. */
    })
    sendIn(SEND_EDITS_AFTER_MS)
  })

  void send()
  return { restored: restored.promise, send, end: () => session.end(resume.unsaved) }
}

export function toPlatformProblem(
  error: unknown,
  missing: PlatformProblem['missing'],
  retry: () => void,
): PlatformProblem {
  if (error instanceof PlatformError) return { missing, reason: error.message, retry: error.canRetry ? retry : null }
  return {
    missing,
    reason: `The request failed with “${getErrorMessage(error)}”.`,
    retry,
  }
}
