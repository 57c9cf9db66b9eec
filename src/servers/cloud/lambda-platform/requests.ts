import { fromBase64, isBase64, toBase64 } from '../../../lib/base64.ts'
import { percentDecode } from '../../../lib/percent-decode.ts'
import type { Head } from '../../../protocols/http/decoder.ts'
import { getHeader } from '../../../protocols/http/header.ts'
import type { ServedRequest, ServedResponse } from '../../http/serve.ts'
import { encodeUtf8, decodeUtf8 } from '../../payload.ts'
import type { Throttled } from './fleet.ts'
import type { Result } from './state.ts'

/** What a caller wants. `version`: the one that runs. */
export interface Invoke {
  type: 'RequestResponse' | 'Event' | 'DryRun'
  version: string
  body: Uint8Array
  headers: [name: string, value: string][]
  wantsLog?: true
}

const JSON_TYPE = 'application/json'
/** Source: https://docs.aws.amazon.com/lambda/latest/api/API_Invoke.html */
const MAX_PAYLOAD_BYTES = { RequestResponse: 6 * 1024 * 1024, Event: 1024 * 1024, DryRun: 6 * 1024 * 1024 }
/** One more than a function may get, to tell what is too large. */
export const MAX_BODY_BYTES = MAX_PAYLOAD_BYTES.RequestResponse + 1

/** A response of the API itself, in the form of AWS. */
export const apiErrorResponse = (
  status: number,
  code: string,
  message: string,
  more: Record<string, string> = {},
): ServedResponse => ({
  status,
  type: JSON_TYPE,
  headers: { 'X-Amzn-ErrorType': code },
  body: JSON.stringify({ ...more, Type: 'User', message }),
})

/** Reads a request of Lambda's API. `names`: those of the function; the emulator calls every function `function`. */
export function readInvoke(
  { method, path, query, headers, body, size }: ServedRequest,
  names: readonly string[],
  arn: string,
): Invoke | ServedResponse {
  const [, written] = /^\/2015-03-31\/functions\/([^/]+)\/invocations\/?$/.exec(path) ?? []
  if (written === undefined || method !== 'POST')
    return apiErrorResponse(
      404,
      'ResourceNotFoundException',
      `A function takes POST requests at /2015-03-31/functions/${names[0]}/invocations`,
    )
  const [, name = '', qualifier] =
    /^(?:(?:arn:[\w-]+:lambda:[\w-]+:)?\d+:(?:function:)?)?([^:]+)(?::([^:]+))?$/.exec(percentDecode(written)) ?? []
  if (!names.includes(name))
    return apiErrorResponse(
      404,
      'ResourceNotFoundException',
      `Function not found: ${arn.slice(0, arn.lastIndexOf(':'))}:${name}. This one is called ${names[0]}.`,
    )
  const type = getHeader({ headers }, 'x-amz-invocation-type') || 'RequestResponse'
  if (!Object.hasOwn(MAX_PAYLOAD_BYTES, type))
    return apiErrorResponse(
      400,
      'InvalidParameterValueException',
      `The invocation type ${type} is none of RequestResponse, Event and DryRun`,
    )
  const kind = type as Invoke['type']
  if (size > MAX_PAYLOAD_BYTES[kind])
    return apiErrorResponse(
      413,
      'RequestEntityTooLargeException',
      `Request must be smaller than ${MAX_PAYLOAD_BYTES[kind]} bytes for the InvokeFunction operation`,
    )
  const problem = jsonProblem(body)
  if (problem !== null)
    return apiErrorResponse(400, 'InvalidRequestContentException', `Could not parse request body into json: ${problem}`)
  const context = contextIn(headers)
  if (context === null)
    return apiErrorResponse(
      400,
      'InvalidRequestContentException',
      'Client context must be a valid Base64-encoded JSON object.',
    )
  return {
    type: kind,
    version: versionOf(query.get('Qualifier') ?? qualifier),
    body: size === 0 ? encodeUtf8('{}') : body,
    headers: forRuntime(headers, context),
    ...(kind === 'RequestResponse' && getHeader({ headers }, 'x-amz-log-type') === 'Tail' ? { wantsLog: true } : {}),
  }
}

/** A lab has one version of a function. Aliases and numbers lead to it, as the version 1. */
const versionOf = (qualifier: string | undefined): string =>
  qualifier === undefined || qualifier === '$LATEST' ? '$LATEST' : /^\d+$/.test(qualifier) ? qualifier : '1'

function jsonProblem(body: Uint8Array): string | null {
  if (body.length === 0) return null
  try {
    JSON.parse(decodeUtf8(body))
    return null
  } catch (error) {
    return (error as Error).message
  }
}

/**
 * The client context as JSON on one line, because it goes on as a header. '' if there is none; null if it is not JSON
 * in base64.
 */
function contextIn(headers: Head['headers']): string | null {
  const written = getHeader({ headers }, 'x-amz-client-context') ?? ''
  if (written === '') return ''
  try {
    return isBase64(written) ? JSON.stringify(JSON.parse(decodeUtf8(fromBase64(written)))) : null
  } catch {
    return null
  }
}

/** What the runtime API tells a function of its caller. */
function forRuntime(headers: Head['headers'], context: string): [string, string][] {
  const given: [string, string | undefined][] = [
    ['Lambda-Runtime-Trace-Id', getHeader({ headers }, 'x-amzn-trace-id')],
    ['Lambda-Runtime-Client-Context', context],
    ['Lambda-Runtime-Cognito-Identity', getHeader({ headers }, 'x-amz-cognito-identity')],
  ]
  return given.filter((one): one is [string, string] => Boolean(one[1]))
}

export const acceptedResponse = (id: string, type: 'Event' | 'DryRun'): ServedResponse => ({
  status: type === 'Event' ? 202 : 204,
  type: JSON_TYPE,
  headers: { 'X-Amzn-RequestId': id },
  body: '',
})

export function throttledResponse(id: string, { code }: Throttled): ServedResponse {
  const response = apiErrorResponse(429, 'TooManyRequestsException', 'Rate Exceeded.', { Reason: code })
  return { ...response, headers: { ...response.headers, 'X-Amzn-RequestId': id } }
}

/** A function's error has status 200 too: the request itself was fine. */
export const invokeResponse = (id: string, version: string, { body, error, log }: Result): ServedResponse => ({
  status: 200,
  type: JSON_TYPE,
  body,
  headers: {
    'X-Amzn-RequestId': id,
    'X-Amz-Executed-Version': version,
    ...(error === undefined ? {} : { 'X-Amz-Function-Error': 'Unhandled' }),
    ...(log === undefined ? {} : { 'X-Amz-Log-Result': toBase64(encodeUtf8(log)) }),
  },
})
