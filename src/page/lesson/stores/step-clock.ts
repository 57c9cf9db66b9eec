import type { StepReport } from '../../../contract/school-teach.ts'
import { getCurrentClass, type SchoolClient } from '../../shared/stores/school/client.ts'
import type { BasePorts } from '../../shared/stores/ports.ts'

/** In ms. A longer pause between two signs of life counts as this long: the learner was reading, and then away. */
const MAX_PAUSE_MS = 180_000
const REPORT_AFTER = 60_000

export interface StepClock {
  /** The learner has typed, clicked or scrolled. */
  active(): void
  done(step: string): void
  stop(): void
}

/** [SC90] Measures a learner's working time in a lesson, and reports it to their present class. */
export function startStepClock(school: SchoolClient, lesson: string, { now }: Pick<BasePorts, 'now'>): StepClock {
  let [last, worked] = [now(), 0]
  let done: string[] = []
  // Reports go one after another, because the school gives the time so far to the next step that it hears of.
  let sending = Promise.resolve()
  const count = (): void => {
    const before = last
    last = now()
    worked += Math.max(0, Math.min(last - before, MAX_PAUSE_MS))
  }
  const report = (): void => {
    const body: StepReport = { lesson, seconds: Math.round(worked / 1000), done }
    ;[worked, done] = [0, []]
    const inClass = getCurrentClass(school.store.getState())
    if (inClass?.role !== 'learner' || (body.seconds === 0 && body.done.length === 0)) return
    sending = sending
      .then(() => school.request('POST', `/api/classes/${inClass.id}/step-times`, body))
      .catch(() => {
        /* Nothing depends on a report. */
      })
  }
  return {
    active() {
      count()
      if (worked >= REPORT_AFTER) report()
    },
    done(step) {
      count()
      // One run of Check can end several steps, which then share the time.
      if (done.push(step) === 1) queueMicrotask(report)
    },
    stop: report,
  }
}
