import type { AwsCall } from '../../contract/aws.ts'
import type { LabService } from '../../contract/lab.ts'
import { reportField, type Field } from '../yaml/fields.ts'
import type { Tree } from '../yaml/tree.ts'
import type { FunctionEvent } from './events.ts'
import type { ReadFunction } from './function.ts'
import { getScalarText } from './intrinsics.ts'
import { AWS, AWS_PORT, extractResourceName } from './names.ts'
import { readMapEntries, readResourceProperties, readNestedSettings, type KnownType } from './properties.ts'
import type { Template } from './template.ts'

type Values = Record<string, unknown>

/** The value of a tree as the API of AWS takes it. */
function dataOf(tree: Tree): unknown {
  if (tree.kind === 'list') return tree.items.map(dataOf)
  if (tree.kind === 'map')
    return Object.fromEntries([...tree.entries].map(([name, { value }]) => [name, dataOf(value)]))
  return tree.value
}

const valuesOf = (fields: ReadonlyMap<string, Field>, names?: string): Values =>
  Object.fromEntries(
    [...fields]
      .filter(([name]) => names === undefined || names.split(' ').includes(name))
      .map(([name, { value }]) => [name, dataOf(value)]),
  )
/** Attributes of queues and topics are texts. */
const texts = (values: Values): Record<string, string> =>
  Object.fromEntries(
    Object.entries(values).map(([name, value]) => [
      name,
      typeof value === 'object' ? JSON.stringify(value) : String(value),
    ]),
  )

/**
 * The calls that create what a template declares for the AWS of the lab: queues, topics, tables, and what brings their
 * messages to functions.
 */
export function buildProvisioningCalls(
  template: Template,
  functions: readonly ReadFunction[],
  events: readonly FunctionEvent[],
): AwsCall[] {
  const all = <T extends KnownType>(type: T): [id: string, fields: Map<string, Field>][] =>
    [...template.resources.values()]
      .filter((one) => one.type === type)
      .map((one) => [one.id, readResourceProperties(type, one, template.scope)])
  const queues = all('AWS::SQS::Queue').map(([id, fields]) => queue(nameOf(id, template), fields))
  return [
    ...deadLettersFirst(queues),
    ...all('AWS::SNS::Topic').flatMap(([id, fields]) => topic(nameOf(id, template), arnOf(id, template), fields)),
    ...all('AWS::SNS::Subscription').map(([, fields]) => subscription(fields)),
    ...all('AWS::DynamoDB::Table').flatMap(([id, fields]) => table(nameOf(id, template), fields)),
    ...all('AWS::Serverless::SimpleTable').map(([id, fields]) => simpleTable(nameOf(id, template), fields)),
    ...all('AWS::Lambda::EventSourceMapping').map(([, fields]): AwsCall => ({
      service: 'lambda',
      action: 'CreateEventSourceMapping',
      input: valuesOf(fields),
    })),
    ...events.flatMap((event) => source(event, functions, template) ?? []),
  ]
}

/** A queue for dead letters has to exist before the queue that names it. It may itself name another. */
function deadLettersFirst(queues: readonly AwsCall[]): AwsCall[] {
  const byName = new Map(queues.map((one) => [one.input['QueueName'], one]))
  const [met, ordered] = [new Set<AwsCall>(), [] as AwsCall[]]
  const add = (one: AwsCall): void => {
    if (met.has(one)) return
    met.add(one)
    const policy = String((one.input['Attributes'] as Values)['RedrivePolicy'])
    const target = byName.get(extractResourceName(/"deadLetterTargetArn"\s*:\s*"([^"]*)"/.exec(policy)?.[1] ?? ''))
    if (target) add(target)
    ordered.push(one)
  }
  queues.forEach(add)
  return ordered
}

const attribute = (id: string, name: string, { scope }: Template): string => {
  const value = scope.attribute(id, name)
  return typeof value === 'string' ? value : id
}
const nameOf = (id: string, template: Template): string => attribute(id, 'QueueName', template)
const arnOf = (id: string, template: Template): string => attribute(id, 'Arn', template)

/** CloudFormation adds .fifo only to the names that it makes up. */
function checkFifoName(name: Field | undefined, fifo: Field | undefined): void {
  const text = getScalarText(name?.value)
  if (name && text !== undefined && getScalarText(fifo?.value) === 'true' && !text.endsWith('.fifo'))
    reportField(name, 'the name of a FIFO queue or topic must end in .fifo', `Write ${text}.fifo`)
}

/** `!Ref` gives a queue's URL, which AWS refuses here. */
function checkRedrive(policy: Field | undefined): void {
  const target = readMapEntries(policy).get('deadLetterTargetArn')
  if (target && getScalarText(target.value)?.startsWith('arn:') === false)
    reportField(target, '`deadLetterTargetArn` must be an ARN', 'Write !GetAtt NAME.Arn in place of !Ref NAME.')
}

function queue(name: string, fields: Map<string, Field>): AwsCall {
  checkFifoName(fields.get('QueueName'), fields.get('FifoQueue'))
  checkRedrive(fields.get('RedrivePolicy'))
  const { QueueName: _name, FifoQueue: isFifo, ...attributes } = valuesOf(fields)
  return {
    service: 'sqs',
    action: 'CreateQueue',
    input: {
      QueueName: name,
      Attributes: texts({ ...attributes, ...(String(isFifo) === 'true' ? { FifoQueue: true } : {}) }),
    },
  }
}

function topic(name: string, arn: string, fields: Map<string, Field>): AwsCall[] {
  checkFifoName(fields.get('TopicName'), fields.get('FifoTopic'))
  const { TopicName: _name, Subscription: subscriptions, ...attributes } = valuesOf(fields)
  const own = Array.isArray(subscriptions) ? (subscriptions as Values[]) : []
  return [
    { service: 'sns', action: 'CreateTopic', input: { Name: name, Attributes: texts(attributes) } },
    ...own.map(({ Protocol, Endpoint }): AwsCall => ({
      service: 'sns',
      action: 'Subscribe',
      input: { TopicArn: arn, Protocol, Endpoint },
    })),
  ]
}

function subscription(fields: Map<string, Field>): AwsCall {
  const { TopicArn, Protocol, Endpoint, ...attributes } = valuesOf(fields)
  return { service: 'sns', action: 'Subscribe', input: { TopicArn, Protocol, Endpoint, Attributes: texts(attributes) } }
}

/** A template may have numbers as texts, which the API refuses. */
const inNumbers = (value: unknown): unknown =>
  typeof value === 'object' && value !== null
    ? Object.fromEntries(Object.entries(value).map(([name, number]) => [name, Number(number)]))
    : undefined

function table(name: string, fields: Map<string, Field>): AwsCall[] {
  const {
    StreamSpecification: stream,
    TimeToLiveSpecification: life,
    ProvisionedThroughput: throughput,
    GlobalSecondaryIndexes: indexes,
    ...rest
  } = valuesOf(fields)
  const global = (Array.isArray(indexes) ? (indexes as Values[]) : []).map(
    ({ IndexName, KeySchema, Projection, ProvisionedThroughput }) => ({
      IndexName,
      KeySchema,
      Projection,
      ...(ProvisionedThroughput ? { ProvisionedThroughput: inNumbers(ProvisionedThroughput) } : {}),
    }),
  )
  const input = {
    ...rest,
    TableName: name,
    ...(throughput ? { ProvisionedThroughput: inNumbers(throughput) } : {}),
    ...(global.length > 0 ? { GlobalSecondaryIndexes: global } : {}),
    ...(stream
      ? { StreamSpecification: { StreamEnabled: true, StreamViewType: (stream as Values)['StreamViewType'] } }
      : {}),
  }
  return [
    { service: 'dynamodb', action: 'CreateTable', input },
    ...(life
      ? [
          {
            service: 'dynamodb' as const,
            action: 'UpdateTimeToLive',
            input: { TableName: name, TimeToLiveSpecification: life },
          },
        ]
      : []),
  ]
}

/**
 * Source: https://docs.aws.amazon.com/serverless-application-model/latest/developerguide/sam-resource-simpletable.html
 */
function simpleTable(name: string, fields: Map<string, Field>): AwsCall {
  const key = readNestedSettings(fields.get('PrimaryKey'))
  const attributeName = getScalarText(key.get('Name')?.value) ?? 'id'
  const type = { Number: 'N', Binary: 'B' }[getScalarText(key.get('Type')?.value) ?? ''] ?? 'S'
  const throughput = valuesOf(fields)['ProvisionedThroughput']
  return {
    service: 'dynamodb',
    action: 'CreateTable',
    input: {
      TableName: name,
      AttributeDefinitions: [{ AttributeName: attributeName, AttributeType: type }],
      KeySchema: [{ AttributeName: attributeName, KeyType: 'HASH' }],
      ...(throughput ? { ProvisionedThroughput: inNumbers(throughput) } : { BillingMode: 'PAY_PER_REQUEST' }),
    },
  }
}

/** What brings the messages of a queue, a topic or a table to a function. */
function source(
  { type, function: name, place, properties }: FunctionEvent,
  functions: readonly ReadFunction[],
  template: Template,
): AwsCall | null {
  const from = { SQS: 'Queue', SNS: 'Topic', DynamoDB: 'Stream' }[type as string]
  if (from === undefined) return null
  const field = properties.get(from)
  const arn = getScalarText(field?.value)
  if (!field || arn === undefined)
    return reportField(
      place,
      `this event has no \`${from}\``,
      `For example: ${from}: ${type === 'SNS' ? '!Ref Orders' : `!GetAtt Orders.${type === 'SQS' ? 'Arn' : 'StreamArn'}`}`,
    )
  if (!arn.startsWith('arn:'))
    return reportField(
      field,
      `\`${from}\` must be an ARN`,
      `Write !GetAtt NAME.${type === 'SQS' ? 'Arn' : 'StreamArn'} in place of !Ref NAME.`,
    )
  const { [from]: _from, ...settings } = valuesOf(properties)
  const target = functions.find(({ service }) => service.name === name)!
  if (type === 'SNS') {
    if (arn.endsWith('.fifo') && !settings['SqsSubscription'])
      return reportField(
        field,
        'only queues can subscribe to a FIFO topic',
        'Subscribe an AWS::SQS::Queue to the topic, and give the function an event of the type SQS.',
      )
    if (settings['SqsSubscription'])
      return reportField(
        properties.get('SqsSubscription')!,
        'a lab makes no queue between a topic and a function',
        'Declare the queue: an AWS::SQS::Queue, an AWS::SNS::Subscription that fills it, and an event of the type SQS.',
      )
    return {
      service: 'sns',
      action: 'Subscribe',
      input: {
        TopicArn: arn,
        Protocol: 'lambda',
        Endpoint: functionArn(name),
        Attributes: texts(pick(settings, ['FilterPolicy', 'FilterPolicyScope', 'RedrivePolicy'])),
      },
    }
  }
  if (type === 'SQS') checkVisibility(arn, field, target, template)
  return {
    service: 'lambda',
    action: 'CreateEventSourceMapping',
    input: { EventSourceArn: arn, FunctionName: name, ...settings },
  }
}

const pick = (values: Values, names: readonly string[]): Values =>
  Object.fromEntries(Object.entries(values).filter(([name]) => names.includes(name)))
const functionArn = (name: string): string => `arn:aws:lambda:us-east-1:000000000000:function:${name}`

/**
 * AWS refuses a queue that shows its messages again while the function still works on them. Source:
 * https://docs.aws.amazon.com/lambda/latest/dg/services-sqs-configure.html
 */
function checkVisibility(arn: string, field: Field, { service }: ReadFunction, template: Template): void {
  const resource = [...template.resources.values()].find(
    (one) => one.type === 'AWS::SQS::Queue' && nameOf(one.id, template) === extractResourceName(arn),
  )
  if (!resource)
    return void reportField(
      field,
      `there is no queue ${extractResourceName(arn)} in this template`,
      'Declare it as AWS::SQS::Queue, and refer to it: !GetAtt NAME.Arn',
    )
  const seconds = Number(
    getScalarText(
      readResourceProperties('AWS::SQS::Queue', resource, template.scope).get('VisibilityTimeout')?.value,
    ) ?? 30,
  )
  const timeout = service.function!.timeoutMs / 1000
  if (seconds < timeout)
    reportField(
      field,
      `the queue shows a message again after ${seconds} s, but the function may work for ${timeout} s, which AWS refuses`,
      `Give \`${resource.id}\` a VisibilityTimeout of ${6 * timeout}, six times the function's Timeout.`,
    )
}

/** The service that stands for AWS. */
export const awsService = (calls: AwsCall[]): LabService => ({
  name: AWS,
  context: '',
  image: 'localstack/localstack',
  command: [],
  broker: 'aws',
  aws: { port: AWS_PORT, calls },
  environment: {},
  ports: [AWS_PORT],
  published: [{ host: AWS_PORT, container: AWS_PORT }],
  dependsOn: [],
  healthcheck: null,
  replicas: 1,
  networks: ['default'],
  copies: [],
})

const CALLS = /\bboto(3|core)\b|\bpowertools\.utilities\.(idempotency|parameters|feature_flags)\b/

/**
 * Whether a function calls AWS: its code, by itself or through Powertools, or its platform with events that have
 * failed.
 */
export function callsAws(
  { service: { copies = [], written = {}, function: settings } }: ReadFunction,
  { files }: Template,
): boolean {
  const { onSuccess, onFailure, deadLetters } = settings?.asynchronous ?? {}
  if (onSuccess ?? onFailure ?? deadLetters) return true
  const isOwn = (path: string): boolean =>
    path.endsWith('.py') && copies.some(({ from }) => from === '' || path.startsWith(`${from}/`))
  return [
    ...Object.values(written),
    ...Object.entries(files).flatMap(([path, file]) => (isOwn(path) ? [file] : [])),
  ].some((text) => typeof text === 'string' && CALLS.test(text))
}
