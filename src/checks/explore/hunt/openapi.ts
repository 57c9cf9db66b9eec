import type { PlainRequest } from '../scenario.ts'

/**
 * Makes up requests from an OpenAPI description (https://spec.openapis.org/oas/v3.1.0). The description comes from the
 * learner's service, so any part of it may have any shape.
 */
type Node = Record<string, unknown>

/** Those that create something come first, so that the others find it. DELETE would take it away again. */
const METHODS = ['post', 'put', 'patch', 'get']
/** Limits for a schema that refers to itself or asks for huge values. */
const MAX_DEPTH = 8
const MAX_VALUES = 500
const MAX_LENGTH = 100

const FORMATS = new Map([
  ['date', '2026-01-01'],
  ['date-time', '2026-01-01T12:00:00Z'],
  ['time', '12:00:00'],
  ['email', 'someone@example.com'],
  ['uri', 'https://example.com/'],
  ['uuid', '00000000-0000-4000-8000-000000000001'],
])

const nodeOf = (value: unknown): Node => (typeof value === 'object' && value !== null ? (value as Node) : {})
const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : [])
const numberOf = (value: unknown): number | undefined => (typeof value === 'number' ? value : undefined)
const textOf = (value: unknown): string => (typeof value === 'string' ? value : (JSON.stringify(value) ?? ''))
const encoded = (value: unknown): string => encodeURIComponent(textOf(value).toWellFormed())

/** An operation of a service, with a request for it. */
export interface Operation {
  /** As the description writes it: /items/{id} */
  path: string
  request: PlainRequest
}

/** `origin`: where the service listens, such as http://orders:8001. */
export function operationsOf(description: unknown, origin: string): Operation[] {
  const paths = Object.entries(nodeOf(nodeOf(description)['paths'])).filter(([path]) => path.startsWith('/'))
  return METHODS.flatMap((method) =>
    paths.flatMap(([path, item]) => {
      if (nodeOf(item)[method] === undefined) return []
      return [{ path, request: requestFor(new Samples(description), nodeOf(item), method, origin + path) }]
    }),
  )
}

function requestFor(samples: Samples, item: Node, method: string, template: string): PlainRequest {
  const operation = nodeOf(item[method])
  const headers: [string, string][] = []
  const query: string[] = []
  let url = template
  for (const given of [...listOf(item['parameters']), ...listOf(operation['parameters'])]) {
    const parameter = samples.resolve(given)
    if (parameter['required'] !== true) continue
    const name = textOf(parameter['name'])
    const sample = parameter['example'] ?? samples.of(parameter['schema'])
    const value = Array.isArray(sample) ? sample[0] : sample
    if (parameter['in'] === 'path') url = url.replace(`{${name}}`, encoded(value))
    else if (parameter['in'] === 'query') query.push(`${encoded(name)}=${encoded(value)}`)
    else if (parameter['in'] === 'header') headers.push([name, textOf(value)])
  }
  const json = nodeOf(samples.resolve(operation['requestBody'])['content'])['application/json']
  if (json !== undefined) headers.push(['content-type', 'application/json'])
  return {
    method: method.toUpperCase(),
    url: query.length === 0 ? url : `${url}?${query.join('&')}`,
    headers,
    body: json === undefined ? '' : JSON.stringify(nodeOf(json)['example'] ?? samples.of(nodeOf(json)['schema'])),
  }
}

/** Makes the simplest values that the schemas of one request allow. */
class Samples {
  readonly #description: unknown
  #left = MAX_VALUES

  constructor(description: unknown) {
    this.#description = description
  }

  /** Follows a reference within the description. */
  resolve(value: unknown): Node {
    const { $ref: reference, ...own } = nodeOf(value)
    if (typeof reference !== 'string') return own
    const steps = reference.split('/').slice(1)
    return { ...nodeOf(steps.reduce((at, step) => nodeOf(at)[step], this.#description)), ...own }
  }

  of(given: unknown, depth = 0): unknown {
    if (this.#left-- <= 0 || depth > MAX_DEPTH) return null
    const schema = this.resolve(given)
    const named = schema['const'] ?? listOf(schema['examples'])[0] ?? schema['example'] ?? listOf(schema['enum'])[0]
    if (named !== undefined) return named
    const choices = ['anyOf', 'oneOf', 'allOf'].flatMap((key) => listOf(schema[key]))
    if (choices.length > 0)
      return this.of(
        choices.find((choice) => nodeOf(choice)['type'] !== 'null'),
        depth + 1,
      )
    const type = [schema['type']].flat().find((name) => name !== 'null')
    if (type === 'boolean') return true
    if (type === 'integer' || type === 'number') return numberIn(schema)
    if (type === 'array') {
      const items: unknown[] = []
      while (items.length < lengthIn(schema, 'Items', 1) && this.#left > 0)
        items.push(this.of(schema['items'], depth + 1))
      return items
    }
    if (type === 'object' || 'properties' in schema) {
      const properties = nodeOf(schema['properties'])
      const required = listOf(schema['required']).map(textOf)
      return Object.fromEntries(required.map((name) => [name, this.of(properties[name], depth + 1)]))
    }
    return FORMATS.get(textOf(schema['format'])) ?? ''.padEnd(lengthIn(schema, 'Length', 4), 'test')
  }
}

function lengthIn(schema: Node, of: 'Items' | 'Length', usual: number): number {
  const least = Math.max(usual, numberOf(schema[`min${of}`]) ?? 0)
  return Math.max(0, Math.min(least, numberOf(schema[`max${of}`]) ?? Infinity, MAX_LENGTH))
}

/** 1, or a number near it within the bounds. */
function numberIn(schema: Node): number {
  const [above, below] = [numberOf(schema['exclusiveMinimum']), numberOf(schema['exclusiveMaximum'])]
  const least = numberOf(schema['minimum']) ?? (above === undefined ? -Infinity : above + 1)
  const most = numberOf(schema['maximum']) ?? (below === undefined ? Infinity : below - 1)
  if (least <= most) return Math.min(Math.max(1, least), most)
  return ((above ?? least) + (below ?? most)) / 2
}
