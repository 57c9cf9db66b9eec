import type { ProcessFactory } from '../../contract/process.ts'
import type { MemoryBudget } from '../../process/memory-budget.ts'
import { POSTGRES } from '../memory-plan.ts'

/** [K44] Counts a factory's PostgreSQL servers in the budget for as long as they live. `collect` frees ended ones. */
export const countServers = (factory: ProcessFactory, budget: MemoryBudget, collect: () => void): ProcessFactory => ({
  ...factory,
  create(spec) {
    const server = factory.create(spec)
    if (spec.server !== 'postgres' || server instanceof Promise) return server
    const kill = server.kill.bind(server)
    collect()
    budget.take(POSTGRES)
    server.kill = () => {
      server.kill = kill
      budget.release(POSTGRES)
      kill()
    }
    return server
  },
})
