import type { ServedRequest, ServedResponse } from '../../http/serve.ts'
import { decodeUtf8 } from '../../payload.ts'
import { apiErrorResponse } from './requests.ts'
import type { State } from './state.ts'

/** The path of PutFunctionConcurrency and DeleteFunctionConcurrency, which the lab's AWS hands on to the function. */
const PATH = /^\/2017-10-31\/functions\/[^/]+\/concurrency$/

/** Changes the reserved concurrency. Returns null for all other requests. Requests that are under way go on. */
export function changeConcurrency(state: State, { method, path, body }: ServedRequest): ServedResponse | null {
  if (!PATH.test(path)) return null
  const reserved = method === 'PUT' ? reservedIn(decodeUtf8(body)) : undefined
  if (reserved === null)
    return apiErrorResponse(
      400,
      'InvalidParameterValueException',
      'ReservedConcurrentExecutions has to be a whole number from 0',
    )
  if (reserved === undefined) delete state.limits.reserved
  else state.limits.reserved = reserved
  return { status: 200, type: 'application/json', body: decodeUtf8(body) }
}

function reservedIn(text: string): number | null {
  try {
    const { ReservedConcurrentExecutions: reserved } = JSON.parse(text) as { ReservedConcurrentExecutions?: unknown }
    return Number.isInteger(reserved) && (reserved as number) >= 0 ? (reserved as number) : null
  } catch {
    return null
  }
}
