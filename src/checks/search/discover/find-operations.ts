import type { Files } from '../../../contract/files.ts'
import { isRecord } from '../../../lib/is-record.ts'
import { parseJson } from '../../../lib/parse-json.ts'
import { getResponseBody, getResponseStatus } from '../../scenario/sent-requests.ts'
import { toSchemaNode, parseOperations, readBasePath, resolve, type Operation } from './operations.ts'
import type { Origin } from './origins.ts'
import { guessRoutes, listPythonSources, type Source } from './source-routes.ts'
import type { Trials } from './trials.ts'

/** FastAPI's and flask-smorest's, then the usual ones of other tools for Flask and Django. */
const USUAL = [
  '/openapi.json',
  '/api/openapi.json',
  '/api/v1/openapi.json',
  '/swagger.json',
  '/api/swagger.json',
  '/api/v1/swagger.json',
  '/apispec_1.json',
  '/openapi/openapi.json',
  '/schema/openapi.json',
  '/api/schema/?format=json',
  '/schema/?format=json',
  '/swagger/?format=openapi',
]
/** Swagger UI and ReDoc name the description that they show. */
const PAGES = ['/docs', '/redoc', '/api/docs']
const MAX_HINTS = 12

export interface ServiceOperations {
  origin: Origin
  operations: Operation[]
  source: 'openapi' | 'source' | 'root'
}

/** The operations of a service: from its description, or else from its code, or else only its root. */
export async function findOperations(trials: Trials, given: Origin, files: Files): Promise<ServiceOperations | null> {
  const origin = await accepted(trials, given)
  if (origin === null) return null
  const sources = listPythonSources(files, origin.service)
  const routes = guessRoutes(sources, origin.origin)
  const mounts = hints(sources, /\.mount\(\s*(?:path=)?["'](\/[\w/-]+)["']/g)
  const described = await describedAt(trials, origin, addressesOf(sources, origin))
  // Each application that is mounted in another has a description of its own.
  for (const mount of mounts) described.push(...(await describedAt(trials, origin, [`${mount}/openapi.json`], [])))
  if (described.length > 0)
    return { origin, operations: described.map((one) => withFields(one, routes)), source: 'openapi' }
  if (routes.length > 0) return { origin, operations: routes, source: 'source' }
  return { origin, operations: parseOperations({ paths: { '/': { get: {} } } }, origin.origin), source: 'root' }
}

/** Null if the service does not speak HTTP. Django and Starlette may refuse every host but localhost with 400. */
async function accepted(trials: Trials, given: Origin): Promise<Origin | null> {
  const status = getResponseStatus(await trials.get(`${given.origin}/openapi.json`))
  const local = given.hosts.find((host) => host.startsWith('localhost:'))
  if (status === 400 && local !== undefined) return { ...given, origin: `http://${local}` }
  return status === 0 ? null : given
}

const hints = (sources: Source[], pattern: RegExp): string[] =>
  [...new Set(sources.flatMap(({ text }) => [...text.matchAll(pattern)].map((match) => match[1]!)))].slice(0, MAX_HINTS)

/** Where the description may be. Its address is often put together from a setting: f"{settings.API}/openapi.json". */
function addressesOf(sources: Source[], { service }: Origin): string[] {
  const names = hints(sources, /(?:openapi_url|OPENAPI_JSON_PATH)\b[^\n"']{0,40}["'](?:\{[\w.]+\})?(\/?[\w/.-]+)["']/gi)
  const settings = Object.entries(service.environment).filter(([name]) => /API|PREFIX|ROOT_PATH/i.test(name))
  const prefixes = [
    ...settings.map(([, value]) => value).filter((value) => /^\/[\w/.-]+$/.test(value)),
    ...hints(sources, /\b\w{0,30}(?:API|PREFIX|root_path)\w{0,30}\b[^\n"'(]{0,20}["'](\/[\w/-]+)["']/gi),
  ].map((prefix) => prefix.replace(/\/$/, ''))
  const django = hints(sources, /\bpath\(\s*["']([\w/.-]+)["'],\s*(?:Spectacular(?:JSON)?APIView|get_schema_view)/g)
  const ends = [...names.map((name) => name.replace(/^\/?/, '/')), '/openapi.json'].slice(0, 3)
  return [
    ...ends,
    ...prefixes.flatMap((prefix) =>
      [prefix, ...ends.map((end) => prefix + end)].filter((one) => one.endsWith('.json')),
    ),
    ...django.map((path) => `/${path}?format=json`),
    ...USUAL,
  ]
}

async function describedAt(
  trials: Trials,
  { origin }: Origin,
  addresses: string[],
  pages = PAGES,
): Promise<Operation[]> {
  const queue = [...new Set([...addresses, ...pages])]
  for (const address of queue) {
    const sent = await trials.get(origin + address)
    const text = getResponseStatus(sent) === 200 ? trials.wholeBodyOf(sent) : ''
    const description = parseJson(text)
    if (isRecord(toSchemaNode(description)['paths'])) return below(trials, description, origin, address)
    const named = pages.includes(address)
      ? /url["']?[:=]\s*["'](\/[\w/.?=-]+)["']/.exec(getResponseBody(sent))?.[1]
      : undefined
    if (named !== undefined && !queue.includes(named)) queue.push(named)
  }
  return []
}

/** The prefix that a description names may be one that a proxy takes off (`root_path`). Then the service has no such. */
async function below(trials: Trials, description: unknown, origin: string, address: string): Promise<Operation[]> {
  const prefix = readBasePath(description)
  const operations = parseOperations(description, origin, prefix)
  if (prefix === '' || address.startsWith(`${prefix}/`)) return operations
  // A wrong method gets 405 where there is a route.
  const fixed = operations.find(({ path }) => !path.includes('{'))
  const isThere = getResponseStatus(await trials.get(origin + (fixed?.path ?? prefix + address))) !== 404
  return isThere ? operations : parseOperations(description, origin)
}

/** A handler that takes any JSON has no schema for it, but its code shows which fields it reads. */
function withFields(operation: Operation, routes: Operation[]): Operation {
  const { method, path, body, description } = operation
  const schema = resolve(description, body?.schema)
  const isOpen = Object.keys(schema).every((key) => /^(title|type|additionalProperties)$/.test(key))
  const route = routes.find((one) => one.method === method && path.endsWith(one.path) && one.path !== '/')
  const hasFields = Object.keys(toSchemaNode(route?.body?.schema['properties'])).length > 0
  return isOpen && hasFields ? { ...operation, body: route!.body } : operation
}
