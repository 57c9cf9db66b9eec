import { getServerSystem, type Lab, type LabService } from '../contract/lab.ts'

/** The usual memory (MB) of an interpreter, and of PostgreSQL. From `npm run bench -- lessons`. */
const [INTERPRETER, POSTGRES] = [60, 150]
/** The manifests decide how many pods a workload has, and a rollout adds more. */
const PODS = 2

function memoryOf(service: LabService): number {
  const server = getServerSystem(service)
  if (server !== undefined) return server === 'postgres' ? POSTGRES : 0
  return INTERPRETER * (service.workload ? PODS : service.replicas)
}

/** Estimates the memory (MB) of a running lab's processes. */
export const labMemory = ({ services }: Lab): number => services.reduce((sum, service) => sum + memoryOf(service), 0)
