import type { AwsService } from '../../../contract/aws.ts'
import { lambda } from './lambda-api/lambda.ts'
import type { Service } from './service.ts'
import { sns } from './sns/sns.ts'
import { sqs } from './sqs/sqs.ts'
import { dynamodb, dynamodbstreams } from './dynamodb-service.ts'

/** The services behind the one address. */
export const SERVICES: Readonly<Record<AwsService, Service>> = { sqs, sns, lambda, dynamodb, dynamodbstreams }
