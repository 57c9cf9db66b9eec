import { toBase64 } from '../../../lib/base64.ts'
import type { GatewayApi, GatewayRoute } from '../../../contract/gateway.ts'
import { logTime } from '../../../lib/calendar.ts'
import { percentDecode } from '../../../lib/percent-decode.ts'
import type { Head } from '../../../protocols/http/decoder.ts'
import { decodeUtf8 } from '../../payload.ts'
import type { RouteMatch } from './routes.ts'

/** A request as it came. `search`: what stands behind the question mark. */
export interface IncomingRequest {
  method: string
  path: string
  search: string
  headers: Head['headers']
  body: Uint8Array
}

/** `id`: the request's own. `wall`: when it came. `trace`: its X-Amzn-Trace-Id. */
export interface Arrival {
  id: string
  wall: number
  trace: string
}

const ACCOUNT = '000000000000'
/** Callers have no address that a lab would show. */
const SOURCE = '127.0.0.1'

/** Headers of the connection, which end at the gateway. */
const OF_CONNECTION = /^(connection|keep-alive|transfer-encoding|te|upgrade|proxy-connection)$/i

/** Types of bodies that are handed on as text. All others are base64. */
const isText = (type: string): boolean =>
  type === '' || /^(text\/|application\/(json|javascript|xml|graphql)\b|[^;]*\+(json|xml)\b)/i.test(type)

const valueOf = (headers: Head['headers'], name: string): string =>
  headers.find(([key]) => key.toLowerCase() === name)?.[1] ?? ''
const hostOf = (headers: Head['headers']): string => valueOf(headers, 'host').replace(/:\d+$/, '') || 'localhost'

/** The headers of a request with those that the gateway adds. A lab speaks http, as `sam local` does. */
function headersOf({ headers }: IncomingRequest, trace: string): Head['headers'] {
  const port = /:(\d+)$/.exec(valueOf(headers, 'host'))?.[1] ?? '80'
  return [
    ...headers.filter(([name]) => !OF_CONNECTION.test(name)),
    ['X-Amzn-Trace-Id', trace],
    ['X-Forwarded-For', SOURCE],
    ['X-Forwarded-Port', port],
    ['X-Forwarded-Proto', 'http'],
  ]
}

/** All values of each name, in the order in which the names first occur. */
function grouped(pairs: Iterable<readonly [string, string]>): Record<string, string[]> {
  const all = new Map<string, string[]>()
  for (const [name, value] of pairs) all.set(name, [...(all.get(name) ?? []), value])
  return Object.fromEntries(all)
}

const each = <T, U>(all: Record<string, T>, change: (value: T) => U): Record<string, U> =>
  Object.fromEntries(Object.entries(all).map(([name, value]) => [name, change(value)]))
const orNone = <T extends object>(all: T): T | undefined => (Object.keys(all).length > 0 ? all : undefined)

function bodyOf({ body }: IncomingRequest, asText: boolean): { body: string | undefined; isBase64Encoded: boolean } {
  return body.length === 0
    ? { body: undefined, isBase64Encoded: false }
    : { body: asText ? decodeUtf8(body) : toBase64(body), isBase64Encoded: !asText }
}

/**
 * The event in payload format 2.0. Source:
 * https://docs.aws.amazon.com/apigateway/latest/developerguide/http-api-develop-integrations-lambda.html. What that
 * page leaves open is as in events recorded on AWS: https://github.com/aws/aws-lambda-dotnet (LambdaTestTool-v2,
 * Snapshots) and https://github.com/hotsock/voker (vokerhttp/testdata).
 */
function eventOfFormat2(received: IncomingRequest, { wall, id, trace }: Arrival, where: Where): unknown {
  const headers = headersOf(received, trace)
  const cookies = headers
    .filter(([name]) => name.toLowerCase() === 'cookie')
    .flatMap(([, value]) => value.split(/;\s*/))
    .filter((one) => one !== '')
  const own = headers
    .filter(([name]) => where.isUrl || name.toLowerCase() !== 'cookie')
    .map(([name, value]) => [name.toLowerCase(), value] as const)
  const path = `${where.prefix}${received.path}`
  return {
    version: '2.0',
    routeKey: where.routeKey,
    rawPath: where.isUrl ? path : percentDecode(path),
    rawQueryString: received.search,
    cookies: cookies.length > 0 ? cookies : undefined,
    headers: each(grouped(own), (values) => values.join(',')),
    queryStringParameters: orNone(each(grouped(new URLSearchParams(received.search)), (values) => values.join(','))),
    requestContext: {
      accountId: where.isUrl ? 'anonymous' : ACCOUNT,
      apiId: where.apiId,
      domainName: hostOf(received.headers),
      domainPrefix: hostOf(received.headers).split('.')[0],
      http: {
        method: received.method,
        path: percentDecode(path),
        protocol: 'HTTP/1.1',
        sourceIp: SOURCE,
        userAgent: valueOf(received.headers, 'user-agent'),
      },
      requestId: id,
      routeKey: where.routeKey,
      stage: where.stage,
      time: logTime(wall),
      timeEpoch: wall,
    },
    pathParameters: orNone(each(where.parameters, percentDecode)),
    stageVariables: where.variables,
    ...bodyOf(received, isText(valueOf(received.headers, 'content-type'))),
  }
}

interface Where {
  isUrl: boolean
  apiId: string
  routeKey: string
  stage: string
  prefix: string
  parameters: Record<string, string>
  variables?: Record<string, string> | undefined
}

/**
 * The event for a function URL, which has payload format 2.0 as well. Source:
 * https://docs.aws.amazon.com/lambda/latest/dg/urls-invocation.html#urls-payloads
 */
export const buildFunctionUrlEvent = (name: string, received: IncomingRequest, arrival: Arrival): unknown =>
  eventOfFormat2(received, arrival, {
    isUrl: true,
    apiId: name,
    routeKey: '$default',
    stage: '$default',
    prefix: '',
    parameters: {},
  })

/** The event for the function of a route, in the format that the route has. */
export function buildRouteEvent(
  api: GatewayApi,
  name: string,
  { route, parameters }: RouteMatch,
  received: IncomingRequest,
  arrival: Arrival,
): unknown {
  if (route.format === '1.0') return eventOfFormat1(api, name, { route, parameters }, received, arrival)
  const prefix = api.stage === '$default' ? '' : `/${api.stage}`
  return eventOfFormat2(received, arrival, {
    isUrl: false,
    apiId: name,
    routeKey: keyOf(route),
    stage: api.stage,
    prefix,
    parameters,
    variables: api.variables,
  })
}

const keyOf = ({ method, path }: GatewayRoute): string => (path === '$default' ? path : `${method} ${path}`)

/** X-Custom-Header */
const titled = (name: string): string => name.toLowerCase().replace(/(^|-)[a-z]/g, (letter) => letter.toUpperCase())
const NO_IDENTITY = Object.fromEntries(
  'cognitoIdentityPoolId accountId cognitoIdentityId caller principalOrgId accessKey cognitoAuthenticationType cognitoAuthenticationProvider userArn user'
    .split(' ')
    .map((name) => [name, null]),
)

/**
 * The event in payload format 1.0, which REST APIs have. Source:
 * https://docs.aws.amazon.com/apigateway/latest/developerguide/set-up-lambda-proxy-integrations.html#api-gateway-simple-proxy-for-lambda-input-format,
 * and the recorded events above.
 */
function eventOfFormat1(
  api: GatewayApi,
  name: string,
  { route, parameters }: RouteMatch,
  received: IncomingRequest,
  { wall, id, trace }: Arrival,
): unknown {
  const isRest = api.kind === 'rest'
  const nameOf = (header: string): string =>
    !isRest || /^(host|user-agent|x-amzn-trace-id|x-forwarded-.*)$/i.test(header) ? titled(header) : header
  const headers = grouped(
    headersOf(received, trace)
      .filter(([header]) => !isRest || header.toLowerCase() !== 'content-length')
      .map(([header, value]) => [nameOf(header), value] as const),
  )
  const query = grouped(new URLSearchParams(received.search))
  const whole = `${api.stage === '$default' ? '' : `/${api.stage}`}${received.path}`
  const resource = route.path
  const type = valueOf(received.headers, 'content-type')
  return {
    ...(isRest ? {} : { version: '1.0' }),
    resource,
    path: isRest ? received.path : whole,
    httpMethod: received.method,
    headers: each(headers, (values) => values.at(-1)!),
    multiValueHeaders: headers,
    queryStringParameters: orNone(each(query, (values) => values.at(-1)!)) ?? null,
    multiValueQueryStringParameters: orNone(query) ?? null,
    requestContext: {
      accountId: ACCOUNT,
      apiId: name,
      domainName: hostOf(received.headers),
      domainPrefix: hostOf(received.headers).split('.')[0],
      extendedRequestId: id,
      httpMethod: received.method,
      identity: { ...NO_IDENTITY, sourceIp: SOURCE, userAgent: valueOf(received.headers, 'user-agent') },
      path: isRest ? whole : percentDecode(whole),
      protocol: 'HTTP/1.1',
      requestId: id,
      requestTime: logTime(wall),
      requestTimeEpoch: wall,
      resourceId: isRest ? 'lab' : keyOf(route),
      resourcePath: resource,
      stage: api.stage,
    },
    pathParameters: orNone(isRest ? parameters : each(parameters, percentDecode)) ?? null,
    stageVariables: api.variables ?? null,
    ...nullBody(bodyOf(received, isRest ? !isBinary(api.binary, type) : isText(type))),
  }
}

const nullBody = <T extends { body: string | undefined }>(one: T): Omit<T, 'body'> & { body: string | null } => ({
  ...one,
  body: one.body ?? null,
})

/** Whether a REST API treats a type as binary: by its BinaryMediaTypes, which may have wildcards. */
export function isBinary(binary: readonly string[] = [], type: string): boolean {
  const plain = type.split(/[;,]/)[0]!.trim().toLowerCase()
  return binary.some(
    (one) =>
      one === '*/*' ||
      one.toLowerCase() === plain ||
      (one.endsWith('/*') && plain.startsWith(one.slice(0, -1).toLowerCase())),
  )
}
