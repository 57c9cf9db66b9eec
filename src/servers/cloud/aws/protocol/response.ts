import type { ServedResponse } from '../../../http/serve.ts'
import { AwsError, type Output } from '../service.ts'
import { toAwsJson } from './json.ts'
import { errorXml, writeXml } from './query.ts'
import type { Request } from './types.ts'
import { restResponse } from './rest.ts'

/** Writes an operation's output, or its error, in the protocol of the request. */
export function responseTo(
  { service, action, protocol }: Pick<Request, 'service' | 'action' | 'protocol'>,
  result: Output | AwsError,
  namespace: string,
  requestId: string,
): ServedResponse {
  const headers = { 'x-amzn-RequestId': requestId }
  if (protocol === 'query') {
    const isError = result instanceof AwsError
    return {
      status: isError ? result.status : 200,
      type: 'text/xml',
      body: isError ? errorXml(result, requestId) : writeXml(action, result, requestId),
      headers,
    }
  }
  if (result instanceof AwsError) {
    const { code, type, status, message, more } = result
    const body =
      protocol === 'rest'
        ? { Type: status < 500 ? 'User' : 'Service', message, ...more }
        : { __type: `${namespace}#${type}`, message, ...more }
    // The codes of SQS are older than its JSON. Source:
    // https://smithy.io/2.0/aws/protocols/aws-query-protocol.html#awsquerycompatible-trait
    const older: Record<string, string> =
      service === 'sqs' ? { 'x-amzn-query-error': `${code};${status < 500 ? 'Sender' : 'Receiver'}` } : {}
    return {
      status,
      type: typeOf(protocol),
      body: toAwsJson(body),
      headers: { ...headers, 'x-amzn-ErrorType': type, ...older },
    }
  }
  if (protocol === 'rest') return restResponse(action, result, headers)
  return { status: 200, type: typeOf(protocol), body: toAwsJson(result), headers }
}

const typeOf = (protocol: Request['protocol']): string =>
  protocol === 'json' ? 'application/x-amz-json-1.0' : 'application/json'
