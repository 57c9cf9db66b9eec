import { toHex } from '../../../../lib/bytes.ts'
import { formatArn, extractResourceName, uuid } from '../ids.ts'
import { AwsError, type OperationContext, type Input, type Output, type Service } from '../service.ts'
import { validateFilterPolicy } from './filter.ts'
import { publish, type Publication } from './publish.ts'
import { checkDeliveryPolicy } from './retries.ts'
import { send } from './send.ts'
import { invalid, notFound, requireSubscription, requireTopic } from './topic.ts'
import type { Subscription, Topic } from './types.ts'

type Texts = Record<string, string>
interface Tag {
  Key: string
  Value: string
}

function createTopic(at: OperationContext, input: Input): Output {
  const {
    Name: name = '',
    Attributes: attributes = {},
    Tags: tags = [],
  } = input as { Name?: string; Attributes?: Texts; Tags?: Tag[] }
  const isFifo = attributes['FifoTopic'] === 'true'
  if (!(isFifo ? /^[\w-]{1,251}\.fifo$/ : /^[\w-]{1,256}$/).test(name)) throw invalid('Topic Name')
  checkDeliveryPolicy(at, attributes['DeliveryPolicy'])
  const arn = formatArn('sns', at.region, at.state.account, name)
  if (!at.state.topics.has(arn)) {
    at.state.topics.set(arn, {
      name,
      arn,
      isFifo,
      attributes,
      tags: Object.fromEntries(tags.map(({ Key, Value }) => [Key, Value])),
      subscriptions: [],
      deleted: 0,
      recent: new Map(),
      sequence: 1,
    })
    tell(at, 'topic', name, 'created', { kind: isFifo ? 'FIFO' : 'standard' })
  }
  return { TopicArn: arn }
}

const tell = (
  { io, fd, from }: OperationContext,
  what: 'topic' | 'subscription',
  name: string,
  change: 'created' | 'deleted',
  detail: Texts,
): void => io.emit({ kind: 'bus.channel', system: 'aws', what, name, change, by: from, detail }, fd ?? undefined)

function deleteTopic(at: OperationContext, { TopicArn: arn }: Input): Output {
  const topic = at.state.topics.get(String(arn))
  if (topic) tell(at, 'topic', topic.name, 'deleted', {})
  at.state.topics.delete(String(arn))
  return {}
}

const count = (topic: Topic, isPending: boolean): string =>
  String(topic.subscriptions.filter(({ token }) => (token !== null) === isPending).length)
const topicAttributes = (at: OperationContext, { TopicArn: arn }: Input): Output => {
  const topic = requireTopic(at, arn)
  const counts = {
    SubscriptionsPending: count(topic, true),
    SubscriptionsConfirmed: count(topic, false),
    SubscriptionsDeleted: String(topic.deleted),
  }
  return {
    Attributes: new Map(
      Object.entries({ TopicArn: topic.arn, Owner: at.state.account, DisplayName: '', ...counts, ...topic.attributes }),
    ),
  }
}

const FUNCTION_ARN = /^arn:[\w-]+:lambda:[\w-]+:\d*:function:[\w-]+(:[\w$-]+)?$/
const PROTOCOLS = ['http', 'https', 'email', 'email-json', 'sms', 'sqs', 'application', 'lambda', 'firehose']

/** Source: https://docs.aws.amazon.com/sns/latest/api/API_Subscribe.html */
function subscribe(at: OperationContext, input: Input): Output {
  const {
    Protocol: protocol = '',
    Endpoint: endpoint = '',
    Attributes: attributes = {},
  } = input as { Protocol?: string; Endpoint?: string; Attributes?: Texts }
  const topic = requireTopic(at, input['TopicArn'])
  if (!PROTOCOLS.includes(protocol)) throw invalid(`Amazon SNS does not support this protocol string: ${protocol}`)
  if (topic.isFifo && protocol !== 'sqs') throw invalid(`Invalid protocol type: ${protocol}`)
  if (protocol === 'sqs' && !endpoint.startsWith('arn:')) throw invalid('SQS endpoint ARN')
  if (protocol === 'lambda' && !FUNCTION_ARN.test(endpoint)) throw invalid('Lambda endpoint ARN')
  if (protocol === 'sqs' && !topic.isFifo && endpoint.endsWith('.fifo'))
    throw invalid('Invalid parameter: Endpoint Reason: FIFO SQS Queues can not be subscribed to standard SNS topics')
  const known = topic.subscriptions.find((one) => one.protocol === protocol && one.endpoint === endpoint)
  if (known) return { SubscriptionArn: known.arn }
  const isWeb = protocol === 'http' || protocol === 'https'
  if (isWeb && !(endpoint.startsWith(`${protocol}://`) && URL.canParse(endpoint)))
    throw invalid('Endpoint must match the specified protocol')
  const subscription: Subscription = {
    arn: `${topic.arn}:${uuid(at.io)}`,
    protocol,
    endpoint,
    attributes: {},
    token: isWeb ? toHex(at.io.random(32)) : null,
  }
  for (const name of Object.keys(attributes).sort(
    (a, b) => Number(b === 'FilterPolicyScope') - Number(a === 'FilterPolicyScope'),
  ))
    set(at, subscription, name, attributes[name]!)
  topic.subscriptions.push(subscription)
  tell(at, 'subscription', `${topic.name} to ${extractResourceName(endpoint)}`, 'created', {
    topic: topic.name,
    protocol,
    endpoint,
    ...attributes,
  })
  if (isWeb) askToConfirm(at, topic, subscription)
  return {
    SubscriptionArn:
      isWeb && String(input['ReturnSubscriptionArn']) !== 'true' ? 'pending confirmation' : subscription.arn,
  }
}

/** Source: https://docs.aws.amazon.com/sns/latest/dg/http-subscription-confirmation-json.html */
function askToConfirm(at: OperationContext, topic: Topic, subscription: Subscription): void {
  const id = uuid(at.io)
  const body = {
    Type: 'SubscriptionConfirmation',
    MessageId: id,
    Token: subscription.token,
    TopicArn: topic.arn,
    Message: `You have chosen to subscribe to the topic ${topic.arn}.\nTo confirm the subscription, visit the SubscribeURL included in this message.`,
    SubscribeURL: `http://${at.host}/?Action=ConfirmSubscription&TopicArn=${topic.arn}&Token=${subscription.token}`,
  }
  send(at, subscription, 0, {
    body: JSON.stringify(body, null, 2),
    type: 'SubscriptionConfirmation',
    id,
    topic: topic.arn,
  })
}

function confirm(at: OperationContext, { TopicArn: arn, Token: token }: Input): Output {
  const subscription = requireTopic(at, arn).subscriptions.find((one) => one.token === token)
  if (!subscription) throw invalid('Token')
  subscription.token = null
  return { SubscriptionArn: subscription.arn }
}

function set(at: OperationContext, subscription: Subscription, name: string, value: string): void {
  if (
    ![
      'RawMessageDelivery',
      'DeliveryPolicy',
      'FilterPolicy',
      'FilterPolicyScope',
      'RedrivePolicy',
      'SubscriptionRoleArn',
    ].includes(name)
  )
    throw invalid('AttributeName')
  if (name === 'FilterPolicy' && value !== '') {
    const problem = validateFilterPolicy(
      policyIn(name, value),
      subscription.attributes['FilterPolicyScope'] ?? 'MessageAttributes',
    )
    if (problem !== null) throw invalid(problem)
  }
  if (name === 'RedrivePolicy' && value !== '') {
    const { deadLetterTargetArn: arn } = (policyIn(name, value) ?? {}) as { deadLetterTargetArn?: unknown }
    if (typeof arn !== 'string' || !arn.startsWith('arn:'))
      throw invalid('RedrivePolicy: deadLetterTargetArn is an invalid arn')
  }
  if (name === 'DeliveryPolicy') checkDeliveryPolicy(at, value)
  subscription.attributes[name] = value
}

function policyIn(name: string, value: string): unknown {
  try {
    return JSON.parse(value)
  } catch {
    throw invalid(`${name}: failed to parse JSON.`)
  }
}

function subscriptionAttributes(at: OperationContext, { SubscriptionArn: arn }: Input): Output {
  const {
    topic,
    subscription: { protocol, endpoint, token, attributes },
  } = requireSubscription(at, arn)
  const { FilterPolicy: policy = '', FilterPolicyScope: scope = 'MessageAttributes', ...rest } = attributes
  return {
    Attributes: new Map(
      Object.entries({
        SubscriptionArn: String(arn),
        TopicArn: topic.arn,
        Protocol: protocol,
        Endpoint: endpoint,
        Owner: at.state.account,
        PendingConfirmation: String(token !== null),
        ConfirmationWasAuthenticated: 'true',
        RawMessageDelivery: 'false',
        ...rest,
        ...(policy === '' ? {} : { FilterPolicy: policy, FilterPolicyScope: scope }),
      }),
    ),
  }
}

function unsubscribe(at: OperationContext, { SubscriptionArn: arn }: Input): Output {
  for (const topic of at.state.topics.values()) {
    const left = topic.subscriptions.filter((one) => one.arn !== arn)
    topic.deleted += topic.subscriptions.length - left.length
    topic.subscriptions = left
  }
  return {}
}

const listed = ({ state }: OperationContext, topics: Iterable<Topic>): Output => ({
  Subscriptions: [...topics].flatMap((topic) =>
    topic.subscriptions.map(({ arn, protocol, endpoint, token }) => ({
      SubscriptionArn: token === null ? arn : 'PendingConfirmation',
      Owner: state.account,
      Protocol: protocol,
      Endpoint: endpoint,
      TopicArn: topic.arn,
    })),
  ),
})

function publishBatch(at: OperationContext, input: Input): Output {
  const topic = requireTopic(at, input['TopicArn'])
  const entries = (input['PublishBatchRequestEntries'] ?? []) as (Publication & { Id: string })[]
  const ids = new Set(entries.map(({ Id }) => Id))
  if (entries.length === 0) throw new AwsError('EmptyBatchRequest', "The batch request doesn't contain any entries.")
  if (entries.length > 10)
    throw new AwsError('TooManyEntriesInBatchRequest', 'The batch request contains more entries than permissible.')
  if (ids.size < entries.length)
    throw new AwsError('BatchEntryIdsNotDistinct', 'Two or more batch entries in the request have the same Id.')
  const [Successful, Failed]: [Output[], Output[]] = [[], []]
  for (const { Id, ...publication } of entries) {
    try {
      Successful.push({ Id, ...publish(at, topic, publication) })
    } catch (error) {
      if (!(error instanceof AwsError)) throw error
      Failed.push({ Id, Code: error.code, Message: error.message, SenderFault: 'true' })
    }
  }
  return { Successful, Failed }
}

/** Amazon SNS. Source: https://docs.aws.amazon.com/sns/latest/api/ */
export const sns: Service = {
  name: 'sns',
  namespace: 'com.amazonaws.sns',
  operations: {
    CreateTopic: createTopic,
    DeleteTopic: deleteTopic,
    GetTopicAttributes: topicAttributes,
    ListTopics: ({ state }) => ({ Topics: [...state.topics.keys()].map((TopicArn) => ({ TopicArn })) }),
    SetTopicAttributes: (at, { TopicArn: arn, AttributeName: name, AttributeValue: value = '' }) => {
      if (name === 'DeliveryPolicy') checkDeliveryPolicy(at, String(value))
      requireTopic(at, arn).attributes[String(name)] = String(value)
      return {}
    },
    Subscribe: subscribe,
    ConfirmSubscription: confirm,
    Unsubscribe: unsubscribe,
    GetSubscriptionAttributes: subscriptionAttributes,
    SetSubscriptionAttributes(at, { SubscriptionArn: arn, AttributeName: name, AttributeValue: value = '' }) {
      set(at, requireSubscription(at, arn).subscription, String(name), String(value))
      return {}
    },
    ListSubscriptions: (at) => listed(at, at.state.topics.values()),
    ListSubscriptionsByTopic: (at, { TopicArn: arn }) => listed(at, [requireTopic(at, arn)]),
    Publish(at, input) {
      if (input['PhoneNumber'] !== undefined)
        throw new AwsError('NotImplemented', 'The AWS of this lab sends no text messages.', { status: 501 })
      return publish(at, requireTopic(at, input['TopicArn'] ?? input['TargetArn']), input as Publication)
    },
    PublishBatch: publishBatch,
    TagResource: (at, { ResourceArn: arn, Tags: tags }) => {
      Object.assign(tagged(at, arn).tags, Object.fromEntries((tags as Tag[]).map(({ Key, Value }) => [Key, Value])))
      return {}
    },
    UntagResource: (at, { ResourceArn: arn, TagKeys: keys }) => {
      const { tags } = tagged(at, arn)
      for (const key of keys as string[]) delete tags[key]
      return {}
    },
    ListTagsForResource: (at, { ResourceArn: arn }) => ({
      Tags: Object.entries(tagged(at, arn).tags).map(([Key, Value]) => ({ Key, Value })),
    }),
  },
}

function tagged({ state }: OperationContext, arn: unknown): Topic {
  const topic = state.topics.get(String(arn))
  if (!topic) throw Object.assign(notFound('Resource'), { code: 'ResourceNotFound' })
  return topic
}
