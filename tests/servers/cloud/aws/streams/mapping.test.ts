import { describe, expect, it } from 'vitest'
import { concatOrReuse } from '../../../../../src/lib/bytes.ts'
import type { Process, ProcessInput } from '../../../../../src/contract/process.ts'
import { SECOND, type Ns } from '../../../../../src/lib/time.ts'
import { serverAlone } from '../../../http-server.ts'

type Handler = (event: any, call: number) => { status?: number; error?: boolean; body?: unknown }

/** An AWS by itself whose function `ship` is the test's. */
async function aws(handler: Handler) {
  const settings = { cloud: 'aws', handler: 'app.handler', memoryMb: 128, timeoutMs: 3000, packageBytes: 0 } as const
  const { process, ask } = await serverAlone('aws', { functions: { ship: settings } })
  const events: { at: Ns; event: any }[] = []
  let now: Ns = SECOND
  const call = async (target: string, input: object): Promise<any> => {
    const [service, action] = target.split(':')
    const mappings = '/2015-03-31/event-source-mappings'
    const paths: Record<string, [method: string, path: string]> = {
      CreateEventSourceMapping: ['POST', mappings],
      UpdateEventSourceMapping: ['PUT', `${mappings}/${(input as { UUID?: string }).UUID}`],
    }
    const [method, path] = paths[action!] ?? ['POST', '/']
    const { status, body } = await ask(4566, path, {
      at: now,
      method,
      headers: path === '/' ? [['X-Amz-Target', `${service}.${action}`]] : [],
      body: JSON.stringify(input),
    })
    return { status, ...JSON.parse(body) }
  }
  /** Lets time pass. Each connection of the server's is one to the function, which answers at once. */
  const pass = async (until: Ns): Promise<void> => {
    let inputs: ProcessInput[] = []
    const heard = new Map<number, Uint8Array[]>()
    for (;;) {
      const { outputs, deadline } = await (process as Process).step(now, inputs)
      inputs = outputs.flatMap((output): ProcessInput[] => {
        if (output.kind === 'resolve')
          return [{ kind: 'resolved', id: output.id, addresses: ['10.0.0.3'] } as ProcessInput]
        if (output.kind === 'connect') return [{ kind: 'connected', fd: output.fd } as ProcessInput]
        if (output.kind !== 'send') return []
        const parts = [...(heard.get(output.fd) ?? []), output.bytes]
        heard.set(output.fd, parts)
        const [head, body = ''] = new TextDecoder().decode(concatOrReuse(parts)).split('\r\n\r\n')
        if (body.length < Number(/Content-Length: (\d+)/.exec(head!)?.[1] ?? 0)) return []
        events.push({ at: now, event: JSON.parse(body) })
        const { status = 200, error, body: answer = null } = handler(JSON.parse(body), events.length)
        const text = JSON.stringify(answer)
        return [
          {
            kind: 'data',
            fd: output.fd,
            bytes: new TextEncoder().encode(
              `HTTP/1.1 ${status} OK\r\n${error ? 'X-Amz-Function-Error: Unhandled\r\n' : ''}Content-Length: ${text.length}\r\n\r\n${text}`,
            ),
          },
        ]
      })
      if (inputs.length > 0) continue
      if (deadline === null || deadline > until) {
        now = until
        return
      }
      now = Math.max(now, deadline)
    }
  }
  return { call, pass, events }
}

describe('a function behind a stream', () => {
  const TABLE = {
    TableName: 'orders',
    BillingMode: 'PAY_PER_REQUEST',
    KeySchema: [{ AttributeName: 'id', KeyType: 'HASH' }],
    AttributeDefinitions: [{ AttributeName: 'id', AttributeType: 'S' }],
    StreamSpecification: { StreamEnabled: true, StreamViewType: 'NEW_IMAGE' },
  }

  it('[Q4] gets the changes of a table, and what fails goes to a queue', async () => {
    const { call, pass, events } = await aws((event) =>
      event.Records.some((record: any) => record.dynamodb.Keys.id.S === 'bad')
        ? { error: true, body: { errorMessage: 'no' } }
        : {},
    )
    const {
      TableDescription: { LatestStreamArn: EventSourceArn },
    } = await call('DynamoDB_20120810:CreateTable', TABLE)
    await call('AmazonSQS:CreateQueue', { QueueName: 'lost' })
    const mapping = await call('lambda:CreateEventSourceMapping', {
      FunctionName: 'ship',
      EventSourceArn,
      StartingPosition: 'TRIM_HORIZON',
      BatchSize: 2,
      MaximumRetryAttempts: 1,
      DestinationConfig: { OnFailure: { Destination: 'arn:aws:sqs:us-east-1:000000000000:lost' } },
    })
    expect(mapping).toMatchObject({
      status: 202,
      StartingPosition: 'TRIM_HORIZON',
      BatchSize: 2,
      MaximumRetryAttempts: 1,
      MaximumRecordAgeInSeconds: -1,
    })
    for (const id of ['a', 'b', 'bad', 'c', 'd'])
      await call('DynamoDB_20120810:PutItem', { TableName: 'orders', Item: { id: { S: id } } })
    await pass(60 * SECOND)
    expect(events.map(({ event }) => event.Records.map((record: any) => record.dynamodb.NewImage.id.S).join())).toEqual(
      ['a,b', 'bad,c', 'bad,c', 'd'],
    )
    expect(events[0]!.event.Records[0]).toMatchObject({
      eventName: 'INSERT',
      eventSource: 'aws:dynamodb',
      eventSourceARN: EventSourceArn,
      awsRegion: 'us-east-1',
    })
    expect(events[2]!.at - events[1]!.at).toBe(SECOND)
    const {
      Messages: [{ Body }],
    } = await call('AmazonSQS:ReceiveMessage', { QueueUrl: 'lost' })
    expect(JSON.parse(Body)).toMatchObject({
      requestContext: { condition: 'RetryAttemptsExhausted', approximateInvokeCount: 2 },
      DDBStreamBatchInfo: { batchSize: 2, streamArn: EventSourceArn },
    })
  })

  // https://docs.aws.amazon.com/lambda/latest/dg/with-ddb-filtering.html
  it('[Q4] gets only the changes that a filter lets through', async () => {
    const { call, pass, events } = await aws(() => ({}))
    const {
      TableDescription: { LatestStreamArn: EventSourceArn },
    } = await call('DynamoDB_20120810:CreateTable', TABLE)
    const Pattern = JSON.stringify({
      eventName: ['INSERT'],
      dynamodb: { NewImage: { phase: { S: ['paid', { prefix: 'sen' }] } } },
    })
    const mapping = await call('lambda:CreateEventSourceMapping', {
      FunctionName: 'ship',
      EventSourceArn: EventSourceArn.replace(/[^/]+$/, '1'),
      StartingPosition: 'LATEST',
      FilterCriteria: { Filters: [{ Pattern }] },
    })
    expect(mapping).toMatchObject({ EventSourceArn, FilterCriteria: { Filters: [{ Pattern }] } })
    for (const phase of ['new', 'paid', 'sent', 'lost'])
      await call('DynamoDB_20120810:PutItem', { TableName: 'orders', Item: { id: { S: phase }, phase: { S: phase } } })
    await call('DynamoDB_20120810:PutItem', { TableName: 'orders', Item: { id: { S: 'new' }, phase: { S: 'paid' } } })
    await pass(10 * SECOND)
    expect(events.map(({ event }) => event.Records.map((record: any) => record.dynamodb.Keys.id.S))).toEqual([
      ['paid', 'sent'],
    ])
  })

  it('[Q4] gets what it has missed when its mapping is enabled again', async () => {
    const { call, pass, events } = await aws(() => ({}))
    const {
      TableDescription: { LatestStreamArn: EventSourceArn },
    } = await call('DynamoDB_20120810:CreateTable', TABLE)
    const { UUID } = await call('lambda:CreateEventSourceMapping', {
      FunctionName: 'ship',
      EventSourceArn,
      StartingPosition: 'LATEST',
    })
    await call('DynamoDB_20120810:PutItem', { TableName: 'orders', Item: { id: { S: 'a' } } })
    await call('lambda:UpdateEventSourceMapping', { UUID, Enabled: false })
    await pass(5 * SECOND)
    expect(events).toEqual([])
    await call('lambda:UpdateEventSourceMapping', { UUID, Enabled: true })
    await pass(10 * SECOND)
    expect(events.map(({ event }) => event.Records[0].dynamodb.Keys.id.S)).toEqual(['a'])
  })

  it('[Q4] names what is wrong with a mapping', async () => {
    const { call } = await aws(() => ({}))
    const {
      TableDescription: { LatestStreamArn: EventSourceArn },
    } = await call('DynamoDB_20120810:CreateTable', TABLE)
    const create = (more: object) =>
      call('lambda:CreateEventSourceMapping', {
        FunctionName: 'ship',
        EventSourceArn,
        StartingPosition: 'LATEST',
        ...more,
      })
    expect((await create({ StartingPosition: undefined })).message).toContain("at 'startingPosition'")
    expect((await create({ MaximumRecordAgeInSeconds: 5 })).message).toContain('between 60 and 604800')
    expect((await create({ TumblingWindowInSeconds: 30 })).message).toContain('no tumbling windows')
    expect(
      (
        await create({
          DestinationConfig: { OnFailure: { Destination: 'arn:aws:sqs:us-east-1:000000000000:lost.fifo' } },
        })
      ).message,
    ).toContain('lost.fifo cannot be a destination')
    expect((await create({ EventSourceArn: `${EventSourceArn}x` })).message).toContain('Stream not found')
  })

  it('[Q4] lets items expire in virtual time', async () => {
    const { call, pass } = await aws(() => ({}))
    await call('DynamoDB_20120810:CreateTable', TABLE)
    await call('DynamoDB_20120810:UpdateTimeToLive', {
      TableName: 'orders',
      TimeToLiveSpecification: { Enabled: true, AttributeName: 'ends' },
    })
    const {
      Table: { CreationDateTime: now },
    } = await call('DynamoDB_20120810:DescribeTable', { TableName: 'orders' })
    await call('DynamoDB_20120810:PutItem', {
      TableName: 'orders',
      Item: { id: { S: 'a' }, ends: { N: String(Math.floor(now) + 60) } },
    })
    const count = async () => (await call('DynamoDB_20120810:Scan', { TableName: 'orders' })).Count
    await pass(600 * SECOND)
    expect(await count()).toBe(1)
    await pass(662 * SECOND)
    expect(await count()).toBe(0)
  })
})
