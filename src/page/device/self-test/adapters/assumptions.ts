import type { StepState } from '../stores/self-test.ts'

/** What only the real service can show, with the steps that show it. */
const ASSUMPTIONS: [claim: string, steps: string[]][] = [
  ['The service boots a container for this site', ['reach', 'boot']],
  ['JSPI works in a container’s thread', ['trial-jspi']],
  ['Long input passes through the terminal unchanged', ['trial-terminal']],
  ['The host starts with node alone, so npm and file modes do not matter', ['start']],
  ['node:crypto can be patched', ['trial-entropy']],
  ['Pyodide starts in a container’s thread', ['python']],
  ['The whole sandbox’s files fit', ['trial-files']],
  ['The interpreters of a large lab fit', ['trial-memory']],
  ['A lab can publish a port', ['trial-port', 'python-service']],
  ['Files arrive on request, and logs are as in the page', ['python-check']],
]

/** [W16] Returns a line for each assumption: whether it holds, or is still unknown because its steps did not run. */
export const settleAssumptions = (steps: readonly StepState[]): string[] =>
  ASSUMPTIONS.map(([claim, ids]) => {
    const outcomes = ids.map((id) => steps.find((step) => step.id === id)?.outcome)
    const verdict = outcomes.includes('failed') ? 'NO' : outcomes.every((one) => one === 'passed') ? 'YES' : 'UNKNOWN'
    return verdict.padEnd(8) + claim
  })
