/** The services of AWS that a lab simulates in one server (src/servers/cloud/aws), by the names that boto3 uses. */
export const awsServices = ['sqs', 'sns', 'lambda', 'dynamodb', 'dynamodbstreams'] as const
export type AwsService = (typeof awsServices)[number]

/**
 * A call of AWS's own API, with its input as boto3 takes it: {service: 'sqs', action: 'CreateQueue', input: {QueueName:
 * 'orders', Attributes: {VisibilityTimeout: '30'}}}. Plain data; bytes are in base64. Without `region`, it is
 * us-east-1.
 */
export interface AwsCall {
  service: AwsService
  action: string
  input: Record<string, unknown>
  region?: string
}

/**
 * What the AWS of a lab has from the start. The server makes these calls when it starts, in order, before it listens:
 * whoever declares queues, topics, subscriptions, tables and event source mappings (a SAM template) writes the calls
 * that create them. Amazon resource names have the account below.
 */
export interface AwsSettings {
  /** 4566 as LocalStack, or 5000 as moto's server. */
  port: number
  calls?: AwsCall[]
}

/** The account that the emulators have, by their ports. */
export const AWS_ACCOUNTS: Readonly<Record<number, string>> = { 4566: '000000000000', 5000: '123456789012' }

const IN_VARIABLES = 'Pass the values in environment variables'
/** As in python/faultline/packages/lacking_aws.py. */
const INSTEAD: ReadonlyMap<string, [title: string, instead: string]> = new Map([
  ['s3', ['S3', 'Keep the files on a volume']],
  ['secretsmanager', ['Secrets Manager', IN_VARIABLES]],
  ['ssm', ['Systems Manager', IN_VARIABLES]],
  ['ses', ['SES', 'Send email by SMTP to axllent/mailpit']],
  ['kinesis', ['Kinesis', 'Use SQS or Kafka']],
  ['events', ['EventBridge', 'Use SNS']],
])

/** [P42] Says that a lab lacks a service of AWS, and what to do instead. */
export function describeLackingAws(service: string): { message: string; help: string } {
  const [title, instead] = INSTEAD.get(service) ?? [`AWS service \`${service}\``, 'Turn these calls off']
  return {
    message: `A lab has no ${title}. Its AWS has only ${awsServices.join(', ')}`,
    help: `${instead}, or test this part with Docker.`,
  }
}
