import { extractResourceName } from '../ids.ts'
import { AwsError, type OperationContext } from '../service.ts'
import { queueNotFoundError, getNumericAttribute } from './queue.ts'
import type { Queue } from './types.ts'

/**
 * Settings that are numbers, with their defaults and limits. Source:
 * https://docs.aws.amazon.com/AWSSimpleQueueService/latest/APIReference/API_SetQueueAttributes.html
 */
const NUMBERS: Readonly<Record<string, readonly [byDefault: number, least: number, most: number]>> = {
  DelaySeconds: [0, 0, 900],
  MaximumMessageSize: [1_048_576, 1024, 1_048_576],
  MessageRetentionPeriod: [345_600, 60, 1_209_600],
  ReceiveMessageWaitTimeSeconds: [0, 0, 20],
  VisibilityTimeout: [30, 0, 43_200],
}
const FIFO_ONLY: Readonly<Record<string, string>> = {
  ContentBasedDeduplication: 'false',
  DeduplicationScope: 'queue',
  FifoThroughputLimit: 'perQueue',
}
const TEXTS = [
  'Policy',
  'RedrivePolicy',
  'RedriveAllowPolicy',
  'SqsManagedSseEnabled',
  'KmsMasterKeyId',
  'KmsDataKeyReusePeriodSeconds',
]
const SETTABLE = new Set([...Object.keys(NUMBERS), ...Object.keys(FIFO_ONLY), ...TEXTS])
const COUNTS = [
  'ApproximateNumberOfMessages',
  'ApproximateNumberOfMessagesNotVisible',
  'ApproximateNumberOfMessagesDelayed',
]
const READABLE = new Set([
  'All',
  'QueueArn',
  'FifoQueue',
  'CreatedTimestamp',
  'LastModifiedTimestamp',
  ...COUNTS,
  ...SETTABLE,
])

export const defaults = (isFifo: boolean): Record<string, string> => ({
  ...Object.fromEntries(Object.entries(NUMBERS).map(([name, [value]]) => [name, String(value)])),
  SqsManagedSseEnabled: 'true',
  ...(isFifo ? { FifoQueue: 'true', ...FIFO_ONLY } : {}),
})

const invalid = (message: string): AwsError => new AwsError('InvalidParameterValue', message)

/** Checks new settings, and returns them as the queue keeps them. */
export function validateQueueAttributes(
  at: OperationContext,
  given: Readonly<Record<string, string>>,
  isFifo: boolean,
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(given).map(([name, value]) => {
      if (!SETTABLE.has(name) || (!isFifo && Object.hasOwn(FIFO_ONLY, name)))
        throw new AwsError('InvalidAttributeName', `Unknown Attribute ${name}.`)
      const limits = NUMBERS[name]
      if (limits && !(/^\d+$/.test(value) && Number(value) >= limits[1] && Number(value) <= limits[2]))
        throw new AwsError('InvalidAttributeValue', `Invalid value for the parameter ${name}.`)
      return [name, name === 'RedrivePolicy' && value !== '' ? redrivePolicy(at, value, isFifo) : value]
    }),
  )
}

function redrivePolicy({ state }: OperationContext, text: string, isFifo: boolean): string {
  let policy: { deadLetterTargetArn?: unknown; maxReceiveCount?: unknown } | null
  try {
    policy = JSON.parse(text) as typeof policy
  } catch {
    throw invalid('Redrive policy is not a dict or valid json')
  }
  if (typeof policy !== 'object' || policy === null) throw invalid('Redrive policy is not a dict or valid json')
  const { deadLetterTargetArn: arn, maxReceiveCount } = policy
  if (arn === undefined) throw invalid('Redrive policy does not contain deadLetterTargetArn')
  if (maxReceiveCount === undefined) throw invalid('Redrive policy does not contain maxReceiveCount')
  const most = Number(maxReceiveCount)
  if (!Number.isInteger(most) || most < 1 || most > 1000)
    throw invalid(
      `Value ${text} for parameter RedrivePolicy is invalid. Reason: Invalid value for maxReceiveCount: ${String(maxReceiveCount)}, valid values are from 1 to 1000 both inclusive.`,
    )
  const target = state.queues.get(extractResourceName(String(arn)))
  if (!target) throw Object.assign(queueNotFoundError(), { message: `Could not find DLQ for ${String(arn)}` })
  if (target.isFifo !== isFifo)
    throw new AwsError(
      'InvalidParameterCombination',
      isFifo
        ? 'Fifo queues cannot use non fifo dead letter queues'
        : 'Standard queues cannot use fifo dead letter queues',
    )
  return JSON.stringify({ deadLetterTargetArn: arn, maxReceiveCount: most })
}

/** Where a queue's dead letters go, and after how many deliveries. */
export function parseRedrivePolicy({
  attributes: { RedrivePolicy: text = '' },
}: Queue): { target: string; most: number } | null {
  if (text === '') return null
  const { deadLetterTargetArn: arn, maxReceiveCount: most } = JSON.parse(text) as {
    deadLetterTargetArn: string
    maxReceiveCount: number
  }
  return { target: extractResourceName(arn), most }
}

/** The attributes that a caller asked for. */
export function selectQueueAttributes(
  { io }: OperationContext,
  queue: Queue,
  names: readonly string[],
): Record<string, string> {
  const unknown = names.find((name) => !READABLE.has(name))
  if (unknown !== undefined) throw new AwsError('InvalidAttributeName', `Unknown Attribute ${unknown}.`)
  const count = (is: (message: Queue['messages'][number]) => boolean): string =>
    String(queue.messages.filter(is).length)
  const all: Record<string, string> = {
    QueueArn: queue.arn,
    CreatedTimestamp: seconds(queue.created),
    LastModifiedTimestamp: seconds(queue.modified),
    ApproximateNumberOfMessages: count((one) => one.visibleAt <= io.now),
    ApproximateNumberOfMessagesNotVisible: count((one) => one.visibleAt > io.now && one.receipt !== null),
    ApproximateNumberOfMessagesDelayed: count((one) => one.visibleAt > io.now && one.receipt === null),
    ...queue.attributes,
  }
  return Object.fromEntries(
    Object.entries(all).filter(([name, value]) => value !== '' && (names.includes('All') || names.includes(name))),
  )
}

const seconds = (ms: number): string => String(Math.floor(ms / 1000))
export const retention = (queue: Queue): number => 1000 * getNumericAttribute(queue, 'MessageRetentionPeriod')
