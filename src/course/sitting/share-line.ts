import type { Ns } from '../../lib/time.ts'
import type { Observation } from './observations.ts'
import { MINUTE, type Plan } from './plan.ts'
import { timeToRepair } from './score.ts'
import { computeSittingEnd } from './ending.ts'
import { customersText, minutesText } from './action-text.ts'

/**
 * [Z8] The result of the incident of the day as one line. It has a square for each minute, and says nothing about the
 * cause.
 */
export function shareLine(
  day: string,
  plan: Plan,
  seen: readonly Observation[],
  { handedIn, passed }: { handedIn: Ns; passed: boolean },
): string {
  const task = plan.tasks[0]!
  const counted = seen.filter(({ t }) => t <= computeSittingEnd(handedIn))
  const took = timeToRepair(
    task,
    counted.filter((one) => one.task === task.number),
    handedIn,
  )
  const squares = Array.from({ length: Math.ceil(computeSittingEnd(handedIn) / MINUTE) }, (_, minute) =>
    squareOf(counted.filter(({ t }) => Math.floor(t / MINUTE) === minute)),
  )
  const outcome = took === null ? 'not repaired' : `repaired in ${minutesText(took)}${passed ? '' : ', but not passed'}`
  // The mark for customers who were let down counts only the ordinary ones, so this number has another word.
  return `Faultline ${day} ${squares.join('')} ${outcome}, ${customersText(counted.filter(({ ok }) => !ok).length)} affected`
}

function squareOf(seen: Observation[]): string {
  const bad = seen.filter(({ ok }) => !ok).length
  return seen.length === 0 ? '' : bad === 0 ? '🟩' : bad < seen.length / 2 ? '🟨' : '🟥'
}
