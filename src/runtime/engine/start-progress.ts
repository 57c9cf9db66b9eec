import type { Process, ProcessFactory } from '../../contract/process.ts'
import type { StartCounts } from '../../contract/runtime.ts'

/**
 * Reports the progress of starting a lab with `of` processes. A program imports its modules in its first step. Later
 * starts are restarts and do not count.
 */
export function trackStartProgress(
  of: number,
  tell: (starting: StartCounts) => void,
): (factory: ProcessFactory) => ProcessFactory {
  let made = 0
  let started = 0
  const tellNow = (): void => tell({ made, started, of })
  const watch = (process: Process): Process => {
    if (made === of) return process
    made++
    tellNow()
    const { step } = process
    process.step = (...given) => {
      process.step = step
      const result = process.step(...given)
      started++
      tellNow()
      return result
    }
    return process
  }
  return (factory) => ({
    create(spec) {
      const process = factory.create(spec)
      return process instanceof Promise ? process.then(watch) : watch(process)
    },
  })
}
