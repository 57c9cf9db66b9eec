import { INSTRUCTIONS_PER_TICK } from '../../contract/check-budget.ts'
import type { Process, ProcessFactory, StepResult } from '../../contract/process.ts'

/** [G49] Counts the work of processes. A cached step counts like any other, so the total is the same every time. */
export class InstructionCounter {
  total = 0

  watch(factory: ProcessFactory): ProcessFactory {
    return {
      ...factory,
      create: (spec) => {
        const made = factory.create(spec)
        return made instanceof Promise ? made.then((process) => this.#count(process)) : this.#count(made)
      },
    }
  }

  #count(process: Process): Process {
    const step = process.step.bind(process)
    const add = (result: StepResult): StepResult => {
      this.total += ((result.ticks ?? 0) - (result.chargedTicks ?? 0)) * INSTRUCTIONS_PER_TICK
      return result
    }
    process.step = (...given) => {
      const result = step(...given)
      return result instanceof Promise ? result.then(add) : add(result)
    }
    return process
  }
}
