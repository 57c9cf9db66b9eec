import type { AlertMatcher, AlertRoute } from '../../../contract/alertmanager.ts'
import { matcher } from '../../../protocols/promql/matchers.ts'

export type AlertLabels = Readonly<Record<string, string>>

export const matchesAll = (matchers: readonly AlertMatcher[], labels: AlertLabels): boolean =>
  matchers.every(({ name, operator, value }) => matcher(name, operator, value).matches(labels[name] ?? ''))

/** A route of the tree with the conditions on the way to it, as group keys write them. */
export interface KeyedRoute {
  route: AlertRoute
  key: string
}

const matchersText = (matchers: readonly AlertMatcher[]): string =>
  `{${matchers.map(({ name, operator, value }) => `${name}${operator}${JSON.stringify(value)}`).join(',')}}`

/** All routes, each before those below it. A route's place in the list is its number. */
export function flattenRoutes(route: AlertRoute, above = ''): KeyedRoute[] {
  const key = `${above}${matchersText(route.matchers)}`
  return [{ route, key }, ...route.routes.flatMap((one) => flattenRoutes(one, `${key}/`))]
}

/** The routes that an alert takes: of each level the first that matches, and those after one that says `continue`. */
export function matchAlertRoutes(route: AlertRoute, labels: AlertLabels): AlertRoute[] {
  if (!matchesAll(route.matchers, labels)) return []
  const found: AlertRoute[] = []
  for (const child of route.routes) {
    const below = matchAlertRoutes(child, labels)
    found.push(...below)
    if (below.length > 0 && !child.continues) break
  }
  return found.length > 0 ? found : [route]
}

const OFFSET = 0xcbf29ce484222325n
const PRIME = 0x100000001b3n
const encoder = new TextEncoder()

/** Names a set of labels as Alertmanager does: FNV-1a over its sorted names and values. */
export function computeFingerprint(labels: AlertLabels): string {
  let hash = OFFSET
  for (const name of Object.keys(labels).sort()) {
    for (const byte of [...encoder.encode(name), 255, ...encoder.encode(labels[name]), 255])
      hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * PRIME)
  }
  return hash.toString(16).padStart(16, '0')
}
