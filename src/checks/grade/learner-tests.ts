import type { LabEvent } from '../../contract/events.ts'
import type { CheckResult, Verdict } from '../../contract/grade.ts'
import type { CheckListener } from '../../contract/runtime.ts'
import type { FailureEvidence } from './failure-evidence.ts'

/** How the learner's tests went for one version of the services. */
export interface TestsAnswer {
  /** Why no test could run, or ''. */
  problem: string
  /** Names of tests. */
  passed: string[]
  /** Names of tests, each with its message. */
  failed: [string, string][]
}

/** Listens for the first test that fails in a lab. */
export class FirstFailure implements CheckListener {
  test: FailureEvidence | null = null
  #last: CheckResult | null = null

  result(result: CheckResult): void {
    this.#last = result
  }

  /** The log of a failed test arrives right after its result. */
  log(_id: string, _seed: number, log: LabEvent[]): void {
    const { events, request, at, hash } = this.#last!
    this.test ??= { events, ...(request === undefined ? {} : { request }), at, hash, log }
  }
}

export function toTestsAnswer({ error, results }: Verdict): TestsAnswer {
  const ran = results.filter(({ outcome }) => outcome !== 'skipped')
  const problem = error === '' && ran.length === 0 && results.length > 0 ? 'every test is skipped' : error
  return {
    problem,
    passed: ran.filter(({ outcome }) => outcome === 'passed').map(nameOf),
    failed: ran.filter(({ outcome }) => outcome !== 'passed').map((result) => [nameOf(result), result.message]),
  }
}

const nameOf = ({ id }: CheckResult): string => id.split('::').slice(1).join('::')
