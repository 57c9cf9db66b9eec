import { RuntimeUnavailable } from '../../../../contract/runtime-unavailable.ts'
import { getErrorMessage } from '../../../../lib/error-message.ts'
import type { StepResult, StepState } from '../stores/self-test.ts'

export interface Step {
  id: string
  title: string
  /** The id of an earlier step that has to pass first. */
  needs?: string
  /** The time limit, in seconds. */
  limit: number
  /** What to do if the step throws or runs out of time. */
  help: string
  run(): StepResult | Promise<StepResult>
}

export const passed = (detail: string, help = ''): StepResult => ({ outcome: 'passed', detail, help })
export const failed = (detail: string, help: string): StepResult => ({ outcome: 'failed', detail, help })
export const skipped = (detail: string, help = ''): StepResult => ({ outcome: 'skipped', detail, help })

/** Runs a step, unless one that it needs has not passed. Never rejects. */
export async function runSelfTestStep(step: Step, earlier: readonly StepState[]): Promise<StepResult> {
  const needed = earlier.find(({ id }) => id === step.needs)
  if (needed && needed.outcome !== 'passed') return skipped(`Needs “${needed.title}”.`)
  let timer: ReturnType<typeof setTimeout> | undefined
  const late = new Promise<StepResult>((resolve) => {
    timer = setTimeout(() => resolve(failed(`No result after ${step.limit} s.`, step.help)), step.limit * 1000)
  })
  try {
    return await Promise.race([step.run(), late])
  } catch (error) {
    return failed(getErrorMessage(error), error instanceof RuntimeUnavailable ? error.help : step.help)
  } finally {
    clearTimeout(timer)
  }
}
