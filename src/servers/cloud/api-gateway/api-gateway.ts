import { GATEWAY_PORT, type GatewayApi, type GatewayRoute } from '../../../contract/gateway.ts'
import type { Head } from '../../../protocols/http/decoder.ts'
import { getHeader } from '../../../protocols/http/header.ts'
import {
  call,
  callAnswered,
  callClosed,
  callConnected,
  callTimedOut,
  type Calls,
  type CallTimeout,
  type CompletedCall,
  type Outcome,
} from '../../http/call.ts'
import {
  openRequests,
  respondLater,
  serve,
  type Requests,
  type ServedRequest,
  type ServedResponse,
} from '../../http/serve.ts'
import { encodeUtf8 } from '../../payload.ts'
import { ServerExit, type ServerIo, type SimulatedServer } from '../../server.ts'
import { preflight, withCors } from './cors.ts'
import { buildRouteEvent, isBinary } from './event.ts'
import { generateRequestId, generateTraceHeader } from './ids.ts'
import { parseFunctionReply, REPLIES, REST_KEYS, toServedResponse, type Reply } from './reply.ts'
import { selectRoute, matchRoutes } from './routes.ts'

/** A request for which a function works. */
interface Waiting {
  fd: number
  route: GatewayRoute
  headers: Head['headers']
}
interface State {
  name: string
  api: GatewayApi
  requests: Requests
  calls: Calls<Waiting>
}

/**
 * The most bytes of a request, and of a function's response. Source:
 * https://docs.aws.amazon.com/lambda/latest/dg/gettingstarted-limits.html
 */
const MAX_REQUEST_BYTES = 10 * 1024 * 1024
const MAX_RESPONSE_BYTES = 6 * 1024 * 1024

/** Amazon API Gateway: an HTTP API or a REST API that hands each request to the function of its route. */
export const apiGateway: SimulatedServer<State> = {
  start(io, { name, gateway }) {
    if (!gateway) throw new ServerExit('the API has no routes')
    io.listen(GATEWAY_PORT)
    for (const { method, path, function: target } of gateway.routes) io.log(`${method} ${path} -> ${target}`)
    return { name, api: gateway, requests: new Map(), calls: new Map() }
  },
  opened: (_io, { requests }, fd) => openRequests(requests, fd, MAX_REQUEST_BYTES),
  data(io, state, fd, bytes) {
    if (!serve(io, state.requests, fd, bytes, answer(io, state, fd)))
      after(io, state, callAnswered(io, state.calls, fd, bytes))
  },
  closed(io, state, fd) {
    if (!state.requests.delete(fd)) after(io, state, callClosed(io, state.calls, fd))
  },
  connected: (io, state, fd, ok) => after(io, state, callConnected(io, state.calls, fd, ok)),
  timer: (io, state, what) => after(io, state, callTimedOut(io, state.calls, what as CallTimeout)),
  disk: () => null,
}

/** On AWS the address of a stage begins with its name, in `sam local` it does not. Both lead to the same routes. */
const withoutStage = ({ stage }: GatewayApi, path: string): string =>
  path === `/${stage}` || path.startsWith(`/${stage}/`) ? path.slice(stage.length + 1) || '/' : path

const answer =
  (io: ServerIo, state: State, fd: number) =>
  ({ method, path: whole, search, headers, body, size }: ServedRequest): ServedResponse | 'later' => {
    const { api, name } = state
    const path = withoutStage(api, whole)
    const here = matchRoutes(api, path)
    const early = preflight(
      api,
      method,
      headers,
      here.map(({ route }) => route),
    )
    const matched = selectRoute(api.kind, here, method)
    if (early) return toServedResponse(early)
    if (!matched) return toServedResponse(withCors(api, headers, REPLIES.noRoute[api.kind]))
    if (size > MAX_REQUEST_BYTES)
      return toServedResponse({
        status: 413,
        headers: [['Content-Type', 'application/json']],
        body: '{"message":"Request Entity Too Large"}',
      })
    const { route } = matched
    const event = buildRouteEvent(
      api,
      name,
      matched,
      { method, path, search, headers, body },
      { id: generateRequestId(io, api.kind), wall: io.wall, trace: generateTraceHeader(io) },
    )
    const url = `http://${route.function}:8080/2015-03-31/functions/${route.function}/invocations`
    call(
      io,
      state.calls,
      {
        method: 'POST',
        url,
        headers: { 'Content-Type': 'application/json' },
        body: encodeUtf8(JSON.stringify(event)),
        timeout: route.timeoutMs,
        mostBody: MAX_RESPONSE_BYTES,
      },
      { fd, route, headers },
    )
    return 'later'
  }

function after(io: ServerIo, state: State, ended: CompletedCall<Waiting> | null): void {
  if (!ended) return
  const {
    what: { fd, route, headers },
    outcome,
  } = ended
  respondLater(
    io,
    state.requests,
    fd,
    toServedResponse(withCors(state.api, headers, replyFor(io, state.api, route, headers, outcome))),
    answer(io, state, fd),
  )
}

function replyFor(
  io: ServerIo,
  { kind, binary }: GatewayApi,
  route: GatewayRoute,
  headers: Head['headers'],
  outcome: Outcome,
): Reply {
  const failed = (why: string, reply: Reply): Reply => {
    io.log(`${route.method} ${route.path} -> ${route.function}: ${why}`)
    return reply
  }
  if ('error' in outcome)
    return outcome.isTimeout
      ? failed(`no response within ${route.timeoutMs / 1000} s`, REPLIES.late[kind])
      : failed('the function cannot be reached', REPLIES.failed[kind])
  if (outcome.status === 429)
    return failed('throttled: the function had no free environment, and could start no other', REPLIES.throttled[kind])
  if (outcome.status !== 200 || getHeader(outcome, 'x-amz-function-error') !== undefined)
    return failed(`the function failed: ${outcome.body.slice(0, 500)}`, REPLIES.failed[kind])
  const decodes = kind === 'http' || isBinary(binary, getHeader({ headers }, 'accept') ?? '')
  return (
    parseFunctionReply(outcome.body, kind, route.format, decodes) ??
    failed(
      `malformed Lambda proxy response: ${kind === 'rest' ? `it must be a dict with no keys but ${REST_KEYS.join(', ')}` : 'it needs a statusCode'}, and a body that is a text`,
      REPLIES.failed[kind],
    )
  )
}
