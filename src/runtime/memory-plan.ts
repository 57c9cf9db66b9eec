import { getServerSystem, hasProgram, type LabService } from '../contract/lab.ts'
import type { RunRequest } from '../contract/run.ts'
import { CACHE_SHARE } from '../process/memory-budget.ts'

/**
 * [K44] Decides in advance what fits into a budget, which the open engines share equally. All sizes are in bytes, and
 * come from `npm run bench -- lessons`.
 */
export type LabWithFiles = Pick<RunRequest, 'lab' | 'files'>

/** The budget of a page on a device with little memory, on one with 8 GB, and on a larger one. */
export const BUDGETS = { small: 650e6, usual: 900e6, large: 2500e6 }

/** An engine without processes, and a judge's pytest. */
const [ENGINE, PYTEST] = [150e6, 60e6]
/** A usual interpreter, one with an ORM, and PostgreSQL. */
const [INTERPRETER, WITH_ORM] = [60e6, 100e6]
export const POSTGRES = 120e6
/** PostgreSQL's program and files, which an engine's servers share. */
const POSTGRES_SHARED = 80e6
/** The manifests decide how many pods a workload has, and a rollout adds more. */
const PODS = 2
/** More engines are not worth it, because each starts pytest and boots a lab of its own. */
const MAX_ENGINES = 3

const IMPORTS_ORM = /^(from|import) (sqlalchemy|sqlmodel)\b/m

function usesOrm({ context }: LabService, files: RunRequest['files']): boolean {
  const isOwn = (path: string): boolean => path.endsWith('.py') && (context === '' || path.startsWith(`${context}/`))
  return Object.entries(files).some(([path, text]) => isOwn(path) && typeof text === 'string' && IMPORTS_ORM.test(text))
}

function estimateService(service: LabService, files: RunRequest['files']): number {
  if (!hasProgram(service)) return getServerSystem(service) === 'postgres' ? POSTGRES : 0
  return (usesOrm(service, files) ? WITH_ORM : INTERPRETER) * (service.workload ? PODS : service.replicas)
}

/** Whether an engine with this budget has room for a judge. `isRunning`: the same lab also runs there for the learner. */
export function hasRoomForJudge({ lab, files }: LabWithFiles, budget: number, isRunning: boolean): boolean {
  const size = lab.services.reduce((sum, service) => sum + estimateService(service, files), 0)
  const shared = lab.services.some((service) => getServerSystem(service) === 'postgres') ? POSTGRES_SHARED : 0
  return ENGINE + PYTEST + shared + (isRunning ? 2 : 1) * size <= budget * (1 - CACHE_SHARE)
}

/** [G3] How many engines may share the checks of a lab, beside the one that runs it. `needed`: what a judge's engine has counted. */
export function countFurtherEngines(lab: LabWithFiles, budget: number, cores: number, needed = 0): number {
  const fits = (share: number): boolean => hasRoomForJudge(lab, share, false) && needed <= share * (1 - CACHE_SHARE)
  let engines = Math.min(MAX_ENGINES, cores)
  while (engines > 1 && !fits(budget / engines)) engines--
  return engines - 1
}
