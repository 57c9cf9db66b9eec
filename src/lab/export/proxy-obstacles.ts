import { parseDocument } from 'yaml'
import { getFileText, type Files } from '../../contract/files.ts'
import type { Lab } from '../../contract/lab.ts'
import { isRecord } from '../../lib/is-record.ts'
import { formatCodeList } from '../problems.ts'
import type { ExportInput } from './export-input.ts'
import { listProjectLinks } from './proxy-links.ts'

/** What keeps toxiproxy from standing between all services of a project. */
export interface ProxyObstacle {
  /** A sentence for the README. */
  why: string
  /** Whether the project is exported with toxiproxy all the same. */
  isWired: boolean
}

/** [PG13] `own`: the project's Compose files. */
export function findProxyObstacle(
  { lab, files, checks, faults }: ExportInput,
  own: readonly string[],
): ProxyObstacle | null {
  // Toxiproxy has one address in a caller's network, so only the port tells it which service is meant.
  const links = listProjectLinks(lab).filter(({ from }) => from !== 'client')
  const shared = Object.values(Object.groupBy(links, ({ from, port }) => `${from}:${port}`)).find(
    (all) => all!.length > 1,
  )
  if (shared !== undefined)
    return {
      why: `Toxiproxy needs a different port for each service, but ${formatCodeList(shared.map(({ to }) => to))} use ${shared[0]!.port}.`,
      isWired: false,
    }
  const others = servicesOutside(lab, files, own)
  if (others.length === 0) return null
  return {
    why: `The lab does not include ${formatCodeList(others)}, which cannot reach services behind toxiproxy.`,
    isWired: Object.keys(checks).length > 0 || faults.length > 0,
  }
}

/** Services such as Traefik or Adminer, which Docker starts and a lab leaves out. */
function servicesOutside(lab: Lab, files: Files, own: readonly string[]): string[] {
  const declared = own.flatMap((path) => {
    const document = parseDocument(getFileText(files, path) ?? '', { logLevel: 'silent', merge: true })
    const all: unknown = document.toJS({ maxAliasCount: -1 })
    return Object.entries(isRecord(all) && isRecord(all['services']) ? all['services'] : {})
  })
  const optional = declared.filter(([, service]) => isRecord(service) && 'profiles' in service).map(([name]) => name)
  return [...new Set(declared.map(([name]) => name))].filter(
    (name) => !optional.includes(name) && !lab.services.some((service) => service.name === name),
  )
}
