import { SECOND } from '../../../../lib/time.ts'
import { call, type Outcome } from '../../../http/call.ts'
import { encodeUtf8 } from '../../../payload.ts'
import { extractResourceName } from '../ids.ts'
import { functionName, invocationUrl } from '../lambda-api/invoke.ts'
import type { Delivery } from '../outgoing.ts'
import type { OperationContext } from '../service.ts'
import { isFull, put } from '../sqs/messages.ts'
import { getNumericAttribute } from '../sqs/queue.ts'
import { computeRetryDelay } from './retries.ts'
import { getSubscriberLabel, requireSubscription } from './topic.ts'
import type { Subscription } from './types.ts'

/** A delivery that failed is due again. */
export interface DeliveryDue {
  again: Delivery
}

type Inside = Pick<OperationContext, 'io' | 'state'>

/**
 * How long an endpoint has to respond, in ms. Source:
 * https://docs.aws.amazon.com/sns/latest/dg/sns-http-https-endpoint-as-subscriber.html
 */
const TIMEOUT = 15_000

/** `more`: further headers for a function. */
interface Notice {
  body: string
  type: string
  id: string
  topic: string
  isRaw?: boolean
  more?: Record<string, string>
}

export function send(
  at: Inside,
  { arn, protocol, endpoint }: Subscription,
  message: number,
  { body, type, id, topic, isRaw, more }: Notice,
): void {
  const isFunction = protocol === 'lambda'
  const headers: Record<string, string> = isFunction
    ? { 'Content-Type': 'application/json', 'X-Amz-Invocation-Type': 'Event', ...more }
    : {
        'Content-Type': 'text/plain; charset=UTF-8',
        'User-Agent': 'Amazon Simple Notification Service Agent',
        'x-amz-sns-message-type': type,
        'x-amz-sns-message-id': id,
        'x-amz-sns-topic-arn': topic,
        'x-amz-sns-subscription-arn': arn,
        ...(isRaw ? { 'x-amz-sns-rawdelivery': 'true' } : {}),
      }
  attempt(at, {
    subscription: arn,
    message,
    url: isFunction ? invocationUrl(functionName(endpoint)) : endpoint,
    headers,
    body,
    attempt: 1,
  })
}

export function attempt({ io, state }: Inside, delivery: Delivery): void {
  const found = placeOf({ state }, delivery)
  if (delivery.message > 0 && found)
    io.emit({ kind: 'bus.deliver', ...found, to: found.queue, attempt: delivery.attempt })
  call(
    io,
    state.calls,
    { method: 'POST', url: delivery.url, headers: delivery.headers, body: encodeUtf8(delivery.body), timeout: TIMEOUT },
    { kind: 'notification', delivery },
  )
}

/** An endpoint has answered, or not: then the message is sent again, and at last becomes a dead letter. */
export function onDeliveryResult(at: Inside, delivery: Delivery, outcome: Outcome): void {
  const found = placeOf(at, delivery)
  if (!found || delivery.message === 0) return
  const status = 'status' in outcome ? outcome.status : 0
  if (status >= 200 && status < 300) return at.io.emit({ kind: 'bus.ack', ...found, from: found.queue, outcome: 'ack' })
  const { topic, subscription } = requireSubscription(at, delivery.subscription)
  const pause = computeRetryDelay(delivery.attempt, topic, subscription)
  const isLasting = status >= 400 && status < 500 && status !== 429
  const reason = status === 0 ? 'no response' : `status ${status}`
  if (pause !== undefined && !isLasting) {
    at.io.emit({ kind: 'bus.requeue', ...found, reason })
    at.io.at(at.io.now + Math.round(pause * SECOND), {
      again: { ...delivery, attempt: delivery.attempt + 1 },
    } satisfies DeliveryDue)
    return
  }
  const target = extractResourceName(
    (JSON.parse(subscription.attributes['RedrivePolicy'] || '{}') as { deadLetterTargetArn?: string })
      .deadLetterTargetArn ?? '',
  )
  const queue = at.state.queues.get(target)
  if (!queue || isFull(at, delivery.body)) return at.io.emit({ kind: 'bus.drop', ...found, reason })
  at.io.emit({ kind: 'bus.dead', ...found, target, as: at.state.messages + 1, reason })
  put({ ...at, fd: null, from: topic.name, region: '', host: '' }, queue, {
    channel: target,
    body: delivery.body,
    attributes: {},
    trace: undefined,
    group: undefined,
    deduplication: undefined,
    delay: getNumericAttribute(queue, 'DelaySeconds'),
  })
}

/** Where the event log has the message; null if the subscription is gone. */
function placeOf({ state }: Pick<OperationContext, 'state'>, { subscription: arn, message }: Delivery) {
  for (const topic of state.topics.values()) {
    const subscription = topic.subscriptions.find((one) => one.arn === arn)
    if (subscription)
      return { system: 'aws', message, channel: topic.name, queue: getSubscriberLabel(subscription) } as const
  }
  return null
}
