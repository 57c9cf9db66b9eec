import { formatArn, uuid } from '../ids.ts'
import { AwsError, type OperationContext, type Input, type Output } from '../service.ts'
import { getNumericAttribute, requireQueue } from '../sqs/queue.ts'
import {
  updateReaderSettings,
  parseFilterCriteria,
  describeReaderSettings,
  sourceStream,
  startStreamReader,
} from '../streams/mapping.ts'
import { requireFunctionName } from './invoke.ts'
import type { Mapping } from './types.ts'

const invalid = (message: string): AwsError => new AwsError('InvalidParameterValueException', message)

interface Settings {
  FunctionName?: string
  EventSourceArn?: string
  Enabled?: boolean
  BatchSize?: number
  MaximumBatchingWindowInSeconds?: number
  ScalingConfig?: { MaximumConcurrency?: number }
  FunctionResponseTypes?: string[]
  FilterCriteria?: { Filters?: { Pattern?: string }[] }
}

export function createMapping(at: OperationContext, input: Input): Output {
  const { FunctionName: given, EventSourceArn: arn = '' } = input as Settings
  const { io, state } = at
  const name = requireFunctionName(at, given)
  const kind = arn.split(':')[2] || 'source'
  if (kind !== 'sqs' && kind !== 'dynamodb')
    throw new AwsError(
      'NotImplemented',
      `The AWS of this lab reads no ${kind} for functions. It reads queues of SQS and streams of DynamoDB.`,
      { status: 501 },
    )
  const source = kind === 'dynamodb' ? sourceStream(at, arn).arn : arn
  const taken = [...state.mappings.values()].find((one) => one.function === name && one.source === source)
  if (taken)
    throw new AwsError(
      'ResourceConflictException',
      `An event source mapping with event source arn (" ${source} ") and function name (" ${name} ") already exists. Please update or delete the existing mapping with UUID ${taken.id}`,
      { status: 409 },
    )
  if (kind === 'sqs') checkQueue(at, name, source)
  const mapping: Mapping = {
    id: uuid(io),
    function: name,
    source,
    isEnabled: true,
    isDeleted: false,
    batchSize: 10,
    windowS: 0,
    maximumConcurrency: null,
    reportsFailures: false,
    filters: [],
    modified: io.wall,
    running: 0,
    busySince: null,
    window: null,
    ...(kind === 'dynamodb' ? { stream: startStreamReader(at, source, input) } : {}),
  }
  change(at, mapping, input as Settings)
  state.mappings.set(mapping.id, mapping)
  return describeMapping(at, mapping, 'Creating')
}

/** Source: https://docs.aws.amazon.com/lambda/latest/dg/services-sqs-configure.html */
function checkQueue(at: OperationContext, name: string, source: string): void {
  const timeout = at.state.functions[name]!.timeoutMs / 1000
  const visibility = getNumericAttribute(requireQueue(at, source), 'VisibilityTimeout')
  if (visibility < timeout)
    throw invalid(`Queue visibility timeout: ${visibility} seconds is less than Function timeout: ${timeout} seconds`)
}

export function updateMapping(at: OperationContext, input: Input): Output {
  const mapping = requireMapping(at, input)
  if (mapping.isDeleted)
    throw new AwsError('ResourceInUseException', 'Cannot update the event source mapping because it is in use.')
  if (input['FunctionName'] !== undefined) mapping.function = requireFunctionName(at, input['FunctionName'])
  change(at, mapping, input as Settings)
  return describeMapping(at, mapping, 'Updating')
}

/** Source of the limits: https://docs.aws.amazon.com/lambda/latest/api/API_CreateEventSourceMapping.html */
function change(at: OperationContext, mapping: Mapping, settings: Settings): void {
  const { Enabled, BatchSize, MaximumBatchingWindowInSeconds: window, ScalingConfig, FunctionResponseTypes } = settings
  if (mapping.stream) {
    updateReaderSettings(at, mapping.source, mapping.stream, settings)
    // It may have been disabled before it had read all that it has seen.
    mapping.stream.seen = -1
    Object.assign(mapping, { isEnabled: Enabled ?? mapping.isEnabled, modified: at.io.wall })
    return
  }
  const isFifo = mapping.source.endsWith('.fifo')
  const [size, windowS, concurrency] = [
    BatchSize ?? mapping.batchSize,
    window ?? mapping.windowS,
    ScalingConfig?.MaximumConcurrency,
  ]
  if (size < 1 || size > (isFifo ? 10 : 10_000))
    throw invalid(`Batch size ${size} is invalid. Batch size must be between 1 and ${isFifo ? 10 : 10_000}.`)
  if (windowS < 0 || windowS > 300) throw invalid('Maximum batch window in seconds must be between 0 and 300')
  if (isFifo && windowS > 0) throw invalid('Batching window is not supported for FIFO queues.')
  if (size > 10 && windowS < 1)
    throw invalid('Maximum batch window in seconds must be greater than 0 if maximum batch size is greater than 10')
  if (concurrency !== undefined && (concurrency < 2 || concurrency > 1000))
    throw invalid('Maximum concurrency must be between 2 and 1000')
  if (settings.FilterCriteria) mapping.filters = parseFilterCriteria(settings)
  Object.assign(mapping, {
    batchSize: size,
    windowS,
    isEnabled: Enabled ?? mapping.isEnabled,
    maximumConcurrency: ScalingConfig ? (concurrency ?? null) : mapping.maximumConcurrency,
    reportsFailures: FunctionResponseTypes
      ? FunctionResponseTypes.includes('ReportBatchItemFailures')
      : mapping.reportsFailures,
    modified: at.io.wall,
  })
}

export function requireMapping({ state }: Pick<OperationContext, 'state'>, { UUID: id }: Input): Mapping {
  const mapping = state.mappings.get(String(id))
  if (!mapping)
    throw new AwsError('ResourceNotFoundException', 'The resource you requested does not exist.', { status: 404 })
  return mapping
}

export const describeMapping = (
  { state, region }: Pick<OperationContext, 'state' | 'region'>,
  mapping: Mapping,
  phase?: string,
): Output => ({
  UUID: mapping.id,
  BatchSize: mapping.batchSize,
  MaximumBatchingWindowInSeconds: mapping.windowS,
  EventSourceArn: mapping.source,
  FunctionArn: formatArn('lambda', region, state.account, `function:${mapping.function}`),
  LastModified: Math.floor(mapping.modified / 1000),
  State: phase ?? (mapping.isDeleted ? 'Deleting' : mapping.isEnabled ? 'Enabled' : 'Disabled'),
  StateTransitionReason: 'USER_INITIATED',
  FunctionResponseTypes: mapping.reportsFailures ? ['ReportBatchItemFailures'] : [],
  ...(mapping.maximumConcurrency === null ? {} : { ScalingConfig: { MaximumConcurrency: mapping.maximumConcurrency } }),
  ...(mapping.filters.length > 0
    ? { FilterCriteria: { Filters: mapping.filters.map((Pattern) => ({ Pattern })) } }
    : {}),
  ...(mapping.stream ? describeReaderSettings(mapping.stream) : {}),
})
