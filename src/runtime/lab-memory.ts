import { getServerSystem, type LabService } from '../contract/lab.ts'
import type { RunRequest } from '../contract/run.ts'

export type LabWithFiles = Pick<RunRequest, 'lab' | 'files'>

/** The usual memory (MB) of an interpreter, of one with an ORM, and of PostgreSQL. From `npm run bench -- lessons`. */
const [INTERPRETER, WITH_ORM, POSTGRES] = [60, 100, 150]
/** The manifests decide how many pods a workload has, and a rollout adds more. */
const PODS = 2

const IMPORTS_ORM = /^(from|import) (sqlalchemy|sqlmodel)\b/m

function usesOrm({ context }: LabService, files: RunRequest['files']): boolean {
  const isOwn = (path: string): boolean => path.endsWith('.py') && (context === '' || path.startsWith(`${context}/`))
  return Object.entries(files).some(([path, text]) => isOwn(path) && typeof text === 'string' && IMPORTS_ORM.test(text))
}

function memoryOf(service: LabService, files: RunRequest['files']): number {
  const server = getServerSystem(service)
  if (server !== undefined) return server === 'postgres' ? POSTGRES : 0
  return (usesOrm(service, files) ? WITH_ORM : INTERPRETER) * (service.workload ? PODS : service.replicas)
}

/** Estimates the memory (MB) of a running lab's processes. */
export const labMemory = ({ lab, files }: LabWithFiles): number =>
  lab.services.reduce((sum, service) => sum + memoryOf(service, files), 0)
