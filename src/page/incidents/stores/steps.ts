import { ownTests } from './post-mortem.ts'
import type { OpenIncident } from './schemas.ts'

export const STEPS = ['stop', 'cause', 'repair', 'test'] as const
export type Step = (typeof STEPS)[number]

/** The steps that the learner has attempted, as far as they can see themselves. It gives no answer away. */
export function listDoneSteps(open: OpenIncident): Step[] {
  const last = open.deployments.at(-1)
  const isHealthy = last?.outcome.isHealthy === true
  const done = {
    stop: isHealthy,
    cause: open.accused !== null,
    repair: isHealthy && !last.isRollback,
    test: ownTests(open) !== '',
  }
  return STEPS.filter((step) => done[step])
}
