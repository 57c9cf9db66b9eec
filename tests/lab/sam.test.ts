import { describe, expect, it } from 'vitest'
import type { Lab, LabService, SourceProblem } from '../../src/contract/lab.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { only } from './helpers.ts'

const CODE = {
  'hello/app.py': 'def handler(event, context): return {"statusCode": 200}\n',
  'hello/requirements.txt': 'requests\n',
}
type Texts = Record<string, string>

/** Reads a template beside a function's folder. */
const read = (template: string, more: Texts = {}) => readLab({ ...CODE, 'template.yaml': template, ...more })

function lab(template: string, more?: Texts): Lab {
  const reading = read(template, more)
  if (!reading.lab) throw new Error(JSON.stringify(reading.problems, null, 1))
  return reading.lab
}

/** A template with a function. `lines`: more of its properties, from line 9 on. */
function hello(lines = '', around = ''): string {
  const more =
    lines === ''
      ? ''
      : lines
          .split('\n')
          .map((line) => `      ${line}\n`)
          .join('')
  return `Transform: AWS::Serverless-2016-10-31
Resources:
  Hello:
    Type: AWS::Serverless::Function
    Properties:
      CodeUri: hello/
      Handler: app.handler
      Runtime: python3.14
${more}${around}`
}
const problem = (lines: string, around?: string): SourceProblem => only(read(hello(lines, around)).problems)
const named = ({ services }: Lab, name: string): LabService => services.find((service) => service.name === name)!
const environmentWith = (lines: string, around?: string): Texts =>
  named(
    lab(
      hello(
        `Environment:\n  Variables:\n${lines
          .split('\n')
          .map((line) => `    ${line}`)
          .join('\n')}`,
        around,
      ),
    ),
    'Hello',
  ).environment

describe('[Q5] a SAM template', () => {
  it('is a lab in which each function is a service', () => {
    expect(lab(hello()).services).toMatchObject([
      {
        name: 'Hello',
        context: 'hello',
        broker: 'lambda',
        command: ['app.handler'],
        ports: [8080],
        published: [],
        copies: [{ from: 'hello', to: '/var/task' }],
        function: { cloud: 'aws', handler: 'app.handler', memoryMb: 128, timeoutMs: 3000 },
      },
    ])
  })

  const STAGES = `
Parameters: {Stage: {Type: String, Default: prod}}
Conditions:
  IsLarge: !And [!Equals [!Ref Stage, prod], !Not [!Condition IsSmall]]
  IsSmall: {"Fn::Equals": [{Ref: Stage}, dev]}
Mappings: {Sizes: {prod: {Memory: 1024}, dev: {Memory: 256}}}
Globals: {Function: {Timeout: 20, Environment: {Variables: {LEVEL: INFO, NAME: global}}}}
`
  const SIZED = hello(
    'MemorySize: !FindInMap [Sizes, !Ref Stage, Memory]\nReservedConcurrentExecutions: !If [IsLarge, 5, !Ref "AWS::NoValue"]\nEnvironment: {Variables: {NAME: own}}',
    `  OnlySmall: {Type: AWS::Serverless::Function, Condition: IsSmall, Properties: {CodeUri: hello, Handler: app.handler, Runtime: python3.14}}${STAGES}`,
  )

  it('takes what parameters, conditions, mappings and Globals say', () => {
    const { services } = lab(SIZED)
    expect(services).toMatchObject([
      {
        name: 'Hello',
        function: { memoryMb: 1024, reserved: 5, timeoutMs: 20_000 },
        environment: { LEVEL: 'INFO', NAME: 'own' },
      },
    ])
  })

  it.each([
    'parameter_overrides = "Name=x Stage=\\"dev\\""',
    'parameter_overrides = ["Stage=dev"]',
    'parameter_overrides = "ParameterKey=Stage,ParameterValue=dev"',
  ])('takes parameters from samconfig.toml: %s', (line) => {
    const { services } = lab(SIZED, { 'samconfig.toml': `version = 0.1\n[default.deploy.parameters]\n${line}\n` })
    expect(services.map((service) => service.name)).toEqual(['Hello', 'OnlySmall'])
    expect(services[0]!.function).toMatchObject({ memoryMb: 256 })
    expect(services[0]!.function).not.toHaveProperty('reserved')
  })

  it('calls the functions of CloudFormation in both forms', () => {
    const around = '\nParameters: {Name: {Default: orders}, Zones: {Type: CommaDelimitedList, Default: "a, b"}}\n'
    expect(
      environmentWith(
        `SUB: !Sub "\${Name}-\${AWS::Region}-\${!Literal}"
OWN: !Sub ["\${Name} \${Other}", {Other: !Ref "AWS::AccountId"}]
JOIN: {"Fn::Join": ["/", [{Ref: Name}, x]]}
SELECT: !Select [1, !Split [".", a.b.c]]
LIST: !Select [1, !Ref Zones]
BASE: !Base64 hi
ARN: !GetAtt Hello.Arn
LONG: {"Fn::GetAtt": [Hello, Arn]}
NUMBER: 0.10
FLAG: true`,
        around,
      ),
    ).toMatchObject({
      SUB: 'orders-us-east-1-${Literal}',
      OWN: 'orders 000000000000',
      JOIN: 'orders/x',
      SELECT: 'b',
      LIST: 'b',
      BASE: 'aGk=',
      ARN: 'arn:aws:lambda:us-east-1:000000000000:function:Hello',
      LONG: 'arn:aws:lambda:us-east-1:000000000000:function:Hello',
      NUMBER: '0.1',
      FLAG: 'true',
    })
  })

  it.each([
    ['MemorySize: 64', 9, '`MemorySize` must be a whole number from 128 to 10240'],
    ['MemorySize: !Ref Size', 9, 'there is no parameter or resource `Size`'],
    ['MemorySize: !Ref Bare', 9, 'the parameter `Bare` has no value'],
    ['Memorysize: 512', 9, '`Memorysize` is no property of this resource'],
    [
      'Environment:\n  Variables:\n    POOL: !ImportValue pool',
      11,
      'a lab has no other stacks, so `pool` cannot be imported',
    ],
    ['Environment:\n  Variables:\n    POOL: !Sub "${Helo}"', 11, 'there is no parameter or resource `Helo`'],
    ['Timeout: !Iff [A, 1, 2]', 9, 'a lab does not know the function `Iff`'],
    ['Timeout: !If [Large, 1, 2]', 9, 'there is no condition `Large`'],
  ])('names the line and the cause: %s', (lines, line, message) => {
    expect(problem(lines, '\nParameters: {Bare: {Type: Number}}\n')).toMatchObject({
      file: 'template.yaml',
      line,
      message,
    })
  })

  it('names the most that is possible if a number is too high', () => {
    expect(problem('Timeout: 3600').help).toBe('Write a number, such as 900.')
  })

  it.each([
    [{ CodeUri: 'helo/' }, 6, 'there is no folder helo/', 'The folders here: hello/.'],
    [
      { CodeUri: '../hello' },
      6,
      '../hello is outside the project',
      'Start the lab in the folder above, which contains the whole project.',
    ],
    [
      { Handler: 'main.handler' },
      7,
      'there is no hello/main.py for the handler `main.handler`',
      'A handler is FILE.FUNCTION, in the folder of CodeUri. The files there: app.py.',
    ],
    [
      { Handler: 'handler' },
      7,
      'the handler `handler` names no function',
      'Write the file and the function: app.lambda_handler for lambda_handler in app.py.',
    ],
  ])('finds what is missing in the project: %o', (change, line, message, help) => {
    const [[name, value]] = Object.entries(change) as [[string, string]]
    expect(only(read(hello().replace(new RegExp(`${name}: .*`), `${name}: ${value}`)).problems)).toMatchObject({
      line,
      message,
      help,
    })
  })

  it('is found under its usual names, and beside a Compose file', () => {
    const json = JSON.stringify({
      Resources: {
        Hello: {
          Type: 'AWS::Lambda::Function',
          Properties: { Code: './hello', Handler: 'app.handler', Runtime: 'python3.12' },
        },
      },
    })
    expect(readLab({ ...CODE, 'template.json': json }).lab!.services).toMatchObject([
      { name: 'Hello', context: 'hello', older: ['python3.12'] },
    ])
    expect(
      readLab({ ...CODE, 'sam/template.yaml': hello().replace('hello/', '../hello') }).lab!.services,
    ).toMatchObject([{ name: 'Hello', context: 'hello' }])
    const both = readLab({
      ...CODE,
      'template.yml': hello(),
      'compose.yaml': 'services: {shop: {build: hello, command: python app.py, depends_on: [Hello]}}',
    })
    expect(both.lab!.services.map((service) => service.name)).toEqual(['shop', 'Hello'])
  })

  it.each([
    [
      hello().replace('::Function', '::Funktion'),
      4,
      'AWS has no resources of the type AWS::Serverless::Funktion',
      'Did you mean AWS::Serverless::Function?',
    ],
    [
      '',
      1,
      'the template has no function, and nothing else here says what runs',
      expect.stringContaining('AWS::Serverless::Function'),
    ],
  ])('is what the message is about if it has no function', (template, line, message, help) => {
    expect(only(readLab({ 'template.yaml': template }).problems)).toEqual({
      file: 'template.yaml',
      line,
      key: '',
      message,
      help,
    })
    expect(readLab({ 'template.yaml': template, 'main.py': 'print()\n' }).problems).toEqual([])
  })

  it('does not stop a Compose file that runs without it', () => {
    const { lab: both } = read(hello('MemorySize: 64'), {
      'compose.yaml': 'services: {shop: {build: hello, command: python app.py}}',
    })
    expect(both!.services.map((service) => service.name)).toEqual(['shop'])
    expect(both!.notes).toEqual([
      'template.yaml:9: `MemorySize` must be a whole number from 128 to 10240, so its functions are left out. Write a number, such as 128.',
    ])
  })

  it('says once that functions run on another Python than theirs', () => {
    const other =
      '  Other: {Type: AWS::Serverless::Function, Properties: {CodeUri: hello, Handler: app.handler, Runtime: python3.13}}\n'
    expect(lab(hello('', `${other}${other.replace('Other', 'Third')}`)).notes).toEqual([
      'template.yaml: functions for python3.13 run on Python 3.14 in a lab',
    ])
  })

  it('says once what a lab does not have', () => {
    const { notes, services } = lab(
      hello(
        'SnapStart: {ApplyOn: PublishedVersions}',
        `  Files: {Type: AWS::S3::Bucket}
  Role: {Type: AWS::IAM::Role}
  Front: {Type: AWS::Serverless::Function, Properties: {CodeUri: web/, Handler: index.handler, Runtime: nodejs22.x}}
`,
      ),
    )
    expect(services.map((service) => service.name)).toEqual(['Hello'])
    expect(notes!.toSorted()).toEqual([
      'template.yaml: `Hello.SnapStart` has no effect in a lab',
      'template.yaml: a lab does not have `Files (AWS::S3::Bucket)`',
      'template.yaml:12: `Front` is left out, because a lab runs no nodejs22.x',
    ])
  })
})

describe('[Q5] the routes of a template', () => {
  const event = (name: string, type: string, properties = '{}'): string =>
    `  ${name}: {Type: ${type}, Properties: ${properties}}`
  const withEvents = (events: string, around?: string): Lab => lab(hello(`Events:\n${events}`, around))

  it('stand in an API of their own, on port 3000 as with `sam local start-api`', () => {
    const { services } = withEvents(
      [event('Get', 'HttpApi', '{Path: "/orders/{id}", Method: get}'), event('Rest', 'HttpApi')].join('\n'),
    )
    expect(services[0]).toMatchObject({
      name: 'ServerlessHttpApi',
      broker: 'api-gateway',
      published: [{ host: 3000, container: 3000 }],
      gateway: {
        kind: 'http',
        stage: '$default',
        routes: [
          { method: 'GET', path: '/orders/{id}', function: 'Hello', format: '2.0', timeoutMs: 30_000 },
          { method: 'ANY', path: '$default', function: 'Hello', format: '2.0', timeoutMs: 30_000 },
        ],
      },
    })
  })

  it('know REST APIs, their stages and CORS', () => {
    const around = `  Shop: {Type: AWS::Serverless::Api, Properties: {StageName: live, BinaryMediaTypes: [image~1png], Cors: "'*'"}}\n`
    const { services } = withEvents(
      [
        event('Any', 'Api', '{Path: "/{proxy+}", Method: ANY, RestApiId: !Ref Shop}'),
        event('Get', 'Api', '{Path: /hello, Method: get}'),
      ].join('\n'),
      around,
    )
    expect(services).toMatchObject([
      {
        name: 'Shop',
        published: [{ host: 3000 }],
        gateway: {
          kind: 'rest',
          stage: 'live',
          binary: ['image/png'],
          cors: { origins: ['*'] },
          routes: [{ method: 'ANY', format: '1.0', timeoutMs: 29_000 }],
        },
      },
      {
        name: 'ServerlessRestApi',
        published: [{ host: 3001 }],
        gateway: { kind: 'rest', stage: 'Prod', routes: [{ method: 'GET', path: '/hello' }] },
      },
      { name: 'Hello' },
    ])
  })

  it('may be written in OpenAPI', () => {
    const { services, notes } = lab(
      hello(
        '',
        `  Shop:
    Type: AWS::Serverless::HttpApi
    Properties:
      DefinitionBody:
        paths:
          /hello:
            get:
              x-amazon-apigateway-integration: {type: aws_proxy, payloadFormatVersion: "2.0", uri: !Sub "arn:aws:apigateway:\${AWS::Region}:lambda:path/2015-03-31/functions/\${Hello.Arn}/invocations"}
            post:
              x-amazon-apigateway-integration: {type: aws, uri: "arn:aws:apigateway:us-east-1:sqs:path/1/orders"}
`,
      ),
    )
    expect(services[0]).toMatchObject({
      name: 'Shop',
      gateway: { routes: [{ method: 'GET', path: '/hello', function: 'Hello', format: '2.0' }] },
    })
    expect(notes).toEqual([
      'template.yaml:17: POST /hello leads to no function of this template, so a lab has no such route',
    ])
  })

  it('are reached by the addresses that functions get', () => {
    const { services } = withEvents(
      event('Get', 'HttpApi'),
      `  Other: {Type: AWS::Serverless::Function, Properties: {CodeUri: hello, Handler: app.handler, Runtime: python3.14, FunctionUrlConfig: {AuthType: NONE}, Environment: {Variables: {
    API: !Sub "https://\${ServerlessHttpApi}.execute-api.\${AWS::Region}.amazonaws.com/x", URL: !GetAtt OtherUrl.FunctionUrl}}}}
`,
    )
    expect(services[2]).toMatchObject({
      name: 'Other',
      published: [{ host: 3001, container: 8080 }],
      environment: { API: 'http://ServerlessHttpApi:3000/x', URL: 'http://Other:8080/' },
    })
  })

  it.each([
    ['{Type: Api, Properties: {Path: /x}}', 'an event of an Api needs `Path` and `Method`'],
    ['{Type: HttpApi, Properties: {Path: x}}', 'the path x does not begin with a slash'],
    ['{Type: HttpApi, Properties: {ApiId: !Ref Hello}}', '`Hello` is no AWS::Serverless::HttpApi'],
    ['{Type: Kinesis, Properties: {Stream: x}}', 'a lab has no Kinesis, so this event would never come'],
    ['{Type: EventBridgeRule, Properties: {Pattern: {}}}', 'a lab has no EventBridge, so this event would never come'],
    ['{Type: Schedule, Properties: {Schedule: every day}}', '`every day` is no schedule'],
    ['{Type: Htpapi}', 'there is no event of the type `Htpapi`'],
    ['{Type: HttpApi, Properties: {Pathh: /x, Method: get}}', '`Pathh` is no property of this event'],
    ['{Type: HttpApi, Properties: {Method: get}}', 'this event has a `Method`, but no `Path`'],
    [
      '{Type: SQS, Properties: {Queue: "arn:aws:sqs:us-east-1:1:Jobs", BatchSze: 10}}',
      '`BatchSze` is no property of this event',
    ],
    ['{Type: Api, Propertys: {Path: /x, Method: get}}', 'AWS does not know `Propertys` here'],
  ])('refuse what cannot work: %s', (text, message) => {
    expect(problem(`Events:\n  Get: ${text}`)).toMatchObject({ line: 10, message })
  })
})

it('[Q5] the schedules of a template are a service that calls the functions', () => {
  const { services, notes } = lab(
    hello(`Events:
  Tick: {Type: Schedule, Properties: {Schedule: rate(1 minute), Input: '{"n": 1}'}}
  Late: {Type: ScheduleV2, Properties: {ScheduleExpression: cron(0 20 * * ? *), ScheduleExpressionTimezone: Europe/Berlin}}
  Off: {Type: Schedule, Properties: {Schedule: rate(1 minute), Enabled: false}}`),
  )
  expect(services.at(-1)).toMatchObject({
    name: 'aws.scheduler',
    broker: 'scheduler',
    schedules: [
      { name: 'Tick', function: 'Hello', expression: 'rate(1 minute)', input: '{"n": 1}', kind: 'rule' },
      { name: 'Late', function: 'Hello', expression: 'cron(0 20 * * ? *)', kind: 'scheduler' },
    ],
  })
  expect(notes).toEqual(['template.yaml:11: the times of `Late` are in UTC in a lab, not in Europe/Berlin'])
})

it('[Q5] the services of a template have names of their own', () => {
  const other = (id: string, more: string): string =>
    `  ${id}: {Type: AWS::Serverless::Function, Properties: {CodeUri: hello, Handler: app.handler, Runtime: python3.14, ${more}}}\n`
  const { services } = lab(
    hello('', other('Schedule', 'Events: {Tick: {Type: Schedule, Properties: {Schedule: rate(1 minute)}}}')),
  )
  expect(services.map((service) => service.name)).toEqual(['Hello', 'Schedule', 'aws.scheduler'])
  expect(only(read(hello('', other('Other', 'FunctionName: Hello-1'))).problems)).toMatchObject({
    file: 'template.yaml',
    line: 9,
    message: 'the function `Hello` already uses the name Hello-1 for one of its instances',
  })
})

describe('[Q5] names in a template', () => {
  it.each([
    ['Global: {Function: {Timeout: 20}}', 'Globals'],
    ['Globals: {Functions: {Timeout: 20}}', 'Function'],
    ['  Jobs: {Type: AWS::SQS::Queue, Propertys: {VisibilityTimeout: 60}}', 'Properties'],
  ])('are not passed over if misspelt: %s', (around, name) => {
    expect(problem('', `${around}\n`)).toMatchObject({ line: 9, help: `Did you mean \`${name}\`?` })
  })

  it('are accepted if SAM has them, with a note on those without an effect', () => {
    const { services, notes } = lab(
      hello(
        `Events:
  Get: {Type: HttpApi, Properties: {Path: /x, Method: get, Auth: {Authorizer: NONE}, RouteSettings: {ThrottlingBurstLimit: 5}}}
  Rest: {Type: Api, Properties: {Path: /x, Method: get, RequestModel: {Model: Order}, RequestParameters: [method.request.header.A]}}
  Job: {Type: SQS, Properties: {Queue: !GetAtt Jobs.Arn, MetricsConfig: {Metrics: [EventCount]}, StartingPosition: LATEST}}
  Tick: {Type: ScheduleV2, Properties: {ScheduleExpression: rate(1 day), FlexibleTimeWindow: {Mode: 'OFF'}, OmitName: true}}`,
        `    DependsOn: Jobs
    IgnoreGlobals: '*'
  Jobs: {Type: AWS::SQS::Queue, DeletionPolicy: Retain, UpdateReplacePolicy: Retain}
Outputs: {Name: {Value: !Ref Hello}}
Description: Orders
`,
      ),
    )
    expect([services.length, notes]).toEqual([
      5,
      [
        'template.yaml: `Auth` (line 10), `RouteSettings` (line 10), `RequestModel` (line 11), `RequestParameters` (line 11), `FlexibleTimeWindow` (line 13) and `OmitName` (line 13) have no effect in a lab',
      ],
    ])
  })
})

describe('[Q5] functions from images', () => {
  const image = (metadata: string) =>
    `Resources: {Hello: {Type: AWS::Serverless::Function, Metadata: ${metadata}, Properties: {PackageType: Image, Timeout: 9, ImageConfig: {Command: [app.other]}}}}`

  it('are what their Dockerfile builds', () => {
    const { services } = lab(image('{DockerContext: ./hello, Dockerfile: Dockerfile}'), {
      'hello/Dockerfile': 'FROM public.ecr.aws/lambda/python:3.12\nCOPY app.py ./\nCMD ["app.handler"]\n',
    })
    expect(services).toMatchObject([
      {
        name: 'Hello',
        broker: 'lambda',
        command: ['app.other'],
        function: { handler: 'app.other', runtime: 'python3.12', timeoutMs: 9000, memoryMb: 128 },
        copies: [{ from: 'hello/app.py' }],
      },
    ])
  })

  it('need a Dockerfile, and an image for functions', () => {
    expect(only(read(image('{}')).problems).message).toBe('the image of `Hello` is not in the project')
    expect(
      read(image('{DockerContext: hello, Dockerfile: Dockerfile}'), {
        'hello/Dockerfile': 'FROM python:3.14\nCMD ["python", "app.py"]\n',
      }).problems.map(({ message }) => message),
    ).toContain('the image of `Hello` is not one of AWS for functions in Python')
  })
})

describe('[Q5] queues, topics and tables of a template', () => {
  const callsOf = (events: string, around: string) => named(lab(hello(events, around)), 'aws').aws!.calls!

  it('are created in the AWS of the lab, and functions know its address', () => {
    const { services } = lab(
      hello(
        'Environment: {Variables: {QUEUE: !Ref Jobs, TABLE: !Ref Orders}}\nEvents:\n  Job: {Type: SQS, Properties: {Queue: !GetAtt Jobs.Arn, BatchSize: 5}}',
        `  Jobs: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: 60, RedrivePolicy: {deadLetterTargetArn: !GetAtt Dead.Arn, maxReceiveCount: 3}}}
  Dead: {Type: AWS::SQS::Queue, Properties: {QueueName: !Sub "dead-\${AWS::Region}"}}
  Orders: {Type: AWS::Serverless::SimpleTable}
`,
      ),
    )
    expect(named({ name: '', services }, 'Hello').environment).toMatchObject({
      AWS_ENDPOINT_URL: 'http://aws:4566',
      QUEUE: 'http://aws:4566/000000000000/Jobs',
      TABLE: 'Orders',
    })
    expect(named({ name: '', services }, 'aws')).toMatchObject({
      broker: 'aws',
      published: [{ host: 4566, container: 4566 }],
      aws: {
        port: 4566,
        calls: [
          { service: 'sqs', action: 'CreateQueue', input: { QueueName: 'dead-us-east-1', Attributes: {} } },
          {
            service: 'sqs',
            action: 'CreateQueue',
            input: {
              QueueName: 'Jobs',
              Attributes: {
                VisibilityTimeout: '60',
                RedrivePolicy:
                  '{"deadLetterTargetArn":"arn:aws:sqs:us-east-1:000000000000:dead-us-east-1","maxReceiveCount":3}',
              },
            },
          },
          {
            service: 'dynamodb',
            action: 'CreateTable',
            input: {
              TableName: 'Orders',
              AttributeDefinitions: [{ AttributeName: 'id', AttributeType: 'S' }],
              KeySchema: [{ AttributeName: 'id', KeyType: 'HASH' }],
              BillingMode: 'PAY_PER_REQUEST',
            },
          },
          {
            service: 'lambda',
            action: 'CreateEventSourceMapping',
            input: { EventSourceArn: 'arn:aws:sqs:us-east-1:000000000000:Jobs', FunctionName: 'Hello', BatchSize: 5 },
          },
        ],
      },
    })
  })

  it('are created after the queues for their dead letters', () => {
    const queue = (id: string, next: string): string =>
      `  ${id}: {Type: AWS::SQS::Queue, Properties: {RedrivePolicy: {deadLetterTargetArn: !GetAtt ${next}.Arn, maxReceiveCount: 3}}}\n`
    const calls = callsOf('', `${queue('Orders', 'Retry')}${queue('Retry', 'Dead')}  Dead: {Type: AWS::SQS::Queue}\n`)
    expect(calls.map(({ input }) => input['QueueName'])).toEqual(['Dead', 'Retry', 'Orders'])
  })

  it('name the queue for their dead letters by its ARN', () => {
    const queues = `  Dead: {Type: AWS::SQS::Queue}
  Jobs: {Type: AWS::SQS::Queue, Properties: {RedrivePolicy: {deadLetterTargetArn: !Ref Dead, maxReceiveCount: 3}}}
`
    expect(problem('', queues)).toMatchObject({
      message: '`deadLetterTargetArn` must be an ARN',
      help: 'Write !GetAtt NAME.Arn in place of !Ref NAME.',
    })
  })

  it('may filter the messages for a function', () => {
    const { notes } = lab(
      hello(
        'Events:\n  Job: {Type: SQS, Properties: {Queue: !GetAtt Jobs.Arn, FilterCriteria: {Filters: [{Pattern: "{}"}]}}}',
        '  Jobs: {Type: AWS::SQS::Queue}\n',
      ),
    )
    expect(notes).toBeUndefined()
  })

  it('know topics with their subscriptions, and names in order', () => {
    expect(
      callsOf(
        'Events:\n  New: {Type: SNS, Properties: {Topic: !Ref News, FilterPolicy: {kind: [a]}}}',
        `  News: {Type: AWS::SNS::Topic, Properties: {Subscription: [{Protocol: sqs, Endpoint: !GetAtt Jobs.Arn}]}}
  Jobs: {Type: AWS::SQS::Queue, Properties: {FifoQueue: true}}
`,
      ),
    ).toEqual([
      { service: 'sqs', action: 'CreateQueue', input: { QueueName: 'Jobs.fifo', Attributes: { FifoQueue: 'true' } } },
      { service: 'sns', action: 'CreateTopic', input: { Name: 'News', Attributes: {} } },
      {
        service: 'sns',
        action: 'Subscribe',
        input: {
          TopicArn: 'arn:aws:sns:us-east-1:000000000000:News',
          Protocol: 'sqs',
          Endpoint: 'arn:aws:sqs:us-east-1:000000000000:Jobs.fifo',
        },
      },
      {
        service: 'sns',
        action: 'Subscribe',
        input: {
          TopicArn: 'arn:aws:sns:us-east-1:000000000000:News',
          Protocol: 'lambda',
          Endpoint: 'arn:aws:lambda:us-east-1:000000000000:function:Hello',
          Attributes: { FilterPolicy: '{"kind":["a"]}' },
        },
      },
    ])
  })

  it.each([
    ['{Queue: !Ref Jobs}', 10, '`Queue` must be an ARN'],
    [
      '{Queue: !GetAtt Jobs.Arn}',
      10,
      'the queue shows a message again after 5 s, but the function may work for 20 s, which AWS refuses',
    ],
    ['{Queue: "arn:aws:sqs:us-east-1:1:Other"}', 10, 'there is no queue Other in this template'],
    ['{}', 10, 'this event has no `Queue`'],
  ])('are what an event needs: %s', (properties, line, message) => {
    expect(
      problem(
        `Timeout: 20\nEvents: {Job: {Type: SQS, Properties: ${properties}}}`,
        '  Jobs: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: 5}}\n',
      ),
    ).toMatchObject({ line, message })
  })

  it('stand beside an AWS of the Compose file, which gets them', () => {
    const { lab: both } = read(hello('', '  Jobs: {Type: AWS::SQS::Queue}\n'), {
      'compose.yaml': 'services: {localstack: {image: localstack/localstack, ports: ["4566:4566"]}}',
    })
    expect(both!.services.map((service) => service.name)).toEqual(['localstack', 'Hello'])
    expect(both!.services[0]).toMatchObject({ aliases: [{ name: 'aws' }], aws: { calls: [{ action: 'CreateQueue' }] } })
    const { lab: same } = read(hello('', '  Jobs: {Type: AWS::SQS::Queue}\n'), {
      'compose.yaml': 'services: {aws: {image: localstack/localstack, ports: ["4566:4566"]}}',
    })
    expect(same).toMatchObject({
      services: [{ name: 'aws', aws: { calls: [{ action: 'CreateQueue' }] } }, { name: 'Hello' }],
    })
  })
})

describe('[Q5] a template that AWS would refuse', () => {
  const schedule = (type: string, properties: string): string =>
    `Events: {Tick: {Type: ${type}, Properties: {${properties}}}}`

  it.each([
    ['ProvisionedConcurrencyConfig: {ProvisionedConcurrentExecutions: 1}', '', 'without an alias'],
    [schedule('Schedule', 'Schedule: rate(1 minutes)'), '', 'EventBridge refuses'],
    [schedule('Schedule', 'Schedule: rate(10 minute)'), '', 'EventBridge refuses'],
    [schedule('ScheduleV2', 'ScheduleExpression: rate(1 day), StartDate: tomorrow'), '', 'is no date'],
    ['', '  Orders: {Type: AWS::SQS::Queue, Properties: {FifoQueue: true, QueueName: orders}}\n', 'must end in .fifo'],
    [
      'Events: {News: {Type: SNS, Properties: {Topic: !Ref News}}}',
      '  News: {Type: AWS::SNS::Topic, Properties: {FifoTopic: true}}\n',
      'only queues can subscribe',
    ],
  ])('is refused with its line: %s%s', (lines, around, message) => {
    expect(problem(lines, around)).toMatchObject({ line: 9, message: expect.stringContaining(message) })
  })

  it('is not one whose Scheduler has rate(1 minutes) and dates', () => {
    const dated = schedule('ScheduleV2', 'ScheduleExpression: rate(1 minutes), StartDate: 2030-01-01T00:00:00Z')
    expect(named(lab(hello(dated)), 'aws.scheduler').schedules).toMatchObject([{ start: Date.UTC(2030, 0, 1) }])
  })
})
