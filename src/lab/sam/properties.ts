import { formatCodeList, findClosestName, type Problems } from '../problems.ts'
import type { Field } from '../yaml/fields.ts'
import type { MapTree } from '../yaml/tree.ts'
import { markAccepted, trackReads } from '../yaml/unread.ts'
import { evaluate, type Scope } from './intrinsics.ts'

/**
 * The properties that a lab reads, those that change nothing in it (`idle`), and those of which it makes a note
 * (`other`). Source: each resource's page in
 * https://docs.aws.amazon.com/serverless-application-model/latest/developerguide/sam-specification-resources-and-properties.html
 */
interface Known {
  read: string
  idle: string
  other?: string
}

const KNOWN = {
  'AWS::Serverless::Function': {
    read: 'CodeUri InlineCode Handler Runtime PackageType ImageConfig ImageUri FunctionName MemorySize Timeout Environment Layers Events ReservedConcurrentExecutions ProvisionedConcurrencyConfig EventInvokeConfig DeadLetterQueue FunctionUrlConfig Architectures RecursiveLoop',
    idle: 'AssumeRolePolicyDocument AutoPublishAlias AutoPublishAliasAllProperties AutoPublishCodeSha256 CodeSigningConfigArn DeploymentPreference Description EphemeralStorage KmsKeyArn LoggingConfig PermissionsBoundary Policies PropagateTags PublishToLatestPublished Role RolePath RuntimeManagementConfig SourceKMSKeyArn Tags Tracing VersionDeletionPolicy VersionDescription VpcConfig',
    other: 'CapacityProviderConfig DurableConfig FileSystemConfigs FunctionScalingConfig SnapStart TenancyConfig',
  },
  'AWS::Lambda::Function': {
    read: 'Code Handler Runtime PackageType ImageConfig FunctionName MemorySize Timeout Environment Layers ReservedConcurrentExecutions DeadLetterConfig Architectures RecursiveLoop',
    idle: 'CodeSigningConfigArn Description EphemeralStorage KmsKeyArn LoggingConfig PublishToLatestPublished Role RuntimeManagementConfig Tags TracingConfig VpcConfig',
    other: 'CapacityProviderConfig DurableConfig FileSystemConfigs FunctionScalingConfig SnapStart TenancyConfig',
  },
  'AWS::Serverless::HttpApi': {
    read: 'StageName CorsConfiguration StageVariables DefinitionBody DefinitionUri',
    idle: 'AccessLogSettings Description Domain DisableExecuteApiEndpoint FailOnWarnings Name PropagateTags Tags',
    other: 'Auth DefaultRouteSettings RouteSettings',
  },
  'AWS::Serverless::Api': {
    read: 'StageName Cors BinaryMediaTypes Variables DefinitionBody DefinitionUri',
    idle: 'AccessLogSetting AlwaysDeploy ApiKeySourceType CanarySetting Description DisableExecuteApiEndpoint Domain EndpointConfiguration FailOnWarnings MergeDefinitions MinimumCompressionSize Mode Name OpenApiVersion Policy PropagateTags SecurityPolicy EndpointAccessMode Tags TracingEnabled',
    other: 'Auth CacheClusterEnabled CacheClusterSize GatewayResponses MethodSettings Models',
  },
  'AWS::Serverless::LayerVersion': {
    read: 'ContentUri',
    idle: 'CompatibleArchitectures CompatibleRuntimes Description LayerName LicenseInfo PublishLambdaVersion RetentionPolicy',
  },
  'AWS::Serverless::SimpleTable': {
    read: 'PrimaryKey TableName ProvisionedThroughput',
    idle: 'PointInTimeRecoverySpecification SSESpecification Tags',
  },
  'AWS::DynamoDB::Table': {
    read: 'TableName AttributeDefinitions KeySchema GlobalSecondaryIndexes LocalSecondaryIndexes BillingMode ProvisionedThroughput StreamSpecification TimeToLiveSpecification',
    idle: 'ContributorInsightsSpecification DeletionProtectionEnabled OnDemandThroughput PointInTimeRecoverySpecification ResourcePolicy SSESpecification TableClass Tags WarmThroughput',
    other: 'ImportSourceSpecification KinesisStreamSpecification',
  },
  'AWS::SQS::Queue': {
    read: 'QueueName DelaySeconds MaximumMessageSize MessageRetentionPeriod ReceiveMessageWaitTimeSeconds VisibilityTimeout FifoQueue ContentBasedDeduplication DeduplicationScope FifoThroughputLimit RedrivePolicy RedriveAllowPolicy',
    idle: 'KmsDataKeyReusePeriodSeconds KmsMasterKeyId SqsManagedSseEnabled Tags',
  },
  'AWS::SNS::Topic': {
    read: 'TopicName FifoTopic ContentBasedDeduplication FifoThroughputScope Subscription',
    idle: 'DataProtectionPolicy DeliveryStatusLogging DisplayName KmsMasterKeyId SignatureVersion Tags TracingConfig',
    other: 'ArchivePolicy',
  },
  'AWS::SNS::Subscription': {
    read: 'TopicArn Protocol Endpoint FilterPolicy FilterPolicyScope RawMessageDelivery RedrivePolicy DeliveryPolicy',
    idle: 'Region SubscriptionRoleArn',
    other: 'ReplayPolicy',
  },
  'AWS::Lambda::EventSourceMapping': {
    read: 'EventSourceArn FunctionName BatchSize BisectBatchOnFunctionError DestinationConfig Enabled FilterCriteria FunctionResponseTypes MaximumBatchingWindowInSeconds MaximumRecordAgeInSeconds MaximumRetryAttempts ParallelizationFactor ScalingConfig StartingPosition TumblingWindowInSeconds',
    idle: 'KmsKeyArn LoggingConfig MetricsConfig Tags',
  },
} satisfies Record<string, Known>
export type KnownType = keyof typeof KNOWN

const words = (text: string): string[] => text.split(' ')

/** The properties that a lab reads, with their functions called. Notes name those that would make a difference. */
export function readResourceProperties(
  type: KnownType,
  { id, properties }: { id: string; properties: MapTree },
  scope: Scope,
): Map<string, Field> {
  const { read, idle, other = '' }: Known = KNOWN[type]
  const found = new Map<string, Field>()
  for (const [name, { line, from, value }] of properties.entries) {
    const key = `Resources.${id}.Properties.${name}`
    if (words(read).includes(name)) {
      const given = evaluate(value, key, scope)
      if (given) found.set(name, markAccepted(trackReads({ key, line, from, value: given, problems: scope.problems })))
    } else if (words(other).includes(name)) scope.problems.leftOut.add(`${id}.${name}`)
    else if (!words(idle).includes(name))
      unknownProperty(name, { line, from }, key, [...words(read), ...words(idle)], scope.problems)
  }
  return found
}

export function unknownProperty(
  name: string,
  place: Pick<Field, 'line' | 'from'>,
  key: string,
  names: readonly string[],
  problems: Problems,
  of = 'resource',
): void {
  const near = findClosestName(name, names)
  problems.add(
    place,
    key,
    `\`${name}\` is no property of this ${of}`,
    near ? `Did you mean \`${near}\`?` : `Remove it. The properties here: ${formatCodeList(names)}.`,
  )
}

/** The settings in a map within a property. A note names those that nobody reads. */
export const readNestedSettings = (field: Field | undefined): Map<string, Field> =>
  new Map([...readMapEntries(field)].map(([name, setting]) => [name, markAccepted(setting)]))

/** The entries of a map that also holds what is meant for other tools. */
export function readMapEntries(field: Field | undefined): Map<string, Field> {
  if (field?.value.kind !== 'map') return new Map()
  return new Map(
    [...field.value.entries].map(([name, { line, from, value }]) => [
      name,
      trackReads({ key: `${field.key}.${name}`, line, from, value, problems: field.problems }),
    ]),
  )
}
