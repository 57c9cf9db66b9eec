import { sha256 } from '@noble/hashes/sha2.js'
import { toHex } from '../../../../lib/bytes.ts'
import { encodeUtf8 } from '../../../payload.ts'
import { AwsError, type OperationContext, type Input, type Output } from '../service.ts'
import { isFull, put } from './messages.ts'
import { md5Hex, md5OfAttributes, getNumericAttribute, requireQueue } from './queue.ts'
import type { Attributes, Queue } from './types.ts'

const invalid = (message: string): AwsError => new AwsError('InvalidParameterValue', message)
export const missingParameterError = (name: string): AwsError =>
  new AwsError('MissingParameter', `The request must contain the parameter ${name}.`)

/**
 * Source of the names and types:
 * https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-message-metadata.html
 */
export function checkAttributes(attributes: Attributes): void {
  if (Object.keys(attributes).length > 10)
    throw invalid(`Number of message attributes [${Object.keys(attributes).length}] exceeds the allowed maximum [10].`)
  for (const [name, { DataType: type = '', StringValue: text, BinaryValue: binary }] of Object.entries(attributes)) {
    if (!/^[\w.-]+$/.test(name))
      throw invalid(
        `The message attribute name '${name}' is invalid. Attribute name can contain A-Z, a-z, 0-9, underscore (_), hyphen (-), and period (.) characters.`,
      )
    if (type === '') throw invalid(`The message attribute '${name}' must contain non-empty message attribute value.`)
    if (!/^(String|Number|Binary)(\.|$)/.test(type))
      throw invalid(
        `The message attribute '${name}' has an invalid message attribute type, the set of supported type prefixes is Binary, Number, and String.`,
      )
    if (!text && !binary)
      throw invalid(
        `The message attribute '${name}' must contain non-empty message attribute value for message attribute type '${type}'.`,
      )
  }
}

/** What one message of a call needs, alone or in a batch. */
export interface Entry {
  MessageBody?: string
  DelaySeconds?: number
  MessageAttributes?: Attributes
  MessageSystemAttributes?: Attributes
  MessageGroupId?: string
  MessageDeduplicationId?: string
}

const INVALID_CHARACTER = /[^\t\n\r\x20-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/u

export function sendOne(at: OperationContext, queue: Queue, entry: Entry, fault?: string): Output {
  const {
    MessageBody: body = '',
    DelaySeconds: delay,
    MessageAttributes: attributes = {},
    MessageSystemAttributes: system,
    MessageGroupId: group,
    MessageDeduplicationId: given,
  } = entry
  if (body === '') throw missingParameterError('MessageBody')
  // A poison message has to get in, whatever it holds.
  if (fault === undefined && INVALID_CHARACTER.test(body))
    throw new AwsError(
      'InvalidMessageContents',
      'Invalid characters found. Valid unicode characters are #x9 | #xA | #xD | #x20 to #xD7FF | #xE000 to #xFFFD | #x10000 to #x10FFFF',
    )
  checkAttributes(attributes)
  const most = getNumericAttribute(queue, 'MaximumMessageSize')
  if (computeMessageSize(entry) > most)
    throw invalid(`One or more parameters are invalid. Reason: Message must be shorter than ${most} bytes.`)
  if (delay !== undefined && (delay < 0 || delay > 900))
    throw invalid(`Value ${delay} for parameter DelaySeconds is invalid. Reason: DelaySeconds must be >= 0 and <= 900.`)
  if (queue.isFifo) {
    if (!group) throw missingParameterError('MessageGroupId')
    if (delay)
      throw invalid(
        `Value ${delay} for parameter DelaySeconds is invalid. Reason: The request include parameter that is not valid for this queue type.`,
      )
  } else if (given)
    throw invalid(
      `Value ${given} for parameter MessageDeduplicationId is invalid. Reason: The request includes a parameter that is not valid for this queue type.`,
    )
  const deduplication = queue.isFifo ? (given ?? contentId(queue, body)) : undefined
  if (isFull(at, body)) throw new AwsError('OverLimit', 'The queues hold too many messages.', { status: 403 })
  const { id, sequence } = put(
    at,
    queue,
    {
      channel: queue.name,
      body,
      attributes,
      trace: system?.['AWSTraceHeader']?.StringValue,
      group,
      deduplication,
      delay: (queue.isFifo ? undefined : delay) ?? getNumericAttribute(queue, 'DelaySeconds'),
    },
    fault,
  )
  return {
    MessageId: id,
    MD5OfMessageBody: md5Hex(body),
    ...(Object.keys(attributes).length > 0 ? { MD5OfMessageAttributes: md5OfAttributes(attributes) } : {}),
    ...(sequence === undefined ? {} : { SequenceNumber: sequence }),
  }
}

export function contentId({ attributes }: Pick<Queue, 'attributes'>, body: string): string {
  if (attributes['ContentBasedDeduplication'] !== 'true')
    throw invalid(
      'The queue should either have ContentBasedDeduplication enabled or MessageDeduplicationId provided explicitly',
    )
  return toHex(sha256(encodeUtf8(body)))
}

/** Attributes count as well. */
export const computeMessageSize = ({
  MessageBody: body = '',
  MessageAttributes: attributes = {},
}: Partial<Entry>): number =>
  [
    body,
    ...Object.entries(attributes).flatMap(
      ([name, { DataType: type, StringValue: text = '', BinaryValue: binary = '' }]) => [
        name,
        type,
        text,
        atob(binary),
      ],
    ),
  ].reduce((sum, text) => sum + encodeUtf8(text).length, 0)

/** Does the same for each entry of a batch. An error in one of them is no error of the others. */
export function batch<T extends { Id: string }>(
  at: OperationContext,
  { QueueUrl: url, Entries }: Input,
  of: string,
  act: (queue: Queue, entry: T) => Output,
): Output {
  const queue = requireQueue(at, url)
  const entries = (Entries ?? []) as T[]
  const refuse = (type: string, message: string): AwsError =>
    new AwsError(`AWS.SimpleQueueService.${type}`, message, { type })
  const ids = entries.map(({ Id }) => Id)
  const twice = ids.find((id, i) => ids.indexOf(id) < i)
  if (entries.length === 0)
    throw refuse('EmptyBatchRequest', `There should be at least one ${of}RequestEntry in the request.`)
  if (ids.some((id) => !/^[\w-]{1,80}$/.test(id)))
    throw refuse(
      'InvalidBatchEntryId',
      'A batch entry id can only contain alphanumeric characters, hyphens and underscores. It can be at most 80 letters long.',
    )
  if (twice !== undefined) throw refuse('BatchEntryIdsNotDistinct', `Id ${twice} repeated.`)
  if (entries.length > 10)
    throw refuse(
      'TooManyEntriesInBatchRequest',
      `Maximum number of entries per request are 10. You have sent ${entries.length}.`,
    )
  const size = entries.reduce((sum, entry) => sum + computeMessageSize(entry as Entry), 0)
  if (size > 1_048_576)
    throw refuse(
      'BatchRequestTooLong',
      `Batch requests cannot be longer than 1048576 bytes. You have sent ${size} bytes.`,
    )
  const [Successful, Failed]: [Output[], Output[]] = [[], []]
  for (const entry of entries) {
    try {
      Successful.push({ Id: entry.Id, ...act(queue, entry) })
    } catch (error) {
      if (!(error instanceof AwsError)) throw error
      Failed.push({ Id: entry.Id, SenderFault: true, Code: error.code, Message: error.message })
    }
  }
  return { Successful, Failed }
}
