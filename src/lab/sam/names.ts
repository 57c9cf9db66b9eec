import { INVOKE_PORT } from '../functions/lambda-image.ts'
import type { MapTree } from '../yaml/tree.ts'

/**
 * The names that `sam` looks for, in order of precedence. Source:
 * https://github.com/aws/aws-sam-cli/blob/develop/samcli/commands/_utils/options.py
 */
export const TEMPLATES = ['template.yaml', 'template.yml', 'template.json']

/** The account and the region of a lab, as LocalStack has them. */
export const ACCOUNT = '000000000000'
export const REGION = 'us-east-1'

/**
 * AWS's own names. null: the value is left out. Source:
 * https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/pseudo-parameter-reference.html
 */
export const PSEUDO_PARAMETERS: Readonly<Record<string, string | null>> = {
  'AWS::Region': REGION,
  'AWS::AccountId': ACCOUNT,
  'AWS::Partition': 'aws',
  'AWS::URLSuffix': 'amazonaws.com',
  'AWS::StackName': 'lab',
  'AWS::StackId': `arn:aws:cloudformation:${REGION}:${ACCOUNT}:stack/lab/1`,
  'AWS::NoValue': null,
}

/** The service that stands for AWS in a lab, and its port. */
export const [AWS, AWS_PORT] = ['aws', 4566] as const
export const AWS_ADDRESS = `http://${AWS}:${AWS_PORT}`

const arn = (service: string, name: string): string => `arn:aws:${service}:${REGION}:${ACCOUNT}:${name}`

/**
 * What SAM adds beside a resource, by the end of its name. Source:
 * https://github.com/aws/serverless-application-model/blob/develop/docs/internals/generated_resources.rst
 */
const IMPLICIT: readonly [suffix: RegExp, type: string][] = [
  [/^Role$/, 'AWS::IAM::Role'],
  [/^Url$/, 'AWS::Lambda::Url'],
  [/^Version/, 'AWS::Lambda::Version'],
  [/^Alias/, 'AWS::Lambda::Alias'],
  [/Stage$/, 'AWS::ApiGateway::Stage'],
]

/**
 * The type of a resource that SAM adds by itself, and that a template may refer to; undefined if there is none of this
 * name.
 */
export function getImplicitResourceType(id: string, { entries }: MapTree): string | undefined {
  if (id === 'ServerlessRestApi') return 'AWS::Serverless::Api'
  if (id === 'ServerlessHttpApi') return 'AWS::Serverless::HttpApi'
  const owner = [...entries.keys()].find((name) => name !== id && id.startsWith(name))
  return owner === undefined ? undefined : IMPLICIT.find(([suffix]) => suffix.test(id.slice(owner.length)))?.[1]
}

/**
 * What `!Ref` gives for a resource. Source: the section "Return values" of each resource's page in CloudFormation's
 * reference.
 */
export function resolveRef(type: string, id: string, name: string): string {
  if (type === 'AWS::SQS::Queue') return `${AWS_ADDRESS}/${ACCOUNT}/${name}`
  if (type === 'AWS::SNS::Topic') return arn('sns', name)
  return type === 'AWS::Serverless::HttpApi' || type === 'AWS::Serverless::Api' ? id : name
}

/** What `!GetAtt` gives for a resource. */
export function resolveGetAtt(type: string, id: string, name: string, attribute: string): string {
  if (attribute === 'StreamArn') return `${arn('dynamodb', `table/${name}`)}/stream/1`
  if (/^(Queue|Topic|Table)Name$/.test(attribute)) return name
  if (attribute === 'QueueUrl') return resolveRef(type, id, name)
  if (attribute === 'FunctionUrl') return `http://${id.replace(/Url$/, '')}:${INVOKE_PORT}/`
  if (attribute === 'ApiEndpoint') return `https://${id}.execute-api.${REGION}.amazonaws.com`
  if (!attribute.endsWith('Arn')) return `${name}.${attribute}`
  if (type === 'AWS::S3::Bucket') return `arn:aws:s3:::${name}`
  if (type === 'AWS::IAM::Role') return `arn:aws:iam::${ACCOUNT}:role/${name}`
  if (/::Function$/.test(type)) return arn('lambda', `function:${name}`)
  if (/^AWS::(DynamoDB::Table|Serverless::SimpleTable)$/.test(type)) return arn('dynamodb', `table/${name}`)
  return arn((type.split('::')[1] ?? '').toLowerCase(), name)
}

/** The name at the end of an ARN or of a queue's address: what a resource of the template is called there. */
export const extractResourceName = (text: string): string => /([^:/]+)(?:\/stream\/[^/]*)?$/.exec(text)?.[1] ?? text
