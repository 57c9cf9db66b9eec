import type { Files } from '../../contract/files.ts'
import { hasProgram, getServerSystem, type Lab, type LabService } from '../../contract/lab.ts'
import { findWorkloadRoutes } from '../../lab/doctor/cluster.ts'

/** A request of a trial run. */
export interface Probe {
  id: string
  service: string
  url: string
  path: string
  isPublished: boolean
}

/** FastAPI's page at /docs is empty without the second. */
const PATHS = ['/', '/openapi.json']

/** [P35] Calls each service where its users would. Many frameworks import the application's code only for its first request. */
export function buildProbes(files: Files, lab: Lab): Probe[] {
  const hasDocs = Object.entries(files).some(
    ([path, text]) => path.endsWith('.py') && typeof text === 'string' && text.includes('FastAPI('),
  )
  const inCluster = findWorkloadRoutes(files, lab)
  const addressesOf = ({ name, ports, published, workload }: LabService): string[] => {
    if (workload) return [inCluster.get(name)?.address ?? []].flat()
    return published.length > 0
      ? published.map(({ host }) => `localhost:${host}`)
      : ports.slice(0, 1).map((port) => `${name}:${port}`)
  }
  return lab.services
    .filter(
      (service) =>
        (hasProgram(service) && getServerSystem(service) === undefined) ||
        (getServerSystem(service) === 'nginx' && service.published.length > 0),
    )
    .flatMap((service) =>
      addressesOf(service).flatMap((address) =>
        // Every path of a function calls it.
        PATHS.slice(0, !hasDocs || service.function || service.workload ? 1 : undefined).map((path) => ({
          service: service.name,
          url: `http://${address}${path}`,
          path,
          isPublished: address.startsWith('localhost:'),
        })),
      ),
    )
    .map((probe, i) => ({ ...probe, id: `probe-${i + 1}` }))
}
