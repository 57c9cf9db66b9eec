import { requireStream } from '../dynamodb/calls/streams.ts'
import { DynamoError } from '../dynamodb/error.ts'
import type { Stream } from '../dynamodb/data/stream.ts'
import { AwsError, type OperationContext, type Output } from '../service.ts'
import { validateFilterPolicy } from '../sns/filter.ts'
import { startLanes, type StreamReaderState, type StreamRules } from './reader.ts'

export interface StreamSettings {
  BatchSize?: number
  MaximumBatchingWindowInSeconds?: number
  StartingPosition?: string
  ParallelizationFactor?: number
  BisectBatchOnFunctionError?: boolean
  MaximumRecordAgeInSeconds?: number
  MaximumRetryAttempts?: number
  FunctionResponseTypes?: string[]
  DestinationConfig?: { OnFailure?: { Destination?: string } }
  FilterCriteria?: { Filters?: { Pattern?: string }[] }
  TumblingWindowInSeconds?: number
}

const invalid = (message: string): AwsError => new AwsError('InvalidParameterValueException', message)

/** The stream that a mapping reads. It is gone a day after its table. */
export function sourceStream({ state }: Pick<OperationContext, 'state'>, arn: string): Stream {
  try {
    return requireStream(state.tables, arn)
  } catch (error) {
    throw error instanceof DynamoError ? invalid(`Stream not found: ${arn}`) : error
  }
}

export function startStreamReader(at: OperationContext, source: string, settings: StreamSettings): StreamReaderState {
  const stream = sourceStream(at, source)
  const { StartingPosition: position } = settings
  if (position !== 'TRIM_HORIZON' && position !== 'LATEST') {
    throw invalid(
      `1 validation error detected: Value '${position ?? 'null'}' at 'startingPosition' failed to satisfy constraint: Member must satisfy enum value set: [LATEST, TRIM_HORIZON]`,
    )
  }
  const rules = rulesOf(settings, {
    batchSize: 100,
    windowMs: 0,
    maxAgeMs: Infinity,
    maxRetries: Infinity,
    bisects: false,
    reportsFailures: false,
    lanes: 1,
  })
  return {
    rules,
    position,
    lanes: startLanes(stream, rules, position === 'LATEST'),
    onFailure: destinationOf(settings),
    filters: parseFilterCriteria(settings),
    timer: null,
    seen: -1,
  }
}

export function updateReaderSettings(
  at: OperationContext,
  source: string,
  reading: StreamReaderState,
  settings: StreamSettings,
): void {
  const rules = rulesOf(settings, reading.rules)
  // Other lanes begin where the last one of the old ones was.
  if (rules.lanes !== reading.rules.lanes) {
    const next = Math.min(...reading.lanes.map((lane) => lane.batches[0]?.records[0] ?? lane.next))
    reading.lanes = startLanes(sourceStream(at, source), rules, true).map((lane) => ({ ...lane, next }))
  }
  reading.rules = rules
  if (settings.FilterCriteria) reading.filters = parseFilterCriteria(settings)
  if (settings.DestinationConfig) reading.onFailure = destinationOf(settings)
}

/**
 * Source:
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-properties-lambda-eventinvokeconfig-destinationconfig.html
 */
function destinationOf({ DestinationConfig: config }: StreamSettings): string | null {
  const arn = config?.OnFailure?.Destination ?? null
  if (arn?.endsWith('.fifo')) throw invalid(`${arn} cannot be a destination, because it is a FIFO queue or topic.`)
  return arn
}

export function parseFilterCriteria({ FilterCriteria: criteria }: StreamSettings): string[] {
  return (criteria?.Filters ?? []).map(({ Pattern: pattern = '{}' }) => {
    try {
      if (validateFilterPolicy(JSON.parse(pattern), 'MessageBody') === null) return pattern
    } catch {
      // The error below says so.
    }
    throw invalid(`Invalid filter pattern definition. (${pattern})`)
  })
}

/** Source of the limits: https://docs.aws.amazon.com/lambda/latest/dg/services-ddb-params.html */
function rulesOf(settings: StreamSettings, old: StreamRules): StreamRules {
  if (settings.TumblingWindowInSeconds)
    throw new AwsError('NotImplemented', 'The AWS of this lab has no tumbling windows.', { status: 501 })
  const within = (name: keyof StreamSettings, least: number, most: number, before: number, unit = 1): number => {
    const value = settings[name] as number | undefined
    if (value === undefined) return before
    if (value < least || value > most)
      throw invalid(`${name} ${value} is invalid. It must be between ${least} and ${most}.`)
    return value * unit
  }
  return {
    batchSize: within('BatchSize', 1, 10_000, old.batchSize),
    windowMs: within('MaximumBatchingWindowInSeconds', 0, 300, old.windowMs, 1000),
    lanes: within('ParallelizationFactor', 1, 10, old.lanes),
    bisects: settings.BisectBatchOnFunctionError ?? old.bisects,
    maxAgeMs:
      endless(settings.MaximumRecordAgeInSeconds) ??
      within('MaximumRecordAgeInSeconds', 60, 604_800, old.maxAgeMs, 1000),
    maxRetries: endless(settings.MaximumRetryAttempts) ?? within('MaximumRetryAttempts', 0, 10_000, old.maxRetries),
    reportsFailures: settings.FunctionResponseTypes?.includes('ReportBatchItemFailures') ?? old.reportsFailures,
  }
}

/** Templates have numbers as texts, too. */
const endless = (value: number | undefined): number | undefined => (Number(value) === -1 ? Infinity : undefined)
const shownEnd = (value: number): number => (value === Infinity ? -1 : value)

/** The settings as the API shows them. */
export const describeReaderSettings = ({ rules, position, onFailure, filters }: StreamReaderState): Output => ({
  StartingPosition: position,
  BatchSize: rules.batchSize,
  MaximumBatchingWindowInSeconds: rules.windowMs / 1000,
  ParallelizationFactor: rules.lanes,
  BisectBatchOnFunctionError: rules.bisects,
  MaximumRecordAgeInSeconds: shownEnd(rules.maxAgeMs / 1000),
  MaximumRetryAttempts: shownEnd(rules.maxRetries),
  TumblingWindowInSeconds: 0,
  DestinationConfig: { OnFailure: onFailure === null ? {} : { Destination: onFailure } },
  FunctionResponseTypes: rules.reportsFailures ? ['ReportBatchItemFailures'] : [],
  ...(filters.length > 0 ? { FilterCriteria: { Filters: filters.map((Pattern) => ({ Pattern })) } } : {}),
})
