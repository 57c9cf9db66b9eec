import type { GatewayCors } from '../../../contract/gateway.ts'
import { getHeader } from '../../../protocols/http/header.ts'
import { preflight, withCors } from '../api-gateway/cors.ts'
import { buildFunctionUrlEvent } from '../api-gateway/event.ts'
import { generateTraceHeader } from '../api-gateway/ids.ts'
import { parseFunctionReply, REPLIES, toServedResponse } from '../api-gateway/reply.ts'
import type { ServedRequest, ServedResponse } from '../../http/serve.ts'
import { encodeUtf8, decodeUtf8 } from '../../payload.ts'
import type { ServerIo } from '../../server.ts'
import type { Invoke } from './requests.ts'
import type { Result } from './state.ts'

/**
 * Every function of a lab has a URL: the port on which Lambda's API takes requests, with any other path. Source:
 * https://docs.aws.amazon.com/lambda/latest/dg/urls-invocation.html
 */
export const isFunctionUrlRequest = ({ path }: Pick<ServedRequest, 'path'>): boolean => !path.startsWith('/2015-03-31/')

const settings = (cors: GatewayCors | undefined) => ({ kind: 'http' as const, ...(cors ? { cors } : {}) })

/** The event for the function; a response where it is not asked. */
export function readUrl(
  io: ServerIo,
  name: string,
  id: string,
  request: ServedRequest,
  cors: GatewayCors | undefined,
): Invoke | ServedResponse {
  const early = preflight(settings(cors), request.method, request.headers, [])
  if (early) return toServedResponse(early)
  const trace = generateTraceHeader(io)
  return {
    type: 'RequestResponse',
    version: '$LATEST',
    body: encodeUtf8(JSON.stringify(buildFunctionUrlEvent(name, request, { id, wall: io.wall, trace }))),
    headers: [['Lambda-Runtime-Trace-Id', trace]],
  }
}

/** The origin of a request, on which the CORS headers of its response depend. */
export const getOriginHeader = (request: ServedRequest): string => getHeader(request, 'origin') ?? ''

export function buildUrlResponse(
  { body, error }: Result,
  origin: string,
  cors: GatewayCors | undefined,
): ServedResponse {
  const reply = (error === undefined ? parseFunctionReply(decodeUtf8(body), 'url', '2.0') : null) ?? REPLIES.failed.url
  return toServedResponse(withCors(settings(cors), origin === '' ? [] : [['Origin', origin]], reply))
}
