import type { LabEvent } from '../../contract/events.ts'
import { isConnectionEvent } from '../../contract/breakpoint.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import type { Plan } from './plan.ts'
import { buildCandidateCommands, playSitting, type PlayContext } from './play.ts'

/** The platform has started by then. */
const EARLIEST: Ns = 5 * SECOND
const PRECISION: Ns = SECOND
/**
 * A repair may only put the trouble off, or cause some of its own. So each run goes on for so long after the trouble
 * was first seen.
 */
const WATCHED: Ns = 20 * SECOND

/**
 * [Z6] The last moment at which deploying the model solution would have spared every customer; null if there is none.
 * `trouble`: when the first one was let down. A repair that helps at one moment is taken to help at those before, so
 * the search halves its way.
 */
export async function pointOfNoReturn(
  plan: Plan,
  trouble: Ns,
  stage: PlayContext,
  isCancelled: () => boolean,
): Promise<Ns | null> {
  const task = plan.tasks[0]!
  const spares = async (t: Ns): Promise<boolean> =>
    !isCancelled() &&
    (
      await playSitting(plan, buildCandidateCommands(plan, [{ t, hunks: task.solution }]), trouble + WATCHED, stage)
    ).seen.every(({ ok }) => ok)
  const earliest = task.deploy.length > 0 ? task.begins : EARLIEST
  let [early, late] = [earliest, trouble]
  while (late - early > PRECISION) {
    const middle = Math.round((early + late) / 2)
    if (await spares(middle)) early = middle
    else late = middle
  }
  return early > earliest || (await spares(earliest)) ? early : null
}

/**
 * What happened at that moment: a customer's request right after it, or else whatever came next, or the last thing
 * before a silence.
 */
export function eventAt(events: readonly LabEvent[], t: Ns, { rules }: Plan): LabEvent | undefined {
  const next = events.filter((event) => event.t > t && event.t <= t + 2 * PRECISION)
  return (
    next.find((event) => event.kind === 'http.request' && event.from === rules.witness.name) ??
    next[0] ??
    events.findLast((event) => event.t <= t && !isConnectionEvent(event))
  )
}
