import { toAwsJson } from '../protocol/json.ts'
import { call, type Outcome } from '../../../http/call.ts'
import { encodeUtf8 } from '../../../payload.ts'
import { AwsError, LATER, type DeferredAnswer, type OperationContext, type Input } from '../service.ts'
import { requireFunctionName } from './invoke.ts'

/**
 * Reserves concurrency for a function while the lab runs; null removes the reservation. The function's platform has to
 * know as well.
 */
function change(at: OperationContext, name: string, reserved: number | null): typeof LATER {
  const { reserved: _, ...settings } = at.state.functions[name]!
  at.state.functions = { ...at.state.functions, [name]: { ...settings, ...(reserved === null ? {} : { reserved }) } }
  const body = encodeUtf8(toAwsJson({ ReservedConcurrentExecutions: reserved }))
  const url = `http://${name}:8080/2017-10-31/functions/${name}/concurrency`
  call(
    at.io,
    at.state.calls,
    {
      method: reserved === null ? 'DELETE' : 'PUT',
      url,
      headers: { 'Content-Type': 'application/json' },
      body,
      timeout: 10_000,
    },
    { kind: 'concurrency', fd: at.fd, reserved },
  )
  return LATER
}

/** Source: https://docs.aws.amazon.com/lambda/latest/api/API_PutFunctionConcurrency.html */
export function putConcurrency(
  at: OperationContext,
  { FunctionName: given, ReservedConcurrentExecutions: reserved }: Input,
): typeof LATER {
  const name = requireFunctionName(at, given)
  if (typeof reserved !== 'number' || !Number.isInteger(reserved) || reserved < 0)
    throw new AwsError('InvalidParameterValueException', 'ReservedConcurrentExecutions must be 0 or more')
  const others = Object.entries(at.state.functions).reduce(
    (sum, [one, settings]) => sum + (one === name ? 0 : (settings.reserved ?? 0)),
    0,
  )
  if (reserved + others > 900) {
    throw new AwsError(
      'InvalidParameterValueException',
      "Specified ReservedConcurrentExecutions for function decreases account's UnreservedConcurrentExecution below its minimum value of [100].",
    )
  }
  return change(at, name, reserved)
}

export const deleteConcurrency = (at: OperationContext, { FunctionName: given }: Input): typeof LATER =>
  change(at, requireFunctionName(at, given), null)

export const concurrencyChanged = (fd: number | null, reserved: number | null, outcome: Outcome): DeferredAnswer =>
  'status' in outcome && outcome.status < 300
    ? { fd, result: reserved === null ? {} : { ReservedConcurrentExecutions: reserved } }
    : { fd, result: new AwsError('ServiceException', 'The function is not running.', { status: 500 }) }
