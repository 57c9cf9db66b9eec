import { percentDecode } from '../../../../lib/percent-decode.ts'
import type { ServedRequest, ServedResponse } from '../../../http/serve.ts'
import { decodeUtf8 } from '../../../payload.ts'
import type { Input, Output } from '../service.ts'
import { toAwsJson, readJson } from './json.ts'

/**
 * Lambda's API: each operation has a method and a path. Source: `http` in botocore's description of the service,
 * lambda/2015-03-31/service-2.json
 */
const ROUTES: readonly [action: string, method: string, path: string, status: number][] = [
  ['Invoke', 'POST', '/2015-03-31/functions/{FunctionName}/invocations', 200],
  ['InvokeAsync', 'POST', '/2014-11-13/functions/{FunctionName}/invoke-async', 202],
  ['ListFunctions', 'GET', '/2015-03-31/functions', 200],
  ['CreateFunction', 'POST', '/2015-03-31/functions', 201],
  ['GetFunction', 'GET', '/2015-03-31/functions/{FunctionName}', 200],
  ['DeleteFunction', 'DELETE', '/2015-03-31/functions/{FunctionName}', 204],
  ['GetFunctionConfiguration', 'GET', '/2015-03-31/functions/{FunctionName}/configuration', 200],
  ['UpdateFunctionConfiguration', 'PUT', '/2015-03-31/functions/{FunctionName}/configuration', 200],
  ['PutFunctionConcurrency', 'PUT', '/2017-10-31/functions/{FunctionName}/concurrency', 200],
  ['GetFunctionConcurrency', 'GET', '/2019-09-30/functions/{FunctionName}/concurrency', 200],
  ['DeleteFunctionConcurrency', 'DELETE', '/2017-10-31/functions/{FunctionName}/concurrency', 204],
  ['CreateEventSourceMapping', 'POST', '/2015-03-31/event-source-mappings', 202],
  ['ListEventSourceMappings', 'GET', '/2015-03-31/event-source-mappings', 200],
  ['GetEventSourceMapping', 'GET', '/2015-03-31/event-source-mappings/{UUID}', 200],
  ['UpdateEventSourceMapping', 'PUT', '/2015-03-31/event-source-mappings/{UUID}', 202],
  ['DeleteEventSourceMapping', 'DELETE', '/2015-03-31/event-source-mappings/{UUID}', 202],
]

/** Headers that belong to the input. */
const HEADERS = {
  'x-amz-invocation-type': 'InvocationType',
  'x-amz-log-type': 'LogType',
  'x-amz-client-context': 'ClientContext',
  'x-amz-durable-execution-name': 'DurableExecutionName',
  'x-amz-tenant-id': 'TenantId',
} as const

export function matchRestRoute(request: ServedRequest): { action: string; input: Input } | null {
  const names = request.path.replace(/\/$/, '').split('/')
  if (!/^20\d\d-\d\d-\d\d$/.test(names[1] ?? '')) return null
  for (const [action, method, path] of ROUTES) {
    const found = method === request.method ? namesIn(path.split('/'), names) : null
    if (found)
      return { action, input: { ...Object.fromEntries(request.query), ...contentOf(action, request), ...found } }
  }
  return { action: `${request.method} ${request.path}`, input: {} }
}

function namesIn(path: readonly string[], names: readonly string[]): Record<string, string> | null {
  const found: Record<string, string> = {}
  if (path.length !== names.length) return null
  for (const [i, part] of path.entries()) {
    if (part.startsWith('{')) found[part.slice(1, -1)] = percentDecode(names[i]!)
    else if (part !== names[i]) return null
  }
  return found
}

function contentOf(action: string, { headers, body }: ServedRequest): Input {
  if (!action.startsWith('Invoke')) return readJson(decodeUtf8(body))
  const given = headers.flatMap(([name, value]) => {
    const key = HEADERS[name.toLowerCase() as keyof typeof HEADERS]
    return key ? [[key, value] as const] : []
  })
  return { Payload: body, ...Object.fromEntries(given) }
}

/** The output of Invoke is in the status, the headers and the body. */
export function restResponse(action: string, output: Output, headers: Record<string, string>): ServedResponse {
  if (action === 'Invoke') {
    const {
      StatusCode: status,
      FunctionError: error,
      Payload: payload,
      LogResult: log,
    } = output as { StatusCode: number; FunctionError?: string; Payload?: string; LogResult?: string }
    const more = {
      'X-Amz-Executed-Version': '$LATEST',
      ...(error === undefined ? {} : { 'X-Amz-Function-Error': error }),
      ...(log === undefined ? {} : { 'X-Amz-Log-Result': log }),
    }
    return { status, type: 'application/json', body: payload ?? '', headers: { ...headers, ...more } }
  }
  const status = ROUTES.find(([name]) => name === action)?.[3] ?? 200
  return { status, type: 'application/json', body: status === 204 ? '' : toAwsJson(output), headers }
}
