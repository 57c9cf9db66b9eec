import type { Lab, LabService } from '../../contract/lab.ts'
import { pathOf } from './history.ts'
import type { RequestOf } from './judge-protocol.ts'

export type RoutesOf = (service: LabService) => { method: string; path: string }[]

/** [G51] Tells an author which routes generated traffic has left out, in the services to which it went. */
export function describeUnvisitedRoutes(
  lab: Lab,
  routesOf: RoutesOf,
  sent: readonly RequestOf<'dispatch' | 'send'>[],
): string[] {
  return lab.services.flatMap((service) => {
    const own = sent.filter(({ url }) => URL.parse(url)?.hostname.replace(/-\d+$/, '') === service.name)
    // A set-up or a promise may also call other teams' services.
    if (!own.some(({ op }) => op === 'dispatch')) return []
    const missing = routesOf(service)
      .filter(({ method, path }) => !own.some((one) => one.method === method && fits(pathOf(one.url), path)))
      .map(({ method, path }) => `${method} ${path}`)
    return missing.length === 0 ? [] : [`the traffic never sends ${service.name} ${missing.join(', ')}`]
  })
}

function fits(path: string, template: string): boolean {
  const [given, wanted] = [path.split('/'), template.split('/')]
  // By convention, `{path}` is a parameter that takes the rest of the path.
  const isAsLong = given.length === wanted.length || (given.length > wanted.length && template.endsWith('{path}'))
  return isAsLong && wanted.every((part, i) => part.includes('{') || part === given[i])
}
