import { awsServices, describeLackingAws, type AwsService } from '../../../../contract/aws.ts'
import { getHeader } from '../../../../protocols/http/header.ts'
import type { ServedRequest } from '../../../http/serve.ts'
import { decodeUtf8 } from '../../../payload.ts'
import { AwsError, type Input } from '../service.ts'
import { readJson } from './json.ts'
import { readForm } from './query.ts'
import { matchRestRoute } from './rest.ts'
import type { Request } from './types.ts'

/** The names before the dot of `X-Amz-Target`. Source: `targetPrefix` of botocore's service descriptions. */
const TARGETS: Readonly<Record<string, AwsService>> = {
  AmazonSQS: 'sqs',
  DynamoDB_20120810: 'dynamodb',
  DynamoDBStreams_20120810: 'dynamodbstreams',
}
/** The scope of a signature: Credential=KEY/20260101/eu-west-1/sqs/aws4_request. */
const SCOPE = /Credential=[^/]*\/\d+\/(?<region>[\w-]+)\/(?<service>[\w-]+)\/aws4_request/
const REGION = 'us-east-1'

/** Finds out which operation a request calls. Throws an AwsError for one that the lab does not have. */
export function readRequest(request: ServedRequest, port: number): { call: Request; input: Input } {
  const scope = SCOPE.exec(getHeader(request, 'authorization') ?? '')?.groups
  const place = { region: scope?.['region'] ?? REGION, host: getHeader(request, 'host') ?? `aws:${port}` }
  const [prefix = '', action = ''] = (getHeader(request, 'x-amz-target') ?? '').split('.')
  const target = TARGETS[prefix]
  if (target)
    return { call: { service: target, action, protocol: 'json', ...place }, input: readJson(decodeUtf8(request.body)) }
  const rest = matchRestRoute(request)
  if (rest) return { call: { service: 'lambda', action: rest.action, protocol: 'rest', ...place }, input: rest.input }
  const form = new URLSearchParams(request.method === 'GET' ? request.search : decodeUtf8(request.body))
  const named = scope?.['service'] ?? (form.has('Action') ? 'sns' : `${request.method} ${request.path}`)
  if (form.has('Action') && named === 'sns')
    return { call: { service: 'sns', action: form.get('Action')!, protocol: 'query', ...place }, input: readForm(form) }
  if (scope && !(awsServices as readonly string[]).includes(named)) {
    const { message, help } = describeLackingAws(named)
    throw new AwsError('NotImplemented', `${message}. ${help}`, { status: 501 })
  }
  throw unsupportedActionError(prefix || named, form.get('Action') ?? action)
}

/** What a lab does not have is no failure of the program, so the message names the lab. */
export function unsupportedActionError(service: string, action: string, known: readonly string[] = []): AwsError {
  const there =
    known.length > 0 ? `Of this service it has ${[...known].sort().join(', ')}.` : `It has ${awsServices.join(', ')}.`
  return new AwsError(
    'NotImplemented',
    `The AWS of this lab does not have ${service}${action === '' ? '' : `:${action}`}. ${there}`,
    { status: 501 },
  )
}
