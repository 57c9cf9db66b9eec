import { describe, expect, it } from 'vitest'
import type { HttpRequest } from '../../../src/contract/commands.ts'
import type { GatewayApi, GatewayRoute } from '../../../src/contract/gateway.ts'
import { SECOND } from '../../../src/lib/time.ts'
import type { World } from '../../../src/kernel/index.ts'
import { buildFunctionUrlEvent } from '../../../src/servers/cloud/api-gateway/event.ts'
import { parseFunctionReply } from '../../../src/servers/cloud/api-gateway/reply.ts'
import { booted, events, get, lab, service, str, text, type Script } from '../../kernel/fake-process.ts'

/** A function's platform that answers each event with this response after `delay`. */
const answers = (
  response: string,
  head = 'HTTP/1.1 200 OK',
  delay = 0,
): Script<{ due: [t: number, fd: number][] }> => ({
  memory: () => ({ due: [] }),
  step({ now, inputs, memory, out, wakeAt }) {
    for (const input of inputs) {
      if (input.kind === 'start') out({ kind: 'listen', port: 8080 })
      if (input.kind === 'data' && str(input.bytes).endsWith('}')) memory.due.push([now + delay, input.fd])
    }
    for (const [t, fd] of memory.due)
      if (t <= now)
        out({ kind: 'send', fd, bytes: text(`${head}\r\nContent-Length: ${text(response).length}\r\n\r\n${response}`) })
    memory.due = memory.due.filter(([t]) => t > now)
    for (const [t] of memory.due) wakeAt(t)
  },
})

const route = (method: string, path: string, more: Partial<GatewayRoute> = {}): GatewayRoute => ({
  method,
  path,
  function: 'fn',
  format: '2.0',
  timeoutMs: 30_000,
  ...more,
})
const HTTP: GatewayApi = { kind: 'http', stage: '$default', routes: [route('ANY', '/orders/{id}')] }
const REST: GatewayApi = {
  kind: 'rest',
  stage: 'Prod',
  routes: [route('ANY', '/orders/{id}', { format: '1.0', timeoutMs: 29_000 })],
}
const OK = '{"statusCode": 200, "body": "fine"}'

async function asked(api: GatewayApi, path: string, more: Partial<HttpRequest> = {}, fn = answers(OK)): Promise<World> {
  const world = await booted({
    scripts: { fn },
    lab: lab(service('api', { broker: 'api-gateway', gateway: api, ports: [3000] }), service('fn', { ports: [8080] })),
  })
  await world.runUntil(SECOND)
  world.apply(get(`http://api:3000${path}`, { timeout: 90_000, ...more }))
  await world.runUntil(100 * SECOND)
  return world
}

/** The event that the function got. */
async function eventFor(api: GatewayApi, path: string, more?: Partial<HttpRequest>): Promise<Record<string, unknown>> {
  const world = await asked(api, path, more)
  const [request] = events(world, 'http.request').filter(({ to }) => to === 'fn')
  expect(request).toMatchObject({ method: 'POST', path: '/2015-03-31/functions/fn/invocations' })
  return JSON.parse(request!.body.text) as Record<string, unknown>
}

/** The caller's response: its status, its body, and the headers that the function or the settings gave it. */
async function responseTo(
  api: GatewayApi,
  path: string,
  fn = answers(OK),
  more?: Partial<HttpRequest>,
): Promise<[status: number, body: string, headers: Record<string, string | string[]>]> {
  const [response] = events(await asked(api, path, more, fn), 'http.response').filter(({ to }) => to === 'api')
  const headers: Record<string, string | string[]> = {}
  for (const [name, value] of response!.headers)
    if (name !== 'Content-Length') headers[name] = headers[name] === undefined ? value : [headers[name], value].flat()
  return [response!.status, response!.body.text, headers]
}

// https://www.rfc-editor.org/rfc/rfc9110#section-15.3.5
it('[Q5] a response with status 204 has no body, whatever the function returned', async () => {
  const world = await asked(HTTP, '/orders/1', {}, answers('{"statusCode": 204, "body": "null"}'))
  const [response] = events(world, 'http.response').filter(({ to }) => to === 'api')
  expect([response!.status, response!.headers.some(([name]) => name === 'Content-Length')]).toEqual([204, false])
})

const POSTED: Partial<HttpRequest> = {
  method: 'POST',
  body: '{"n": 1}',
  headers: [
    ['Host', 'api:3000'],
    ['User-Agent', 'test'],
    ['content-type', 'application/json'],
    ['Cookie', 'a=1; b=2'],
    ['x-probe', 'first'],
    ['x-probe', 'second'],
  ],
}
const QUERY = 'tag=one&tag=two&literal=a+b&encoded=a%2Bb&empty='

// The events are compared with those that AWS sent for such a request. Sources: https://github.com/hotsock/voker
// (vokerhttp/testdata) and https://github.com/aws/aws-lambda-dotnet (Tools/LambdaTestTool-v2/tests, Snapshots).
describe('[Q5] an event of API Gateway', () => {
  it('has payload format 2.0 from an HTTP API', async () => {
    const event = await eventFor({ ...HTTP, variables: { level: 'x' } }, `/orders/a%20b?${QUERY}`, POSTED)
    expect(event).toEqual({
      version: '2.0',
      routeKey: 'ANY /orders/{id}',
      rawPath: '/orders/a b',
      rawQueryString: QUERY,
      cookies: ['a=1', 'b=2'],
      headers: {
        accept: '*/*',
        'content-length': '8',
        'content-type': 'application/json',
        host: 'api:3000',
        'user-agent': 'test',
        'x-probe': 'first,second',
        'x-amzn-trace-id': expect.stringMatching(/^Root=1-[0-9a-f]{8}-[0-9a-f]{24}$/) as string,
        'x-forwarded-for': '127.0.0.1',
        'x-forwarded-port': '3000',
        'x-forwarded-proto': 'http',
      },
      queryStringParameters: { tag: 'one,two', literal: 'a b', encoded: 'a+b', empty: '' },
      requestContext: {
        accountId: '000000000000',
        apiId: 'api',
        domainName: 'api',
        domainPrefix: 'api',
        requestId: expect.stringMatching(/^[\w-]{15}=$/) as string,
        routeKey: 'ANY /orders/{id}',
        stage: '$default',
        http: { method: 'POST', path: '/orders/a b', protocol: 'HTTP/1.1', sourceIp: '127.0.0.1', userAgent: 'test' },
        time: expect.stringMatching(/^\d\d\/[A-Z][a-z]{2}\/\d{4}:\d\d:\d\d:\d\d \+0000$/) as string,
        timeEpoch: expect.any(Number) as number,
      },
      pathParameters: { id: 'a b' },
      stageVariables: { level: 'x' },
      body: '{"n": 1}',
      isBase64Encoded: false,
    })
  })

  it('has payload format 1.0 from a REST API', async () => {
    const event = await eventFor(REST, `/Prod/orders/a%20b?${QUERY}`, POSTED)
    expect(event).toMatchObject({
      resource: '/orders/{id}',
      path: '/orders/a%20b',
      httpMethod: 'POST',
      headers: {
        Host: 'api:3000',
        'User-Agent': 'test',
        'content-type': 'application/json',
        Cookie: 'a=1; b=2',
        'x-probe': 'second',
      },
      multiValueHeaders: { 'x-probe': ['first', 'second'] },
      queryStringParameters: { tag: 'two', literal: 'a b', encoded: 'a+b', empty: '' },
      multiValueQueryStringParameters: { tag: ['one', 'two'] },
      requestContext: {
        path: '/Prod/orders/a%20b',
        resourcePath: '/orders/{id}',
        stage: 'Prod',
        httpMethod: 'POST',
        identity: { sourceIp: '127.0.0.1', userAgent: 'test', caller: null },
      },
      pathParameters: { id: 'a%20b' },
      stageVariables: null,
      body: '{"n": 1}',
      isBase64Encoded: false,
    })
    expect(event).not.toHaveProperty('version')
    expect(event['headers']).not.toHaveProperty('Content-Length')
  })

  it('has null or nothing where the request has nothing', async () => {
    const [http, rest] = [await eventFor(HTTP, '/orders/1'), await eventFor(REST, '/orders/1')]
    for (const name of ['cookies', 'queryStringParameters', 'stageVariables', 'body'])
      expect(http).not.toHaveProperty(name)
    expect(rest).toMatchObject({
      queryStringParameters: null,
      multiValueQueryStringParameters: null,
      stageVariables: null,
      body: null,
      isBase64Encoded: false,
    })
  })

  it.each([
    [HTTP, 'application/x-www-form-urlencoded', true],
    [HTTP, 'text/csv', false],
    [HTTP, 'application/problem+json', false],
    [HTTP, 'image/png', true],
    [REST, 'image/png', false],
    [{ ...REST, binary: ['image/*'] }, 'image/png', true],
  ])('has the body as base64 if its type is binary for this API: %#', async (api, type, isBase64Encoded) => {
    const event = await eventFor(api, '/orders/1', { method: 'POST', body: 'a=1', headers: [['Content-Type', type]] })
    expect(event).toMatchObject({ isBase64Encoded, body: isBase64Encoded ? 'YT0x' : 'a=1' })
  })

  it('names the stage of an HTTP API in its path', async () => {
    expect(await eventFor({ ...HTTP, stage: 'dev' }, '/dev/orders/1')).toMatchObject({
      rawPath: '/dev/orders/1',
      requestContext: { stage: 'dev', http: { path: '/dev/orders/1' } },
    })
  })
})

// https://docs.aws.amazon.com/apigateway/latest/developerguide/http-api-develop-integrations-lambda.html (Lambda
// function response format), and the snapshots above
describe('[Q5] the response of a function behind API Gateway', () => {
  const JSON_TYPE = { 'Content-Type': 'application/json' }
  it.each<[string, GatewayApi, string, number, string, Record<string, unknown>]>([
    ['without a type', HTTP, OK, 200, 'fine', { 'Content-Type': 'text/plain; charset=utf-8' }],
    ['without a type, REST', REST, OK, 200, 'fine', JSON_TYPE],
    ['without a status', HTTP, '{"message": "hi"}', 200, '{"message": "hi"}', JSON_TYPE],
    ['a text', HTTP, '"hi"', 200, 'hi', JSON_TYPE],
    [
      'with cookies',
      HTTP,
      '{"statusCode": 201, "cookies": ["a=1", "b=2"], "headers": {"content-type": "x/y", "N": 1}}',
      201,
      '',
      { 'Content-Type': 'x/y', N: '1', 'Set-Cookie': ['a=1', 'b=2'] },
    ],
    [
      'with several values',
      REST,
      '{"statusCode": 200, "headers": {"A": "1"}, "multiValueHeaders": {"B": ["2", "3"]}, "body": null}',
      200,
      '',
      { ...JSON_TYPE, A: '1', B: ['2', '3'] },
    ],
    [
      'as base64',
      HTTP,
      '{"statusCode": 200, "body": "aGk=", "isBase64Encoded": true, "headers": {"Content-Type": "text/x"}}',
      200,
      'hi',
      { 'Content-Type': 'text/x' },
    ],
    [
      'as base64, REST without binary types',
      REST,
      '{"statusCode": 200, "body": "aGk=", "isBase64Encoded": true}',
      200,
      'aGk=',
      JSON_TYPE,
    ],
    [
      'as base64, REST with binary types',
      { ...REST, binary: ['*/*'] },
      '{"statusCode": 200, "body": "aGk=", "isBase64Encoded": true}',
      200,
      'hi',
      JSON_TYPE,
    ],
    ['malformed', HTTP, '{"statusCode": 200.5}', 500, '{"message":"Internal Server Error"}', JSON_TYPE],
    ['without a status, REST', REST, '{"message": "hi"}', 502, '{"message": "Internal server error"}', JSON_TYPE],
    [
      'with a body that is no text',
      REST,
      '{"statusCode": 200, "body": {"a": 1}}',
      502,
      '{"message": "Internal server error"}',
      JSON_TYPE,
    ],
    [
      'with a header in a header',
      HTTP,
      '{"statusCode": 200, "headers": {"A": "1\\r\\nB: 2"}}',
      500,
      '{"message":"Internal Server Error"}',
      JSON_TYPE,
    ],
  ])('%s', async (_case, api, response, status, body, headers) => {
    const [got, shown, all] = await responseTo(api, '/orders/1', answers(response))
    expect([got, shown]).toEqual([status, body])
    expect(all).toMatchObject(headers)
  })

  // https://docs.aws.amazon.com/lambda/latest/dg/services-apigateway.html (Error handling),
  // https://docs.aws.amazon.com/apigateway/latest/developerguide/limits.html
  it.each([
    [
      'no route',
      '/other',
      answers(OK),
      [404, '{"message":"Not Found"}'],
      [403, '{"message":"Missing Authentication Token"}'],
    ],
    [
      'an error in the function',
      '/orders/1',
      answers('{"errorMessage": "x"}', 'HTTP/1.1 200 OK\r\nX-Amz-Function-Error: Unhandled'),
      [500, '{"message":"Internal Server Error"}'],
      [502, '{"message": "Internal server error"}'],
    ],
    [
      'no free environment',
      '/orders/1',
      answers('{}', 'HTTP/1.1 429 Too Many Requests'),
      [503, '{"message":"Service Unavailable"}'],
      [500, '{"message": "Internal server error"}'],
    ],
    [
      'too slow a function',
      '/orders/1',
      answers(OK, undefined, 60 * SECOND),
      [503, '{"message":"Service Unavailable"}'],
      [504, '{"message": "Endpoint request timed out"}'],
    ],
  ])("is the gateway's own after %s", async (_case, path, fn, http, rest) => {
    expect((await responseTo(HTTP, path, fn)).slice(0, 2)).toEqual(http)
    expect((await responseTo(REST, path, fn)).slice(0, 2)).toEqual(rest)
  })
})

describe('[Q5] the routes of API Gateway', () => {
  const paths = ['/orders/{id}', '/orders/new', '/{proxy+}', '/orders/{id}/{rest+}']
  const apiWith = (kind: 'http' | 'rest', more: GatewayRoute[] = []): GatewayApi => ({
    kind,
    stage: 'live',
    routes: [...paths.map((path) => route('GET', path)), ...more],
  })

  // https://docs.aws.amazon.com/apigateway/latest/developerguide/http-api-develop-routes.html
  it.each([
    ['/orders/7', 'GET /orders/{id}', { id: '7' }],
    ['/orders/new', 'GET /orders/new', undefined],
    ['/orders/7/items/2', 'GET /orders/{id}/{rest+}', { id: '7', rest: 'items/2' }],
    ['/a/b', 'GET /{proxy+}', { proxy: 'a/b' }],
    ['/', '$default', undefined],
  ])('lead %s to the closest path', async (path, routeKey, pathParameters) => {
    const event = await eventFor(apiWith('http', [route('ANY', '$default')]), path)
    expect([event['routeKey'], event['pathParameters']]).toEqual([routeKey, pathParameters])
  })

  it('look for another path with the method in an HTTP API only', async () => {
    const more = [route('ANY', '/{all+}')]
    const posted: Partial<HttpRequest> = { method: 'POST' }
    expect((await eventFor(apiWith('http', more), '/orders/7', posted))['routeKey']).toBe('ANY /{all+}')
    expect((await responseTo(apiWith('rest', more), '/orders/7', undefined, posted))[0]).toBe(403)
  })
})

// https://docs.aws.amazon.com/apigateway/latest/developerguide/http-api-cors.html
describe('[Q5] CORS at API Gateway', () => {
  const cors = {
    origins: ['https://shop.example'],
    methods: ['GET'],
    headers: ['authorization'],
    exposed: ['x-id'],
    credentials: true,
    maxAge: 60,
  }
  const asks = (origin: string): Partial<HttpRequest> => ({
    method: 'OPTIONS',
    headers: [
      ['Origin', origin],
      ['Access-Control-Request-Method', 'GET'],
    ],
  })
  const own = answers('{"statusCode": 200, "headers": {"Access-Control-Allow-Origin": "*"}}')

  it('answers preflight requests of an HTTP API without the function', async () => {
    const [status, , headers] = await responseTo(
      { ...HTTP, cors },
      '/orders/1',
      undefined,
      asks('https://shop.example'),
    )
    expect([status, headers]).toEqual([
      204,
      expect.objectContaining({
        'Access-Control-Allow-Origin': 'https://shop.example',
        'Access-Control-Allow-Methods': 'GET',
        'Access-Control-Allow-Headers': 'authorization',
        'Access-Control-Allow-Credentials': 'true',
        'Access-Control-Max-Age': '60',
      }),
    ])
    expect(
      (await responseTo({ ...HTTP, cors }, '/orders/1', undefined, asks('https://other.example')))[2],
    ).not.toHaveProperty('Access-Control-Allow-Origin')
  })

  it("takes the place of the function's own headers in an HTTP API, and leaves them in a REST API", async () => {
    const from = { headers: [['Origin', 'https://shop.example']] } as Partial<HttpRequest>
    expect((await responseTo({ ...HTTP, cors }, '/orders/1', own, from))[2]).toMatchObject({
      'Access-Control-Allow-Origin': 'https://shop.example',
      'Access-Control-Expose-Headers': 'x-id',
    })
    expect((await responseTo({ ...REST, cors }, '/orders/1', own, from))[2]).toMatchObject({
      'Access-Control-Allow-Origin': '*',
    })
  })

  it('gives each path of a REST API a method OPTIONS', async () => {
    const api = {
      ...REST,
      cors: { ...cors, origins: ['*'], methods: [] },
      routes: [route('GET', '/orders/{id}', { format: '1.0' })],
    }
    expect(await responseTo(api, '/orders/1', undefined, asks('https://a.example'))).toEqual([
      200,
      '',
      expect.objectContaining({ 'Access-Control-Allow-Origin': '*', 'Access-Control-Allow-Methods': 'GET,OPTIONS' }),
    ])
    expect((await responseTo(REST, '/other', undefined, asks('https://a.example')))[0]).toBe(403)
  })
})

describe('[Q5] the URL of a function', () => {
  const MODELLED = {
    cloud: 'aws' as const,
    handler: 'app.handler',
    memoryMb: 128,
    timeoutMs: 3000,
    packageBytes: 0,
    modelled: { initMs: 0, durationMs: 10 },
  }
  const urlOf = async (path: string, more?: Partial<HttpRequest>, url = {}): Promise<World> => {
    const world = await booted({
      scripts: {},
      lab: lab(service('hello', { broker: 'lambda', function: { ...MODELLED, url }, ports: [8080] })),
    })
    await world.runUntil(SECOND)
    world.apply(get(`http://hello:8080${path}`, more))
    await world.runUntil(9 * SECOND)
    return world
  }

  it('is the port of its service, with any path but that of the API', async () => {
    const world = await urlOf('/orders?n=1')
    expect(events(world, 'function.request')).toHaveLength(1)
    expect(events(world, 'http.response')[0]).toMatchObject({ status: 200, body: { text: '' } })
    expect(events(world, 'http.response')[0]!.headers).toContainEqual(['Content-Type', 'application/json'])
  })

  it('answers preflight requests by itself', async () => {
    const cors = { origins: ['*'], methods: ['GET'], headers: [], exposed: [], credentials: false }
    const world = await urlOf(
      '/',
      {
        method: 'OPTIONS',
        headers: [
          ['Origin', 'https://a.example'],
          ['Access-Control-Request-Method', 'GET'],
        ],
      },
      { cors },
    )
    expect(events(world, 'function.request')).toEqual([])
    expect(events(world, 'http.response')[0]).toMatchObject({ status: 204 })
  })

  // https://docs.aws.amazon.com/lambda/latest/dg/urls-invocation.html#urls-payloads, and the event that
  // https://github.com/hotsock/voker recorded
  it('has events and responses of its own kind', () => {
    const received = {
      method: 'GET',
      path: '/a%20b',
      search: '',
      headers: [
        ['Host', 'hello:8080'],
        ['Cookie', 'a=1'],
      ] as [string, string][],
      body: new Uint8Array(),
    }
    expect(buildFunctionUrlEvent('hello', received, { id: 'x', wall: 0, trace: 't' })).toMatchObject({
      version: '2.0',
      routeKey: '$default',
      rawPath: '/a%20b',
      cookies: ['a=1'],
      headers: { cookie: 'a=1' },
      requestContext: { accountId: 'anonymous', stage: '$default', http: { path: '/a b' } },
    })
    expect(parseFunctionReply('"hi"', 'url', '2.0')).toMatchObject({ status: 200, body: '"hi"' })
    expect(parseFunctionReply('{"statusCode": 200}', 'url', '2.0')).toMatchObject({
      headers: [['Content-Type', 'application/json']],
    })
  })
})
