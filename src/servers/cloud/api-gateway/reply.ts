import { fromBase64, isBase64 } from '../../../lib/base64.ts'
import { isRecord } from '../../../lib/is-record.ts'
import { parseJson } from '../../../lib/parse-json.ts'
import type { ServedResponse } from '../../http/serve.ts'

export interface Reply {
  status: number
  headers: [name: string, value: string][]
  body: string | Uint8Array
}

/** What stands between the caller and the function. */
export type GatewayKind = 'http' | 'rest' | 'url'

const JSON_TYPE: [string, string] = ['Content-Type', 'application/json']
const reply = (status: number, body: string, headers: [string, string][] = [JSON_TYPE]): Reply => ({
  status,
  headers,
  body,
})

/** The responses of the gateway itself. Each front has words of its own. */
export const REPLIES = {
  /** The function failed, or its response has not the right form. */
  failed: {
    http: reply(500, '{"message":"Internal Server Error"}'),
    rest: reply(502, '{"message": "Internal server error"}', [
      JSON_TYPE,
      ['x-amzn-ErrorType', 'InternalServerErrorException'],
    ]),
    url: reply(502, 'Internal Server Error'),
  },
  /** No environment was free for it. */
  throttled: {
    http: reply(503, '{"message":"Service Unavailable"}'),
    rest: reply(500, '{"message": "Internal server error"}', [
      JSON_TYPE,
      ['x-amzn-ErrorType', 'InternalServerErrorException'],
    ]),
  },
  /** It took longer than the gateway waits. A function URL waits as long as the function may run. */
  late: {
    http: reply(503, '{"message":"Service Unavailable"}'),
    rest: reply(504, '{"message": "Endpoint request timed out"}', [
      JSON_TYPE,
      ['x-amzn-ErrorType', 'InternalServerErrorException'],
    ]),
  },
  noRoute: {
    http: reply(404, '{"message":"Not Found"}'),
    rest: reply(403, '{"message":"Missing Authentication Token"}', [
      JSON_TYPE,
      ['x-amzn-ErrorType', 'MissingAuthenticationTokenException'],
    ]),
  },
} as const

interface Written {
  statusCode?: unknown
  headers?: unknown
  multiValueHeaders?: unknown
  cookies?: unknown
  body?: unknown
  isBase64Encoded?: unknown
}

/** A REST API refuses a response with any other key, but needs none of these. */
export const REST_KEYS = ['statusCode', 'headers', 'multiValueHeaders', 'body', 'isBase64Encoded']

/**
 * The HTTP response for what a function returned, or null if that has not the form of one. `decodes`: whether base64
 * becomes bytes; a REST API does so for its binary types only. Sources:
 * https://docs.aws.amazon.com/apigateway/latest/developerguide/http-api-develop-integrations-lambda.html (response
 * format), https://docs.aws.amazon.com/lambda/latest/dg/urls-invocation.html#urls-response-payload
 */
export function parseFunctionReply(
  payload: string,
  front: GatewayKind,
  format: '1.0' | '2.0',
  decodes = true,
): Reply | null {
  const value = parseJson(payload)
  const written: Written | null = isRecord(value) ? value : null
  if (format === '2.0' && (written === null || !('statusCode' in written)))
    return reply(200, front === 'http' && typeof value === 'string' ? value : payload)
  if (front === 'rest' && Object.keys(written ?? {}).some((key) => !REST_KEYS.includes(key))) return null
  const status = Number(written?.statusCode ?? (front === 'rest' ? 200 : undefined))
  if (written === null || !Number.isInteger(status) || status < 100 || status > 599) return null
  const { body = '', isBase64Encoded } = written
  if (typeof body !== 'string' && body !== null) return null
  const headers = headersIn(written, format)
  if (!headers) return null
  if (!headers.some(([name]) => name.toLowerCase() === 'content-type'))
    headers.push(['Content-Type', front === 'http' ? 'text/plain; charset=utf-8' : 'application/json'])
  const text = body ?? ''
  if (isBase64Encoded !== true || !decodes) return { status, headers, body: text }
  return isBase64(text) ? { status, headers, body: fromBase64(text) } : null
}

function headersIn({ headers, multiValueHeaders, cookies }: Written, format: '1.0' | '2.0'): [string, string][] | null {
  const [single, multiple] = [headers ?? {}, format === '1.0' ? (multiValueHeaders ?? {}) : {}]
  if (!isRecord(single) || !isRecord(multiple)) return null
  const several = Object.entries(multiple).flatMap(([name, values]) =>
    Array.isArray(values) ? values.map((value): [string, string] => [name, String(value)]) : [],
  )
  const once = Object.entries(single).filter(
    ([name, value]) =>
      value !== null &&
      !several.some(([other, same]) => other.toLowerCase() === name.toLowerCase() && same === String(value)),
  )
  const set =
    format === '2.0' && Array.isArray(cookies)
      ? cookies.map((cookie): [string, string] => ['Set-Cookie', String(cookie)])
      : []
  const all = [...once.map(([name, value]): [string, string] => [name, String(value)]), ...several, ...set]
  // A header with a line break in it would begin another one.
  return all.some(([name, value]) => !/^[\w!#$%&'*+.^`|~-]+$/.test(name) || /[\r\n\0]/.test(value))
    ? null
    : all.filter(([name]) => !/^(content-length|transfer-encoding|connection)$/i.test(name))
}

export function toServedResponse({ status, headers, body }: Reply): ServedResponse {
  const type = headers.find(([name]) => name.toLowerCase() === 'content-type')?.[1]
  const others = new Map<string, string[]>()
  for (const [name, value] of headers)
    if (name.toLowerCase() !== 'content-type') others.set(name, [...(others.get(name) ?? []), value])
  return { status, type: type ?? '', body, headers: Object.fromEntries(others) }
}
