import { isRecord } from '../../../lib/is-record.ts'

/**
 * Reads the operations of an OpenAPI description (https://spec.openapis.org/oas/v3.1.0) or of Swagger 2. It comes from
 * the user's service, so any part of it may have any shape.
 */
export type Node = Record<string, unknown>

export const toSchemaNode = (value: unknown): Node => (isRecord(value) ? value : {})
export const toArrayOrEmpty = (value: unknown): unknown[] => (Array.isArray(value) ? value : [])
export const stringifyValue = (value: unknown): string =>
  typeof value === 'string' ? value : (JSON.stringify(value) ?? '')

const METHODS = ['post', 'put', 'patch', 'get', 'delete']
export const JSON_TYPE = 'application/json'
export const FORM = 'application/x-www-form-urlencoded'
export const MULTIPART = 'multipart/form-data'

export interface Operation {
  method: string
  /** Where the service listens, such as http://orders:8001. */
  origin: string
  /** With its prefix, and with parameters in braces: /api/items/{id} */
  path: string
  /** Those in the query and the headers that are required, and all in the path. */
  parameters: { name: string; place: string; schema: Node }[]
  body: { type: string; schema: Node } | null
  /** What the schemas' references point into. */
  description: unknown
}

export const formatEndpoint = ({ method, origin, path }: Operation): string => `${method} ${origin}${path}`

/** Follows a reference within the description. */
export function resolve(description: unknown, value: unknown): Node {
  const { $ref: reference, ...own } = toSchemaNode(value)
  if (typeof reference !== 'string') return own
  const steps = reference.split('/').slice(1)
  const keys = steps.map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'))
  return { ...toSchemaNode(keys.reduce((at, key) => toSchemaNode(at)[key], description)), ...own }
}

/** The path below which the description says that its operations are. Its host is never used. */
export function readBasePath(description: unknown): string {
  const { servers, basePath } = toSchemaNode(description)
  const url = toSchemaNode(toArrayOrEmpty(servers)[0])['url'] ?? basePath
  const path = typeof url === 'string' ? url.replace(/^(\w+:)?\/\/[^/]*/, '').replace(/\/$/, '') : ''
  return /^\/[\w/.~-]+$/.test(path) ? path : ''
}

export function parseOperations(description: unknown, origin: string, prefix = ''): Operation[] {
  const paths = Object.entries(toSchemaNode(toSchemaNode(description)['paths'])).filter(([path]) =>
    /^\/\S*$/.test(path),
  )
  return paths.flatMap(([path, item]) =>
    METHODS.filter((method) => isRecord(toSchemaNode(item)[method])).map((method): Operation => {
      const operation = toSchemaNode(toSchemaNode(item)[method])
      const given = [
        ...toArrayOrEmpty(toSchemaNode(item)['parameters']),
        ...toArrayOrEmpty(operation['parameters']),
      ].map((parameter) => resolve(description, parameter))
      const parameters = given
        .filter(
          (one) =>
            one['in'] === 'path' || (one['required'] === true && /^(query|header)$/.test(stringifyValue(one['in']))),
        )
        .map((one) => ({ name: stringifyValue(one['name']), place: stringifyValue(one['in']), schema: schemaOf(one) }))
      const body = bodyOf(resolve(description, operation['requestBody'])) ?? swaggerBodyOf(given)
      return { method: method.toUpperCase(), origin, path: prefix + path, parameters, body, description }
    }),
  )
}

/** The schema of a parameter or a body, with the example that stands beside it. Swagger 2 has no separate schema. */
function schemaOf(holder: Node): Node {
  const example = holder['example'] ?? toSchemaNode(Object.values(toSchemaNode(holder['examples']))[0])['value']
  const { required: _, ...own } = holder
  return { ...toSchemaNode(holder['schema'] ?? own), ...(example === undefined ? {} : { example }) }
}

function bodyOf(requestBody: Node): Operation['body'] {
  const content = toSchemaNode(requestBody['content'])
  const types = Object.keys(content)
  const type = [JSON_TYPE, FORM, MULTIPART].find((one) => types.includes(one)) ?? types[0]
  return type === undefined ? null : { type, schema: schemaOf(toSchemaNode(content[type])) }
}

function swaggerBodyOf(parameters: Node[]): Operation['body'] {
  const body = parameters.find((one) => one['in'] === 'body')
  if (body) return { type: JSON_TYPE, schema: schemaOf(body) }
  const fields = parameters.filter((one) => one['in'] === 'formData')
  if (fields.length === 0) return null
  const properties = Object.fromEntries(fields.map((one) => [stringifyValue(one['name']), schemaOf(one)]))
  const required = fields.filter((one) => one['required'] === true).map((one) => one['name'])
  return { type: fields.some((one) => one['type'] === 'file') ? MULTIPART : FORM, schema: { properties, required } }
}
