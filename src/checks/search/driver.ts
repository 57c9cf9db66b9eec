import type { Finding, SwarmNews } from '../../contract/swarm.ts'

/** Chooses trials, runs them and judges them. It runs the next one only when the driver asks for it. */
export type Strategy = (known: ReadonlySet<string>) => AsyncIterable<Outcome>

export interface Outcome {
  /** Missing for a failure of the baseline, the run without faults, which costs none of the budget. */
  trial?: Omit<Extract<SwarmNews, { kind: 'ran' }>, 'kind' | 'cause'>
  failure: Failure | null
}

/** A violation that has yet to become a finding. */
export interface Failure {
  cause: string
  /** The finding as it was drawn, to show while shrinking takes its time. */
  draft?(): Finding
  /** Returns the finding with its shortest trial, or null if the failure does not happen again. */
  shrink(): Promise<Finding | null>
}

/** A search ends after `runs` trials or `ms` of real time, but makes `minRuns` however slow the machine is. */
export interface Budget {
  runs: number
  ms: number
  minRuns: number
  /** Causes that need no new finding. */
  known: string[]
}

export interface Host {
  /** The host's clock in ms, only for the budget. */
  realNow(): number
  tell(news: SwarmNews): void
}

/** Runs a strategy's trials until they or the budget end, and reports one shrunk finding for each new cause. */
export async function search(strategy: Strategy, budget: Budget, { realNow, tell }: Host): Promise<void> {
  const known = new Set(budget.known)
  let began = realNow()
  let runs = 0
  tell({ kind: 'phase', phase: 'searching' })
  for await (const { trial, failure } of strategy(known)) {
    if (trial) tell({ kind: 'ran', ...trial, cause: failure?.cause ?? null })
    if (failure && !known.has(failure.cause)) {
      known.add(failure.cause)
      await report(failure, tell)
    }
    if (trial) runs++
    // The time counts from the end of the first baseline.
    if (runs === 0) began = realNow()
    else if (runs >= budget.runs || (runs >= budget.minRuns && realNow() - began >= budget.ms)) return
  }
}

async function report(failure: Failure, tell: Host['tell']): Promise<void> {
  if (failure.draft) tell({ kind: 'found', finding: failure.draft(), isShortest: false })
  tell({ kind: 'phase', phase: 'shrinking' })
  const finding = await failure.shrink()
  if (finding !== null) tell({ kind: 'found', finding, isShortest: true })
  tell({ kind: 'phase', phase: 'searching' })
}
