import { describe, expect, it } from 'vitest'
import type { AwsCall } from '../../../../src/contract/aws.ts'
import { SECOND } from '../../../../src/lib/time.ts'
import { serverAlone } from '../../http-server.ts'

const TOPIC = 'arn:aws:sns:us-east-1:000000000000:news'
const subscribe = (protocol: string, endpoint: string, more = ''): [path: string, target: string, body: string] => [
  '/',
  '',
  `Action=Subscribe&TopicArn=${TOPIC}&Protocol=${protocol}&Endpoint=${endpoint}${more}`,
]
const createQueue = (input: object): [path: string, target: string, body: string] => [
  '/',
  'AmazonSQS.CreateQueue',
  JSON.stringify(input),
]

it('[P42] a request for S3 is told that a lab has none', async () => {
  const { ask } = await serverAlone('aws', { aws: { port: 4566 } })
  const signed = 'AWS4-HMAC-SHA256 Credential=test/20260101/us-east-1/s3/aws4_request'
  const answer = await ask(4566, '/', { headers: [['Authorization', signed]] })
  expect([answer.status, answer.body]).toEqual([501, expect.stringMatching(/A lab has no S3.*on a volume/)])
})

describe('[Q3] bad input', () => {
  it.each([
    [
      'a queue without a name',
      ...createQueue({ Name: 'orders' }),
      400,
      'The request must contain the parameter QueueName.',
    ],
    [
      'an endpoint that is no URL',
      ...subscribe('http', 'orders/hook'),
      400,
      'Endpoint must match the specified protocol',
    ],
    ['an endpoint without a host', ...subscribe('http', 'http://'), 400, 'Endpoint must match the specified protocol'],
    [
      'a redrive policy that is an ARN',
      ...subscribe(
        'sqs',
        'arn:aws:sqs:us-east-1:000000000000:kept',
        '&Attributes.entry.1.key=RedrivePolicy&Attributes.entry.1.value=arn:aws:sqs:x',
      ),
      400,
      'RedrivePolicy: failed to parse JSON.',
    ],
    ['a badly encoded name', '/2015-03-31/functions/%zz/invocations', '', '{}', 404, 'Function not found'],
    ['what nobody has thought of', ...createQueue({ QueueName: 5 }), 500, 'The AWS of this lab has failed: TypeError'],
  ])('is refused, and all queues stay: %s', async (_, path, target, body, status, message) => {
    const calls: AwsCall[] = [
      { service: 'sqs', action: 'CreateQueue', input: { QueueName: 5 } },
      { service: 'sqs', action: 'CreateQueue', input: { QueueName: 'kept' } },
      { service: 'sns', action: 'CreateTopic', input: { Name: 'news' } },
    ]
    const { ask } = await serverAlone('aws', { aws: { port: 4566, calls } })
    const answer = await ask(4566, path, {
      method: 'POST',
      headers: target === '' ? [] : [['X-Amz-Target', target]],
      body,
    })
    expect([answer.status, answer.body]).toEqual([status, expect.stringContaining(message)])
    expect(
      (await ask(4566, '/', { method: 'POST', headers: [['X-Amz-Target', 'AmazonSQS.ListQueues']] })).body,
    ).toContain('/kept"')
  })

  it('in a call at the start that ends later is reported as well', async () => {
    const fn = { cloud: 'aws', handler: 'app.handler', memoryMb: 128, timeoutMs: 3000, packageBytes: 0 } as const
    const calls: AwsCall[] = [
      {
        service: 'lambda',
        action: 'PutFunctionConcurrency',
        input: { FunctionName: 'fn', ReservedConcurrentExecutions: 1 },
      },
    ]
    const { process } = await serverAlone('aws', { functions: { fn }, aws: { port: 4566, calls } })
    expect((await process.step(10 * SECOND, [])).outputs).toContainEqual({
      kind: 'problem',
      code: 'aws',
      message: 'a call at the start failed: The function is not running.',
    })
  })
})
