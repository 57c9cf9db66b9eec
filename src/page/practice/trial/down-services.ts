import type { Outcome } from '../../../course/review/trial.ts'
import type { TrialResult } from './stores/bench.ts'

/** [RV8] Returns a warning for each service that is down after the last move. */
export function describeDownServices({ outcome, baseline }: TrialResult): string[] {
  const downIn = (one?: Outcome) => one?.steps.at(-1)?.down ?? []
  const labs = [downIn(baseline), downIn(outcome)]
  return [...new Map(labs.flat().map(({ service, error }) => [service, error]))].map(([service, error]) => {
    const [isOnMain, isChanged] = labs.map((down) => down.some((one) => one.service === service))
    const where = !baseline ? '' : !isOnMain ? ' with the change' : isChanged ? ' in either lab' : ' without the change'
    const why =
      error === ''
        ? 'Wait, or restart it.'
        : `It failed to start, with “${error}”. Clear any fault that blocks it, and restart it.`
    return `${service} has not recovered${where}. ${why}`
  })
}
