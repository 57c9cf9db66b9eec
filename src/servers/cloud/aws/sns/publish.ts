import { parseJson } from '../../../../lib/parse-json.ts'
import { extractResourceName, uuid } from '../ids.ts'
import { functionName } from '../lambda-api/invoke.ts'
import { isStopped, lineageHeaders, readLineage } from '../recursion-detection.ts'
import { AwsError, type OperationContext, type Output } from '../service.ts'
import { emitSent } from '../sqs/events.ts'
import { DEDUPLICATION_MS, findDuplicate, isFull, put } from '../sqs/messages.ts'
import { getNumericAttribute } from '../sqs/queue.ts'
import type { Attributes } from '../sqs/types.ts'
import { checkAttributes, contentId, computeMessageSize } from '../sqs/send.ts'
import { matches, type Policy } from './filter.ts'
import { functionEvent, buildNotification, type PublishedMessage } from './notification.ts'
import { send } from './send.ts'
import { invalid, getSubscriberLabel } from './topic.ts'
import type { Subscription, Topic } from './types.ts'

export interface Publication {
  Message?: string
  Subject?: string
  MessageStructure?: string
  MessageAttributes?: Attributes
  MessageGroupId?: string
  MessageDeduplicationId?: string
}

const MAX_MESSAGE_BYTES = 262_144

/** Source: https://docs.aws.amazon.com/sns/latest/api/API_Publish.html */
export function publish(at: OperationContext, topic: Topic, publication: Publication, fault?: string): Output {
  const {
    Message: message = '',
    Subject: subject,
    MessageAttributes: attributes = {},
    MessageGroupId: group,
  } = publication
  check(topic, publication)
  const deduplication = topic.isFifo ? publication.MessageDeduplicationId || contentId(topic, message) : undefined
  const key = topic.attributes['FifoThroughputScope'] === 'MessageGroup' ? `${group}\n${deduplication}` : deduplication
  const known = key === undefined ? null : findDuplicate(topic.recent, key, at.io.wall)
  if (known) return { MessageId: known.id, SequenceNumber: known.sequence }
  const sequence = topic.isFifo ? `1${String(topic.sequence++).padStart(19, '0')}` : undefined
  const published: PublishedMessage = { id: uuid(at.io), number: ++at.state.messages, subject, attributes, sequence }
  if (key !== undefined)
    topic.recent.set(key, { id: published.id, sequence: sequence!, until: at.io.wall + DEDUPLICATION_MS })
  const readers = topic.subscriptions.filter(
    (subscription) => subscription.token === null && isWanted(subscription, message, attributes),
  )
  emitSent(
    at,
    { number: published.number, channel: topic.name, body: message, group, attributes },
    readers.map(getSubscriberLabel),
    fault,
  )
  for (const subscription of readers)
    deliver(at, topic, subscription, published, { message: textFor(subscription, publication), group, deduplication })
  return { MessageId: published.id, ...(sequence === undefined ? {} : { SequenceNumber: sequence }) }
}

function check(
  topic: Topic,
  {
    Message: message = '',
    Subject: subject,
    MessageStructure: structure,
    MessageAttributes: attributes = {},
    MessageGroupId: group,
    MessageDeduplicationId: deduplication,
  }: Publication,
): void {
  if (message === '') throw invalid('Empty message')
  if (subject !== undefined && (subject === '' || subject.length > 100)) throw invalid('Subject')
  if (structure === 'json' && structureIn(message)?.['default'] === undefined)
    throw invalid('Message Structure - No default entry in JSON message body')
  try {
    checkAttributes(attributes)
  } catch (error) {
    throw error instanceof AwsError ? new AwsError('ParameterValueInvalid', error.message) : error
  }
  if (computeMessageSize({ MessageBody: message, MessageAttributes: attributes }) > MAX_MESSAGE_BYTES)
    throw invalid('Message too long')
  if (topic.isFifo && !group) throw invalid('The MessageGroupId parameter is required for FIFO topics')
  if (topic.isFifo && !deduplication && topic.attributes['ContentBasedDeduplication'] !== 'true')
    throw invalid(
      'The topic should either have ContentBasedDeduplication enabled or MessageDeduplicationId provided explicitly',
    )
  if (!topic.isFifo && deduplication)
    throw invalid(
      'MessageDeduplicationId Reason: The request includes MessageDeduplicationId parameter that is not valid for this topic type',
    )
}

function structureIn(message: string): Record<string, string> | null {
  try {
    return JSON.parse(message) as Record<string, string> | null
  } catch {
    throw invalid('Message Structure - JSON message body failed to parse')
  }
}

/** With a structure, each protocol has a text of its own. */
const textFor = (
  { protocol }: Subscription,
  { Message: message = '', MessageStructure: structure }: Publication,
): string => {
  const texts = structure === 'json' ? structureIn(message)! : null
  return texts ? (texts[protocol] ?? texts['default']!) : message
}

function isWanted(
  { attributes: { FilterPolicy: text = '', FilterPolicyScope: scope } }: Subscription,
  message: string,
  attributes: Attributes,
): boolean {
  if (text === '') return true
  const policy = JSON.parse(text) as Policy
  if (scope !== 'MessageBody')
    return matches(
      policy,
      Object.fromEntries(
        Object.entries(attributes).map(([name, { DataType: type, StringValue: value }]) => [
          name,
          valueOf(type, value),
        ]),
      ),
    )
  try {
    const body = JSON.parse(message) as unknown
    return typeof body === 'object' && body !== null && matches(policy, body as Record<string, unknown>)
  } catch {
    return false
  }
}

function valueOf(type: string, value = ''): unknown {
  if (type === 'Number') return Number(value)
  if (type !== 'String.Array') return value
  return parseJson(value, value)
}

interface Content {
  message: string
  group: string | undefined
  deduplication: string | undefined
}

function deliver(
  at: OperationContext,
  topic: Topic,
  subscription: Subscription,
  published: PublishedMessage,
  { message, group, deduplication }: Content,
): void {
  const {
    protocol,
    endpoint,
    attributes: { RawMessageDelivery: raw },
  } = subscription
  const notification = buildNotification(at, topic, subscription, message, published)
  const drop = (reason: string): void =>
    at.io.emit({
      kind: 'bus.drop',
      system: 'aws',
      message: published.number,
      channel: topic.name,
      queue: getSubscriberLabel(subscription),
      reason,
    })
  if (protocol === 'sqs') {
    const queue = at.state.queues.get(extractResourceName(endpoint))
    if (!queue) return
    const body = raw === 'true' ? message : JSON.stringify(notification, null, 2)
    if (isFull(at, body)) return drop('the queues are full')
    put(at, queue, {
      channel: topic.name,
      number: published.number,
      body,
      attributes: raw === 'true' ? published.attributes : {},
      trace: undefined,
      group: group ?? (queue.isFifo ? published.id : undefined),
      deduplication: queue.isFifo ? deduplication : undefined,
      delay: getNumericAttribute(queue, 'DelaySeconds'),
    })
  } else if (protocol === 'lambda') {
    const [name, lineage] = [functionName(endpoint), readLineage(at)]
    if (isStopped(at, name, lineage)) return drop('a recursive loop')
    send(at, subscription, published.number, {
      body: JSON.stringify(functionEvent(subscription, notification)),
      type: 'Notification',
      id: published.id,
      topic: topic.arn,
      more: lineageHeaders(at, name, [lineage]),
    })
  } else if (protocol === 'http' || protocol === 'https')
    send(at, subscription, published.number, {
      body: raw === 'true' ? message : JSON.stringify(notification, null, 2),
      type: 'Notification',
      id: published.id,
      topic: topic.arn,
      isRaw: raw === 'true',
    })
}
