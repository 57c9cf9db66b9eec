import type { RunRequest } from '../../contract/run.ts'
import { guessRoutes, listPythonSources } from '../explore/discover/source-routes.ts'
import { pathOf } from './history.ts'
import type { RequestOf } from './judge-protocol.ts'

/** [G51] Tells an author which routes generated traffic has left out, in the services to which it went. */
export function describeUnvisitedRoutes(
  { files, lab }: RunRequest,
  sent: readonly RequestOf<'dispatch' | 'send'>[],
): string[] {
  return lab.services.flatMap((service) => {
    const own = sent.filter(({ url }) => URL.parse(url)?.hostname.replace(/-\d+$/, '') === service.name)
    // A set-up or a promise may also call other teams' services.
    if (!own.some(({ op }) => op === 'dispatch')) return []
    const missing = guessRoutes(listPythonSources(files, service), '')
      .filter(({ method, path }) => !own.some((one) => one.method === method && fits(pathOf(one.url), path)))
      .map(({ method, path }) => `${method} ${path}`)
    return missing.length === 0 ? [] : [`the traffic never sends ${service.name} ${missing.join(', ')}`]
  })
}

function fits(path: string, template: string): boolean {
  const [given, wanted] = [path.split('/'), template.split('/')]
  return given.length === wanted.length && wanted.every((part, i) => part.includes('{') || part === given[i])
}
