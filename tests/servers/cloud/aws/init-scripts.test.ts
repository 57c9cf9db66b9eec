import { describe, expect, it } from 'vitest'
import { parseInitCalls } from '../../../../src/servers/cloud/aws/init-scripts.ts'

const read = (script: string): unknown[] => {
  const problems: string[] = []
  const calls = parseInitCalls({ '/etc/localstack/init/ready.d/queues.sh': script }, {}, (text) => problems.push(text))
  return [...calls.map(({ service, action, input }) => [`${service} ${action}`, input]), ...problems]
}

describe("[Q3] LocalStack's scripts", () => {
  it.each<[string, unknown]>([
    ['awslocal sqs create-queue --queue-name orders', ['sqs CreateQueue', { QueueName: 'orders' }]],
    [
      'aws --endpoint-url=http://localhost:4566 sqs create-queue --region us-east-1 --queue-name jobs.fifo --attributes FifoQueue=true,VisibilityTimeout=60',
      ['sqs CreateQueue', { QueueName: 'jobs.fifo', Attributes: { FifoQueue: 'true', VisibilityTimeout: '60' } }],
    ],
    [
      'awslocal sqs create-queue --queue-name a --attributes \'{"RedrivePolicy": "{\\"maxReceiveCount\\": 3}"}\'',
      ['sqs CreateQueue', { QueueName: 'a', Attributes: { RedrivePolicy: '{"maxReceiveCount": 3}' } }],
    ],
    [
      'awslocal dynamodb create-table --table-name t --attribute-definitions AttributeName=id,AttributeType=S --key-schema AttributeName=id,KeyType=HASH --provisioned-throughput ReadCapacityUnits=5,WriteCapacityUnits=5',
      [
        'dynamodb CreateTable',
        {
          TableName: 't',
          AttributeDefinitions: [{ AttributeName: 'id', AttributeType: 'S' }],
          KeySchema: [{ AttributeName: 'id', KeyType: 'HASH' }],
          ProvisionedThroughput: { ReadCapacityUnits: 5, WriteCapacityUnits: 5 },
        },
      ],
    ],
    [
      'awslocal lambda create-event-source-mapping --function-name f --event-source-arn arn:aws:sqs:x --batch-size 5 --no-enabled',
      [
        'lambda CreateEventSourceMapping',
        { FunctionName: 'f', EventSourceArn: 'arn:aws:sqs:x', BatchSize: 5, Enabled: false },
      ],
    ],
    [
      "awslocal sqs send-message --queue-url orders --message-body '{\"id\": 1}' --message-attributes 'kind={DataType=String,StringValue=a}'",
      [
        'sqs SendMessage',
        {
          QueueUrl: 'orders',
          MessageBody: '{"id": 1}',
          MessageAttributes: { kind: { DataType: 'String', StringValue: 'a' } },
        },
      ],
    ],
    [
      "awslocal sns publish --topic-arn news --message '[1,\n 2]'",
      ['sns Publish', { TopicArn: 'news', Message: '[1,\n 2]' }],
    ],
    [
      'awslocal sqs create-queue --queue-name a --attributes \'{\n  "VisibilityTimeout": "60",\n\n  "DelaySeconds": "5"\n}\'',
      ['sqs CreateQueue', { QueueName: 'a', Attributes: { VisibilityTimeout: '60', DelaySeconds: '5' } }],
    ],
    [
      'awslocal lambda put-function-concurrency --function-name f --reserved-concurrent-executions 1',
      ['lambda PutFunctionConcurrency', { FunctionName: 'f', ReservedConcurrentExecutions: 1 }],
    ],
    [
      'awslocal dynamodb update-time-to-live --table-name t --time-to-live-specification "Enabled=true, AttributeName=ends"',
      [
        'dynamodb UpdateTimeToLive',
        { TableName: 't', TimeToLiveSpecification: { Enabled: true, AttributeName: 'ends' } },
      ],
    ],
    [
      'awslocal dynamodb update-table --table-name t --global-secondary-indexes "IndexName=i,KeySchema=[{AttributeName=id,KeyType=HASH}],Projection={ProjectionType=INCLUDE,NonKeyAttributes=[a,b]}"',
      [
        'dynamodb UpdateTable',
        {
          TableName: 't',
          GlobalSecondaryIndexes: [
            {
              IndexName: 'i',
              KeySchema: [{ AttributeName: 'id', KeyType: 'HASH' }],
              Projection: { ProjectionType: 'INCLUDE', NonKeyAttributes: ['a', 'b'] },
            },
          ],
        },
      ],
    ],
    [
      'awslocal sqs create-queue --queue-name a --attributes DelaySeconds',
      '/etc/localstack/init/ready.d/queues.sh: an option of `sqs create-queue` cannot be read: there is no NAME= at "DelaySeconds" in DelaySeconds',
    ],
  ])('%s', (line, call) => expect(read(`#!/bin/bash\nset -e\n${line}\n`)).toEqual([call]))

  it('name their region, or have that of the container', () => {
    const script = 'awslocal --region eu-west-1 sns create-topic --name a\nawslocal sns create-topic --name b\n'
    expect(
      parseInitCalls(
        { '/etc/localstack/init/ready.d/a.sh': script },
        { AWS_DEFAULT_REGION: 'eu-north-1' },
        () => {},
      ).map(({ region }) => region),
    ).toEqual(['eu-west-1', 'eu-north-1'])
  })

  it('may use variables; what a lab cannot run is named', () => {
    expect(read('NAME=orders\nawslocal sqs create-queue --queue-name "$NAME"\nawslocal s3 mb s3://files\n')).toEqual([
      ['sqs CreateQueue', { QueueName: 'orders' }],
      '/etc/localstack/init/ready.d/queues.sh: a lab cannot run `awslocal s3 mb`. A lab has no S3. Its AWS has only sqs, sns, lambda, dynamodb, dynamodbstreams. Keep the files on a volume, or test this part with Docker.',
    ])
  })

  it('runs loops and functions, and says when a script does not get to its end', () => {
    const queues = 'make() { awslocal sqs create-queue --queue-name "q$1"; }\nfor i in $(seq 600); do make $i; done'
    expect(read(queues).at(-1)).toEqual(['sqs CreateQueue', { QueueName: 'q600' }])
    expect(read('set -e\ncat none.json\nawslocal sqs list-queues')).toEqual([
      expect.stringMatching(/ended with 1: cat: .*No such file/),
    ])
    expect(read('url=$(awslocal sqs list-queues)').at(-1)).toMatch(
      /line 1: a lab cannot pass on what `awslocal` prints/,
    )
  })
})
