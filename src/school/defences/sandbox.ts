import type { Subject } from '../../checks/defence/subject.ts'
import type { SandboxRuntime } from '../../contract/runtime.ts'
import { WITHHELD_CHECKS } from '../../contract/withheld.ts'
import { buildCheckRequest, type GradeLimits } from '../../grading/grader.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { createProcessRuntime, isOverLimit } from '../../node/sandbox/index.ts'
import type { DefendedWork } from './defended-work.ts'

export type SandboxLimits = Pick<GradeLimits, 'seconds' | 'ended'> & { givesWay?: boolean }

/** The candidate's code or answer has used up the time or the memory. Any other error is the machine's. */
export class OverLimit extends Error {}

/** [DF21, DF26] Runs one candidate's code as a grader does, in a process that serves nobody else. */
export class DefenceSandbox implements Disposable {
  readonly subject: Subject
  readonly #limits: SandboxLimits
  #runtime: SandboxRuntime | null = null

  static async open({ graded, files }: DefendedWork, limits: SandboxLimits): Promise<DefenceSandbox> {
    const { lesson, world } = graded
    const { run, apart } = await buildCheckRequest({ ...graded, seeds: lesson.seeds }, files)
    const checks = Object.entries(lesson.checks).filter(([file]) => !file.startsWith(WITHHELD_CHECKS))
    const about = { lesson: { ...lesson, checks: Object.fromEntries(checks) }, run, world: world ?? undefined }
    return new DefenceSandbox(about, apart, limits)
  }

  private constructor(about: Omit<Subject, 'runtime'>, apart: string[] | undefined, limits: SandboxLimits) {
    const started = () => this.#runtime ?? this.#stopped()
    this.#limits = limits
    this.subject = {
      ...about,
      runtime: {
        check: (request, ...rest) => started().check({ ...request, apart }, ...rest),
        exec: (...request) => started().exec(...request),
      },
      signal: limits.ended,
    }
  }

  #stopped(): never {
    throw new Error('the sandbox has been stopped')
  }

  /** Gives one step of work on `subject` the time that a submission has. */
  async run<T>(step: () => Promise<T>): Promise<T> {
    const { seconds, ended, givesWay = false } = this.#limits
    ended.throwIfAborted()
    this.#runtime ??= createProcessRuntime({ hasGuests: true, givesWay })
    const late = Promise.withResolvers<never>()
    const timer = setTimeout(() => late.reject(new OverLimit(`it was stopped after ${seconds} s`)), seconds * 1000)
    const stop = (): void => late.reject(new Error('the school is stopping'))
    ended.addEventListener('abort', stop)
    try {
      return await Promise.race([step(), late.promise])
    } catch (error) {
      throw isOverLimit(getErrorMessage(error)) ? new OverLimit(getErrorMessage(error)) : error
    } finally {
      clearTimeout(timer)
      ended.removeEventListener('abort', stop)
    }
  }

  [Symbol.dispose](): void {
    this.#runtime?.dispose()
    this.#runtime = null
  }
}
