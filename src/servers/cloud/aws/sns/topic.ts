import { extractResourceName } from '../ids.ts'
import { functionName } from '../lambda-api/invoke.ts'
import { AwsError, type OperationContext } from '../service.ts'
import type { Subscription, Topic } from './types.ts'

/** Where the event log shows a message to wait for a subscriber. */
export const getSubscriberLabel = ({ endpoint, protocol }: Subscription): string =>
  protocol === 'lambda' ? functionName(endpoint) : protocol === 'sqs' ? extractResourceName(endpoint) : endpoint

export const invalid = (message: string): AwsError => new AwsError('InvalidParameter', `Invalid parameter: ${message}`)
export const notFound = (what: string): AwsError => new AwsError('NotFound', `${what} does not exist`, { status: 404 })

export function requireTopic({ state }: Pick<OperationContext, 'state'>, arn: unknown): Topic {
  const topic = state.topics.get(String(arn ?? ''))
  if (!topic) throw notFound('Topic')
  return topic
}

export function requireSubscription(
  { state }: Pick<OperationContext, 'state'>,
  arn: unknown,
): { topic: Topic; subscription: Subscription } {
  for (const topic of state.topics.values()) {
    const subscription = topic.subscriptions.find((one) => one.arn === arn)
    if (subscription) return { topic, subscription }
  }
  throw notFound('Subscription')
}
