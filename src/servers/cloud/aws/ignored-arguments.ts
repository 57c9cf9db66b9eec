import type { AwsService } from '../../../contract/aws.ts'
import type { Input } from './service.ts'

/**
 * Arguments that AWS takes and the lab's AWS does not read, with the arguments inside them. `*` stands for the items of
 * a list or the values of a map. A test compares this table with botocore's description of each service.
 */
export const IGNORED_ARGUMENTS: Readonly<Record<AwsService, readonly string[]>> = {
  sqs: ['QueueOwnerAWSAccountId', 'ReceiveRequestAttemptId'],
  sns: ['AuthenticateOnUnsubscribe', 'DataProtectionPolicy'],
  lambda: [
    'AmazonManagedKafkaEventSourceConfig',
    'DestinationConfig.OnSuccess',
    'DocumentDBEventSourceConfig',
    'DurableExecutionName',
    'FunctionVersion',
    'KMSKeyArn',
    'LoggingConfig',
    'MasterRegion',
    'MaxItems',
    'MetricsConfig',
    'ProvisionedPollerConfig',
    'Qualifier',
    'Queues',
    'SelfManagedEventSource',
    'SelfManagedKafkaEventSourceConfig',
    'SourceAccessConfigurations',
    'StartingPositionTimestamp',
    'Tags',
    'TenantId',
    'Topics',
  ],
  dynamodb: [
    'DisassociationProtectionEnabled',
    'GlobalSecondaryIndexes.*.OnDemandThroughput',
    'GlobalSecondaryIndexes.*.WarmThroughput',
    'GlobalSecondaryIndexUpdates.*.*.OnDemandThroughput',
    'GlobalSecondaryIndexUpdates.*.*.WarmThroughput',
    'GlobalTableSettingsReplicationMode',
    'GlobalTableSourceArn',
    'GlobalTableWitnessUpdates',
    'MultiRegionConsistency',
    'OnDemandThroughput',
    'ReplicaUpdates',
    'ResourcePolicy',
    'SSESpecification',
    'TableClass',
    'VectorIndexes',
    'VectorIndexUpdates',
    'WarmThroughput',
  ],
  dynamodbstreams: ['ExclusiveStartShardId', 'ShardFilter'],
}

function has(value: unknown, [step, ...rest]: readonly string[]): boolean {
  if (step === undefined) return value !== undefined
  if (typeof value !== 'object' || value === null) return false
  const inner: unknown[] = step === '*' ? Object.values(value) : [(value as Input)[step]]
  return inner.some((one) => has(one, rest))
}

/** The names of the arguments of a call that have no effect. */
export const listIgnoredArguments = (service: AwsService, input: Input): string[] =>
  IGNORED_ARGUMENTS[service].map((path) => path.split('.')).flatMap((path) => (has(input, path) ? path.slice(-1) : []))
