import { asText, reportField, type Field } from '../yaml/fields.ts'
import { formatCodeList, findClosestName } from '../problems.ts'
import type { ReadFunction } from './function.ts'
import { unknownProperty, readNestedSettings } from './properties.ts'
import { checkSpelling } from './spelling.ts'

/** What SAM takes for every source that Lambda reads by itself, and for some of them ignores. */
const POLLED =
  'BatchSize BisectBatchOnFunctionError ConsumerGroupId DestinationConfig Enabled FilterCriteria FunctionResponseTypes KafkaBootstrapServers KmsKeyArn LoggingConfig MaximumBatchingWindowInSeconds MaximumRecordAgeInSeconds MaximumRetryAttempts MetricsConfig ParallelizationFactor ProvisionedPollerConfig Queues ScalingConfig SchemaRegistryConfig SecretsManagerKmsKeyId SourceAccessConfigurations StartingPosition StartingPositionTimestamp Topics TumblingWindowInSeconds'

/**
 * The events that reach a function of a lab, with all properties that SAM takes. Source:
 * https://github.com/aws/serverless-application-model/tree/develop/samtranslator/model/eventsources (1.115)
 */
const PROPERTIES = {
  Api: 'Path Method RestApiId Stage Auth RequestModel RequestParameters TimeoutInMillis ResponseTransferMode',
  HttpApi: 'Path Method ApiId Stage Auth TimeoutInMillis RouteSettings PayloadFormatVersion',
  SQS: `Queue ${POLLED}`,
  SNS: 'Topic Region FilterPolicy FilterPolicyScope SqsSubscription RedrivePolicy',
  DynamoDB: `Stream ${POLLED}`,
  Schedule: 'Schedule RuleName Input Enabled State Name Description DeadLetterConfig RetryPolicy',
  ScheduleV2:
    'ScheduleExpression ScheduleExpressionTimezone PermissionsBoundary FlexibleTimeWindow Name State Description StartDate EndDate GroupName KmsKeyArn Input RoleArn DeadLetterConfig RetryPolicy OmitName',
}
type EventType = keyof typeof PROPERTIES
const TYPES = Object.keys(PROPERTIES) as EventType[]

/**
 * The other types, and where they come from. Source:
 * https://docs.aws.amazon.com/serverless-application-model/latest/developerguide/sam-property-function-eventsource.html
 */
const ELSEWHERE: Readonly<Record<string, string>> = {
  AlexaSkill: 'Alexa',
  CloudWatchEvent: 'EventBridge',
  CloudWatchLogs: 'CloudWatch',
  Cognito: 'Cognito',
  DocumentDB: 'DocumentDB',
  EventBridgeRule: 'EventBridge',
  IoTRule: 'IoT',
  Kinesis: 'Kinesis',
  MQ: 'Amazon MQ',
  MSK: 'managed Kafka',
  S3: 'S3',
  SelfManagedKafka: 'self-managed Kafka for functions',
}

export interface FunctionEvent {
  name: string
  type: EventType
  function: string
  place: Field
  properties: ReadonlyMap<string, Field>
}

/** The events of a function. Those that a lab cannot send are problems: the function would wait for them in vain. */
export function readFunctionEvents({ service, events }: ReadFunction): FunctionEvent[] {
  return [...events].flatMap(([name, event]) => {
    checkSpelling('event', event.value, event.key, event.problems)
    const written = readNestedSettings(event).get('Type')
    const text = written
      ? asText(written, 'HttpApi')
      : reportField(event, `the event \`${name}\` has no type`, 'For example: Type: HttpApi')
    const type = TYPES.find((one) => one === text)
    if (text !== null && !type) refuse(written!, text)
    const properties = readNestedSettings(readNestedSettings(event).get('Properties'))
    return type && areKnown(properties, PROPERTIES[type].split(' '))
      ? [{ name, type, function: service.name, place: event, properties }]
      : []
  })
}

/** Reports other properties, as SAM does. */
function areKnown(properties: ReadonlyMap<string, Field>, names: readonly string[]): boolean {
  const others = [...properties].filter(([name]) => !names.includes(name))
  for (const [name, field] of others) unknownProperty(name, field, field.key, names, field.problems, 'event')
  return others.length === 0
}

function refuse(place: Field, type: string): void {
  if (Object.hasOwn(ELSEWHERE, type))
    return void reportField(
      place,
      `a lab has no ${ELSEWHERE[type]}, so this event would never come`,
      `Remove the event: the function can still be called. Or let another one bring it: ${formatCodeList(TYPES)}.`,
    )
  const near = findClosestName(type, [...TYPES, ...Object.keys(ELSEWHERE)])
  reportField(
    place,
    `there is no event of the type \`${type}\``,
    `${near ? `Did you mean ${near}? ` : ''}A lab has ${formatCodeList(TYPES)}.`,
  )
}
