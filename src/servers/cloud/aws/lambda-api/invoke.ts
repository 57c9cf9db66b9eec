import { toBase64 } from '../../../../lib/base64.ts'
import { getHeader } from '../../../../protocols/http/header.ts'
import { call, type Outcome } from '../../../http/call.ts'
import { encodeUtf8 } from '../../../payload.ts'
import { formatArn } from '../ids.ts'
import { isStopped, lineageHeaders, readLineage } from '../recursion-detection.ts'
import { AwsError, LATER, type DeferredAnswer, type OperationContext, type Input, type Output } from '../service.ts'

/** A function of the lab takes requests at its own address. */
export const invocationUrl = (name: string): string => `http://${name}:8080/2015-03-31/functions/${name}/invocations`
/** Longer than any function may run. */
export const TIMEOUT = 960_000
/** Source: https://docs.aws.amazon.com/lambda/latest/dg/gettingstarted-limits.html */
const MAX_BODY_BYTES = 6 * 1024 * 1024

/** The function's name in what callers may give: a name, an ARN or a part of one, with or without a version. */
export const functionName = (given: string): string =>
  /^(?:arn:[\w-]+:lambda:[\w-]+:)?(?:\d+:)?(?:function:)?([\w-]+)(?::[\w$-]+)?$/.exec(given)?.[1] ?? given

/** The same for a function of the lab. */
export function requireFunctionName(
  { state, region }: Pick<OperationContext, 'state' | 'region'>,
  given: unknown,
): string {
  const name = functionName(String(given))
  if (Object.hasOwn(state.functions, name)) return name
  throw new AwsError(
    'ResourceNotFoundException',
    `Function not found: ${formatArn('lambda', region, state.account, `function:${name}`)}`,
    { status: 404 },
  )
}

export function invoke(
  at: OperationContext,
  {
    FunctionName: given,
    InvocationType: type = 'RequestResponse',
    ClientContext: context,
    LogType: log,
    Payload: payload,
  }: Input,
): Output | typeof LATER {
  const [name, lineage] = [requireFunctionName(at, given), readLineage(at)]
  if (isStopped(at, name, lineage)) {
    if (type === 'Event') return { StatusCode: 202 }
    throw new AwsError(
      'RecursiveInvocationException',
      'Lambda has detected your function being invoked in a recursive loop.',
    )
  }
  const url = invocationUrl(name)
  const headers = {
    'Content-Type': 'application/json',
    'X-Amz-Invocation-Type': String(type),
    ...(context === undefined ? {} : { 'X-Amz-Client-Context': String(context) }),
    ...(log === 'Tail' ? { 'X-Amz-Log-Type': log } : {}),
    ...lineageHeaders(at, name, [lineage]),
  }
  const body = payload instanceof Uint8Array ? payload : encodeUtf8(String(payload ?? ''))
  call(
    at.io,
    at.state.calls,
    { method: 'POST', url, headers, body, timeout: TIMEOUT, mostBody: MAX_BODY_BYTES },
    { kind: 'invoke', fd: at.fd },
  )
  return LATER
}

/** Hands on what the function's platform says. */
export function toInvokeAnswer(fd: number | null, outcome: Outcome): DeferredAnswer {
  if ('error' in outcome)
    return {
      fd,
      result: new AwsError('ServiceException', `The function is not running: ${outcome.error}`, { status: 500 }),
    }
  const { status, headers, body } = outcome
  if (status >= 300) return { fd, result: refusal(status, getHeader(outcome, 'x-amzn-errortype'), body) }
  const error = getHeader({ headers }, 'x-amz-function-error')
  const log = getHeader({ headers }, 'x-amz-log-result')
  return {
    fd,
    result: {
      StatusCode: status,
      Payload: body,
      ...(error === undefined ? {} : { FunctionError: error }),
      ...(log === undefined ? {} : { LogResult: log }),
    } satisfies Output,
  }
}

function refusal(status: number, code: string | undefined, body: string): AwsError {
  try {
    const { message = '', Type: _, ...more } = JSON.parse(body) as { message?: string; Type?: string }
    return new AwsError(code ?? (status === 429 ? 'TooManyRequestsException' : 'ServiceException'), message, {
      status,
      more,
    })
  } catch {
    return new AwsError('ServiceException', `${status} ${toBase64(encodeUtf8(body.slice(0, 100)))}`, { status: 502 })
  }
}
