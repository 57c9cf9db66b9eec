import type { Location, NginxConfig, VirtualServer } from '../../lab/nginx/config.ts'
import type { Request } from './state.ts'
import { matches } from './variables.ts'

/** Source: https://nginx.org/en/docs/http/request_processing.html */

type Captures = Pick<Request, 'captures' | 'variables'>

const serversAt = ({ servers }: NginxConfig, port: number): VirtualServer[] =>
  servers.filter(({ listens }) => listens.some((one) => one.port === port))

export function defaultServer(config: NginxConfig, port: number): VirtualServer {
  const servers = serversAt(config, port)
  return servers.find(({ listens }) => listens.some((one) => one.port === port && one.isDefault)) ?? servers[0]!
}

/** An exact name comes first, then the longest with a leading wildcard, with a trailing one, and the first pattern. */
export function findVirtualServer(config: NginxConfig, port: number, host: string, captures: Captures): VirtualServer {
  const named = serversAt(config, port).flatMap((server) => server.names.map((name) => ({ name, server })))
  const longest = (fits: (name: string) => boolean) =>
    named.filter(({ name }) => fits(name)).sort((a, b) => b.name.length - a.name.length)[0]
  const found =
    named.find(({ name }) => name === host) ??
    longest((name) => /^\*?\./.test(name) && (host.endsWith(name.replace('*', '')) || `.${host}` === name)) ??
    longest((name) => name.endsWith('.*') && !name.startsWith('~') && host.startsWith(name.slice(0, -1))) ??
    named.find(({ name }) => name.startsWith('~') && matches(captures, name.slice(1), host))
  return found?.server ?? defaultServer(config, port)
}

/** `isFinal`: no regular expression of an outer level may replace it. `lacksSlash`: the client is sent to its path. */
interface LocationMatch {
  location: Location
  isFinal: boolean
  lacksSlash?: true
}

/** Source: nginx/src/http/ngx_http_core_module.c, ngx_http_core_find_location */
export function matchLocation(locations: readonly Location[], uri: string, captures: Captures): LocationMatch | null {
  const plain = locations.filter(({ modifier }) => modifier !== '~' && modifier !== '@')
  const exact = plain.find(({ modifier, path }) => modifier === '=' && path === uri)
  if (exact) return { location: exact, isFinal: true }
  const [prefix] = plain
    .filter(({ modifier, path }) => modifier !== '=' && uri.startsWith(path))
    .sort((a, b) => b.path.length - a.path.length)
  const folder = prefix?.path === uri ? undefined : plain.find(({ path, proxy }) => proxy && path === `${uri}/`)
  if (folder) return { location: folder, isFinal: true, lacksSlash: true }
  const inner = prefix && (matchLocation(prefix.locations, uri, captures) ?? { location: prefix, isFinal: false })
  if (inner?.isFinal || prefix?.modifier === '^~') return inner!
  const pattern = locations.find(({ modifier, path }) => modifier === '~' && matches(captures, path, uri))
  if (!pattern) return inner ?? null
  return { location: matchLocation(pattern.locations, uri, captures)?.location ?? pattern, isFinal: true }
}
