import { isRecord } from '../../../lib/is-record.ts'
import type { PlainRequest } from '../../scenario/scenario.ts'
import { FORM, MULTIPART, toSchemaNode, stringifyValue, type Node, type Operation } from './operations.ts'
import { UnquotedNumber, Samples, type Style } from './samples.ts'

const BOUNDARY = 'faultline-boundary'

/** A place in a request that takes a value. `after`: for a parameter in the path, the part of the path before it. */
export interface Slot {
  name: string
  schema: Node
  after?: string
}

export interface BuiltRequest {
  request: PlainRequest
  mark: string | undefined
  /** The values that it has chosen for its body, its query and its path, with placeholders. */
  fields: Map<string, string>
}

const plain = (value: unknown): string =>
  value instanceof UnquotedNumber
    ? value.text
    : Array.isArray(value)
      ? plain(value[0])
      : isRecord(value)
        ? jsonOf(value)
        : stringifyValue(value)

/** Leaves placeholders as they are. */
const encoded = (value: unknown): string =>
  encodeURIComponent(plain(value).toWellFormed()).replaceAll(/%7B%7B([\w.-]+)%7D%7D/g, '{{$1}}')

function jsonOf(value: unknown): string {
  if (value instanceof UnquotedNumber) return value.text
  if (Array.isArray(value)) return `[${value.map(jsonOf).join(',')}]`
  if (!isRecord(value)) return JSON.stringify(value ?? null)
  return `{${Object.entries(value)
    .map(([name, one]) => `${JSON.stringify(name)}:${jsonOf(one)}`)
    .join(',')}}`
}

/** Makes up a request for an operation. `known` returns the value for a slot, unless that is to be made up too. */
export function buildRequest(
  operation: Operation,
  style: Style,
  serial: number,
  known: (slot: Slot) => unknown,
): BuiltRequest {
  const samples = new Samples(operation.description, style, serial)
  const fields = new Map<string, string>()
  const lookup = (name: string, schema: Node): unknown => known({ name, schema })
  const headers: [string, string][] = []
  let body = ''
  // The body comes first, so that the mark is in what is stored.
  if (operation.body !== null) {
    const { type, schema } = operation.body
    const value = samples.of('', schema, lookup)
    const entries = Object.entries(toSchemaNode(value))
    for (const [name, one] of entries)
      if (one instanceof UnquotedNumber || typeof one === 'string') fields.set(name, plain(one))
    headers.push(['content-type', type === MULTIPART ? `${type}; boundary=${BOUNDARY}` : type])
    const properties = toSchemaNode(samples.flat(schema)['properties'])
    if (type === MULTIPART)
      body = `${entries.map(([name, one]) => partOf(name, one, isFile(samples, properties[name]))).join('')}--${BOUNDARY}--\r\n`
    else if (type === FORM) body = entries.map(([name, one]) => `${encoded(name)}=${encoded(one)}`).join('&')
    else body = type.includes('json') ? jsonOf(value) : plain(value)
  }
  const sample = (name: string, schema: Node, after?: string): unknown => {
    const value = samples.of(name, schema, (_, flat) =>
      known({ name, schema: flat, ...(after !== undefined && { after }) }),
    )
    fields.set(name, plain(value))
    return value
  }
  const path = operation.path.replaceAll(/\{([^{}/]*)\}/g, (_, name: string, at: number) => {
    const { schema = {} } = operation.parameters.find((one) => one.place === 'path' && one.name === name) ?? {}
    return encoded(sample(name, schema, operation.path.slice(0, at)))
  })
  const query: string[] = []
  for (const { name, place, schema } of operation.parameters) {
    if (place === 'query') query.push(`${encoded(name)}=${encoded(sample(name, schema))}`)
    else if (place === 'header') headers.push([name.toLowerCase(), plain(sample(name, schema))])
  }
  const url = `${operation.origin}${path}${query.length === 0 ? '' : `?${query.join('&')}`}`
  return { request: { method: operation.method, url, headers, body }, mark: samples.mark, fields }
}

function isFile(samples: Samples, given: unknown): boolean {
  const outer = samples.flat(given)
  const schema = 'items' in outer ? samples.flat(outer['items']) : outer
  return schema['format'] === 'binary' || schema['type'] === 'file' || 'contentMediaType' in schema
}

const partOf = (name: string, value: unknown, asFile: boolean): string =>
  `--${BOUNDARY}\r\nContent-Disposition: form-data; name=${JSON.stringify(name)}` +
  `${asFile ? '; filename="test{{round}}.txt"\r\nContent-Type: text/plain' : ''}\r\n\r\n${plain(value)}\r\n`
