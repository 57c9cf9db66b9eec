import type { CheckResult } from '../../src/contract/grade.ts'
import { toKeywordExpression, shortName } from '../../src/contract/guards.ts'
import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import { runRequest } from '../../src/runtime/run-request.ts'
import type { RealResults } from './run.ts'
import type { Subject } from './subjects.ts'

/** One check's results. `repeated`: the first real run differed, and this is the second. */
export interface Row {
  variant: string
  check: string
  sandbox: string
  real: string
  why: string
  differs: boolean
  repeated?: true
}

/** Runs the checks that match a -k expression on real processes. */
export type RunReal = (subject: Subject, only: string) => Promise<RealResults>

/** Runs the checks of a lesson's subjects in the sandbox and on real processes. */
export async function compare(subjects: Subject[], runReal: RunReal): Promise<Row[]> {
  const simulated = await inSandbox(subjects)
  const rows: Row[] = []
  for (const [i, subject] of subjects.entries()) {
    const first = rowsOf(subject, simulated[i]!, await runReal(subject, toKeywordExpression(subject.only)))
    const differing = first.filter(({ differs }) => differs).map(({ check }) => check)
    // Real time is not repeatable, so a difference counts only if it comes twice.
    const again = differing.length === 0 ? new Map() : await runReal(subject, toKeywordExpression(differing))
    const second = rowsOf(subject, simulated[i]!, again)
    rows.push(...first.map((row, place): Row => (row.differs ? { ...second[place]!, repeated: true } : row)))
  }
  return rows
}

async function inSandbox(subjects: Subject[]): Promise<CheckResult[][]> {
  const runtime = createNodeRuntime()
  try {
    const all: CheckResult[][] = []
    for (const { exported, only, variant } of subjects) {
      const { results, error } = await runtime.check(
        {
          run: runRequest(exported.files, exported.lab, 1),
          checks: exported.checks,
          seeds: [1],
          only: toKeywordExpression(only),
        },
        { result: () => {}, log: () => {} },
      )
      if (error !== '') throw new Error(`${variant}: ${error}`)
      // A check may name seeds of its own. Real machines have none, so only its first one is compared.
      all.push(results.filter((one, i) => results.findIndex(({ id }) => id === one.id) === i))
    }
    return all
  } finally {
    runtime.dispose()
  }
}

const rowsOf = ({ variant }: Subject, simulated: CheckResult[], real: RealResults): Row[] =>
  simulated.map(({ id, outcome, message }) => {
    const theirs = real.get(id) ?? { outcome: 'missing', why: '' }
    const differs = theirs.outcome !== 'skipped' && theirs.outcome !== outcome
    return {
      variant,
      check: shortName(id),
      sandbox: outcome,
      real: theirs.outcome,
      why: theirs.why || message,
      differs,
    }
  })
