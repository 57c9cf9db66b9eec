import type { CheckResult } from '../contract/grade.ts'
import type { SourceLine } from '../contract/process.ts'

/** What any check costs besides its services' work, in instructions: a fresh world, and pytest. */
const OVERHEAD = 100_000
/** How promising a check is before it has caught anything, and how much a catch in another file adds. */
const PRIOR = 0.05

/**
 * Orders the checks so that a mutation fails as early as possible: cheap checks first, and those that have caught
 * mutations nearby. The order never decides whether a mutation survives.
 */
export class KillOrder {
  readonly #checks: Map<string, { cost: number; kills: SourceLine[] }>

  /** `solved`: the solution's results, with their instructions. */
  constructor(solved: readonly CheckResult[]) {
    this.#checks = new Map(solved.map(({ id, instructions = 0 }) => [id, { cost: instructions + OVERHEAD, kills: [] }]))
  }

  record(id: string, mutation: SourceLine): void {
    this.#checks.get(id)?.kills.push(mutation)
  }

  for({ file, line }: SourceLine): string[] {
    const nearness = (kill: SourceLine): number => (kill.file === file ? 1 / (1 + Math.abs(kill.line - line)) : PRIOR)
    return [...this.#checks]
      .map(([id, { cost, kills }]) => ({
        id,
        promise: kills.reduce((sum, kill) => sum + nearness(kill), PRIOR) / cost,
      }))
      .sort((a, b) => b.promise - a.promise)
      .map(({ id }) => id)
  }
}
