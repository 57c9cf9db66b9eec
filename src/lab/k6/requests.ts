import type { Check, LoadRequest } from '../../contract/k6.ts'
import { durationMs } from '../duration.ts'
import { readDuration } from '../yaml/duration-field.ts'
import { asInteger, asItems, asText, reportField, type Field } from '../yaml/fields.ts'
import { readTexts } from '../prometheus/fields.ts'
import type { Tree } from '../yaml/tree.ts'
import { readK6Fields } from './fields.ts'

export const MAX_REDIRECTS = 1000
const ADDRESS = 'url: "http://orders:8001/orders"'

/** A request with k6's names for its parameters. A text alone is a GET. */
export function readRequest(item: Field): LoadRequest[] {
  const isText = item.value.kind === 'scalar'
  const fields = isText
    ? new Map([['url', item]])
    : readK6Fields(item, `{method: POST, ${ADDRESS}, json: {item: cup}}`, [
        'name',
        'method',
        'url',
        'headers',
        'body',
        'json',
        'timeout',
        'redirects',
        'sleep',
        'checks',
      ])
  const text = (name: string, fallback: string): string =>
    fields.has(name) ? (asText(fields.get(name)!, fallback) ?? fallback) : fallback
  const url = text('url', '')
  // Placeholders are numbers.
  const address = URL.parse(url.replaceAll(/\$\{__(VU|ITER)\}/g, '1'))
  if (address?.protocol !== 'http:') {
    reportField(
      fields.get('url') ?? item,
      url === '' ? 'a request has no `url`' : `"${url}" is not the address of a service`,
      `Write http:// with the name and the port of a service: ${ADDRESS}`,
    )
    return []
  }
  const json = fields.get('json')
  if (json && fields.has('body')) reportField(json, 'a request has one body', 'Keep either `json` or `body`.')
  const method = text('method', json || fields.has('body') ? 'POST' : 'GET').toUpperCase()
  const headers = readTexts(fields.get('headers'), '{X-Request-ID: "1"}')
  const hasType = Object.keys(headers).some((name) => name.toLowerCase() === 'content-type')
  const checks = fields.get('checks')
  const redirects = fields.get('redirects')
  return [
    {
      name: text('name', url),
      method,
      url,
      body: json ? JSON.stringify(plain(json.value)) : text('body', ''),
      headers: json && !hasType ? { 'Content-Type': 'application/json', ...headers } : headers,
      timeout: readDuration(fields.get('timeout'), 60_000),
      ...(redirects ? { redirects: asInteger(redirects, 0, MAX_REDIRECTS) ?? 0 } : {}),
      sleep: readSleep(fields.get('sleep')),
      checks: checks ? (asItems(checks, '["status == 200"]') ?? []).flatMap(readCheck) : [],
    },
  ]
}

const plain = (tree: Tree): unknown =>
  tree.kind === 'map'
    ? Object.fromEntries([...tree.entries].map(([name, { value }]) => [name, plain(value)]))
    : tree.kind === 'list'
      ? tree.items.map(plain)
      : tree.value

/** `sleep: 1s`, or a random time between two: `sleep: [1s, 3s]`. */
function readSleep(field: Field | undefined): [number, number] {
  if (field?.value.kind !== 'list') {
    const time = readDuration(field, 0)
    return [time, time]
  }
  const [least, most, ...more] = (asItems(field, '[1s, 3s]') ?? []).map((item) => readDuration(item, 0))
  if (least !== undefined && most !== undefined && more.length === 0 && least <= most) return [least, most]
  reportField(field, '`sleep` has the shortest and the longest time', 'For example: sleep: [1s, 3s]')
  return [0, 0]
}

const CHECK = /^\s*(status|duration|body)\s*(===?|!==?|<=|>=|<|>|includes|contains)\s*(.+?)\s*$/

function readCheck(item: Field): Check[] {
  const text = asText(item, '"status == 200"') ?? ''
  const [, of, sign = '', written = ''] = CHECK.exec(text) ?? []
  const operator = sign.replace('===', '==').replace('!==', '!=').replace('contains', 'includes')
  const value =
    of === 'body'
      ? written.replace(/^(["'])(.*)\1$/, '$2')
      : of === 'duration'
        ? durationMs(written)
        : /^\d+$/.test(written)
          ? Number(written)
          : null
  if (of !== undefined && value !== null && (of === 'body') === (operator === 'includes'))
    return [{ text, of: of as Check['of'], operator, value }]
  reportField(
    item,
    `"${text}" is not a check`,
    'Write one of these forms: "status == 201", "duration < 200ms", "body includes paid".',
  )
  return []
}
