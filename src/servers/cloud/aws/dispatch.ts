import { getHeader } from '../../../protocols/http/header.ts'
import { respondLater, type ServedRequest, type ServedResponse } from '../../http/serve.ts'
import { losesResponse } from './faults.ts'
import { uuid } from './ids.ts'
import { listIgnoredArguments } from './ignored-arguments.ts'
import { unsupportedActionError, readRequest } from './protocol/request.ts'
import type { Request } from './protocol/types.ts'
import { responseTo } from './protocol/response.ts'
import { AwsError, toAwsError, LATER, type OperationContext, type Input, type Output } from './service.ts'
import { SERVICES } from './services.ts'

type Inside = Pick<OperationContext, 'io' | 'state'>

/** Answers a request in the protocol in which it was written. */
export const answer =
  (at: Inside, fd: number) =>
  (request: ServedRequest): ServedResponse | typeof LATER | null => {
    if (
      request.method === 'GET' &&
      /^\/(_localstack\/health|moto-api\/?|)$/.test(request.path) &&
      request.search === '' &&
      // S3 lists its buckets with a signed GET /.
      getHeader(request, 'authorization') === undefined
    )
      return health()
    const known: { call?: Request } = {}
    try {
      const { call, input } = readRequest(request, at.state.port)
      known.call = call
      const trace = getHeader(request, 'x-amzn-trace-id')
      const output = callOperation(
        { ...at, fd, from: at.io.peer(fd), region: call.region, host: call.host, trace },
        call,
        input,
      )
      if (output === LATER) {
        at.state.open.set(fd, call)
        return LATER
      }
      return losesResponse({ io: at.io, fd }, call.action, input) ? null : written(at, call, output)
    } catch (error) {
      const call = known.call ?? { service: 'sqs', action: '', protocol: 'json', region: '', host: '' }
      const told = toAwsError(error)
      tellError(at, fd, call, told)
      return written(at, call, told)
    }
  }

/** Calls an operation. Throws AwsError. */
export function callOperation(
  at: OperationContext,
  { service, action }: Pick<Request, 'service' | 'action'>,
  input: Input,
): Output | typeof LATER {
  const { operations } = SERVICES[service]
  if (!Object.hasOwn(operations, action)) throw unsupportedActionError(service, action, Object.keys(operations))
  tellIgnored(at, action, listIgnoredArguments(service, input))
  return operations[action]!(at, input)
}

/** Reports each argument without an effect once. */
function tellIgnored({ io, state }: Inside, action: string, names: readonly string[]): void {
  for (const name of names) {
    const message = `${action}: the argument ${name} has no effect in a lab. Test what depends on it against AWS.`
    if (state.reported?.includes(message)) continue
    state.reported = [...(state.reported ?? []), message]
    io.problem('aws', message)
  }
}

/** Answers a request whose operation returned LATER. Nobody waits for a call that the lab's files make. */
export function answerLater(at: Inside, fd: number | null, result: Output | AwsError): void {
  if (fd === null) {
    if (result instanceof AwsError) at.io.problem('aws', `a call at the start failed: ${result.message}`)
    return
  }
  const call = at.state.open.get(fd)
  if (!call) return
  at.state.open.delete(fd)
  if (result instanceof AwsError) tellError(at, fd, call, result)
  respondLater(at.io, at.state.requests, fd, written(at, call, result), answer(at, fd))
}

const written = (at: Inside, call: Request, result: Output | AwsError): ServedResponse =>
  responseTo(call, result, SERVICES[call.service].namespace, uuid(at.io))

function tellError(
  { io }: Inside,
  fd: number,
  { service, action }: Request,
  { code, message, status }: AwsError,
): void {
  if (status === 501) io.problem('aws', message)
  else if (code === 'InternalFailure') io.problem('aws', `${service}:${action}: ${message}`)
  else if (service === 'sqs' || service === 'sns')
    io.emit({ kind: 'bus.error', system: 'aws', to: io.peer(fd), code, detail: `${action}: ${message}` }, fd)
}

/** For health checks, which ask for one of these pages. */
const health = (): ServedResponse => ({
  status: 200,
  type: 'application/json',
  body: JSON.stringify({ services: Object.fromEntries(Object.keys(SERVICES).map((name) => [name, 'running'])) }),
})
