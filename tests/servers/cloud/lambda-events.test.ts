import { describe, expect, it } from 'vitest'
import { SECOND } from '../../../src/lib/time.ts'
import { nextTry, type RetryState } from '../../../src/servers/cloud/lambda-platform/retries.ts'
import type { World } from '../../../src/kernel/index.ts'
import { withFunction } from '../../kernel/environment.ts'
import { events, get } from '../../kernel/fake-process.ts'
import { hello, invoke, running, story } from './lambda-bench.ts'

const HOUR = 3600
const failing = { modelled: { initMs: 0, durationMs: 0, errorPercent: 100 } }
const arn = (service: string, name: string): string => `arn:aws:${service}:us-east-1:012345678912:${name}`
const sent = (world: World, to = 'aws') =>
  events(world, 'http.request').filter((event) => event.to === to && event.from !== 'client')

describe('[Q2] events that nobody waits for', () => {
  // https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-error-handling.html
  it.each<[string, object, number[], string]>([
    ['twice, after 1 and 2 minutes', {}, [0, 60, 180], 'the function failed on it 3 times'],
    ['as often as the settings say', { asynchronous: { retries: 1 } }, [0, 60], 'the function failed on it 2 times'],
    ['never, if the settings say so', { asynchronous: { retries: 0 } }, [0], 'the function failed on it once'],
    ['until they are too old', { asynchronous: { maxAgeS: 90 } }, [0, 60], 'it had waited for too long'],
  ])('are tried again when the function fails: %s', async (_, more, tries, reason) => {
    const world = await running(hello({ ...failing, ...more }))
    invoke(world, { event: true })
    await world.runUntil(HOUR * SECOND)
    expect(story(world, 'function.start').map(([seconds]) => seconds)).toEqual(tries)
    expect(events(world, 'function.dropped').map((event) => event.reason)).toEqual([reason])
    expect(events(world, 'http.response')[0]!.status).toBe(202)
  })

  it('wait 1 s to 5 minutes for an environment, and are given up after 6 hours', () => {
    const event: RetryState = { queued: 0, failures: 0, throttles: 1 }
    const waits: number[] = []
    let now = 0
    for (let next = nextTry(event, undefined, now); !('drop' in next); next = nextTry(event, undefined, now)) {
      waits.push((next.at - now) / SECOND)
      now = next.at
      event.throttles++
    }
    expect(waits.slice(0, 11)).toEqual([1, 2, 4, 8, 16, 32, 64, 128, 256, 300, 300])
    expect(nextTry(event, undefined, now)).toEqual({ drop: 'EventAgeExceeded', at: 6 * HOUR * SECOND })
  })

  it('run one after the other if the function may have one environment only', async () => {
    const world = await running(hello({ reserved: 1, modelled: { initMs: 0, durationMs: 1000 } }))
    for (let i = 0; i < 5; i++) invoke(world, { event: true })
    await world.runUntil(HOUR * SECOND)
    expect(events(world, 'function.end').map(({ outcome }) => outcome)).toEqual(Array(5).fill('ok'))
    expect(events(world, 'function.throttled').length).toBeGreaterThan(0)
    expect(new Set(events(world, 'function.end').map(({ id }) => id)).size).toBe(5)
  })

  it('wait until the program of a busy environment asks for the next one', async () => {
    const world = await withFunction({ reserved: 1 })
    for (const body of ['1', '2', '3']) invoke(world, { event: true, body })
    await world.runUntil(60 * SECOND)
    expect(events(world, 'function.end').map(({ outcome }) => outcome)).toEqual(['ok', 'ok', 'ok'])
  })

  // https://docs.aws.amazon.com/lambda/latest/dg/invocation-async-retain-records.html
  it('leave a record at a destination, and themselves in a dead-letter queue', async () => {
    const world = await running(
      hello({
        ...failing,
        asynchronous: { retries: 1, onFailure: arn('sns', 'failed'), deadLetters: arn('sqs', 'dead') },
      }),
    )
    invoke(world, { event: true, body: '{"order": 7}' })
    await world.runUntil(HOUR * SECOND)
    const { id, to } = events(world, 'function.dropped')[0]!
    expect(to).toBe('dead and failed')
    const [queue, topic] = sent(world)
    expect(JSON.parse(queue!.body.text)).toEqual({
      QueueUrl: 'http://aws:4566/012345678912/dead',
      MessageBody: '{"order": 7}',
      MessageAttributes: {
        RequestID: { DataType: 'String', StringValue: id },
        ErrorCode: { DataType: 'Number', StringValue: '200' },
        ErrorMessage: { DataType: 'String', StringValue: 'some requests fail, as the settings say' },
      },
    })
    const form = new URLSearchParams(topic!.body.text)
    expect([form.get('Action'), form.get('TopicArn')]).toEqual(['Publish', arn('sns', 'failed')])
    expect(JSON.parse(form.get('Message')!)).toEqual({
      version: '1.0',
      timestamp: expect.stringMatching(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/),
      requestContext: {
        requestId: id,
        functionArn: `${arn('lambda', 'function:hello')}:$LATEST`,
        condition: 'RetriesExhausted',
        approximateInvokeCount: 2,
      },
      requestPayload: { order: 7 },
      responseContext: { statusCode: 200, executedVersion: '$LATEST', functionError: 'Unhandled' },
      responsePayload: { errorType: 'ModelledError', errorMessage: 'some requests fail, as the settings say' },
    })
  })

  it('go to the dead-letter queue at once while the reserved concurrency is 0', async () => {
    const world = await running(hello({ reserved: 0, asynchronous: { deadLetters: arn('sqs', 'dead') } }))
    invoke(world, { event: true })
    await world.runUntil(SECOND)
    expect(story(world).map(([, kind]) => kind)).toEqual(['request', 'dropped'])
    expect(sent(world)).toHaveLength(1)
  })

  it('run as soon as the function may have environments again', async () => {
    const world = await running(hello({ reserved: 0 }))
    world.apply(
      get('http://hello:8080/2017-10-31/functions/hello/concurrency', {
        method: 'PUT',
        body: '{"ReservedConcurrentExecutions": 5}',
      }),
    )
    await world.runUntil(SECOND)
    invoke(world, { event: true })
    await world.runUntil(2 * SECOND)
    expect(events(world, 'function.end').map(({ outcome }) => outcome)).toEqual(['ok'])
  })

  it('can start another function when they have succeeded', async () => {
    const world = await running(
      hello({ asynchronous: { onSuccess: arn('lambda', 'function:next') } }),
      hello({}, 'next'),
    )
    invoke(world, { event: true })
    await world.runUntil(60 * SECOND)
    expect(events(world, 'function.end').map(({ process }) => process)).toEqual(['hello', 'next'])
    expect(JSON.parse(sent(world, 'next')[0]!.body.text)).toMatchObject({
      requestContext: { condition: 'Success' },
      responsePayload: { statusCode: 200 },
    })
  })

  it('are reported if they cannot be handed on', async () => {
    const world = await running(
      hello({
        ...failing,
        asynchronous: { retries: 0, onFailure: arn('lambda', 'function:gone'), deadLetters: 'arn:aws:s3:::bucket' },
      }),
    )
    invoke(world, { event: true })
    await world.runUntil(600 * SECOND)
    expect(events(world, 'problem').map(({ message }) => message)).toEqual([
      expect.stringContaining('arn:aws:s3:::bucket'),
      expect.stringContaining('on to gone, so it is lost'),
    ])
  })

  it.each([arn('lambda', 'other'), arn('lambda', 'function:not a host')])(
    'are reported if the destination has no address: %s',
    async (onFailure) => {
      const world = await running(hello({ ...failing, asynchronous: { retries: 0, onFailure } }))
      invoke(world, { event: true })
      await world.runUntil(60 * SECOND)
      expect(events(world, 'problem').map(({ message }) => message)).toEqual([expect.stringContaining(onFailure)])
      expect(events(world, 'process.exit')).toEqual([])
    },
  )

  it('survive a crash of the platform, and get no further retries for it', async () => {
    const world = await running(hello(failing))
    invoke(world, { event: true })
    await world.runUntil(10 * SECOND)
    world.apply({ type: 'crash', process: 'hello' })
    world.apply({ type: 'restart', process: 'hello' })
    await world.runUntil(HOUR * SECOND)
    expect(events(world, 'function.start')).toHaveLength(3)
    expect(events(world, 'function.dropped')).toHaveLength(1)
  })

  it('of a burst of 10,000 all run', { timeout: 60_000 }, async () => {
    const world = await running(hello())
    for (let i = 0; i < 10_000; i++) invoke(world, { event: true })
    await world.runUntil(HOUR * SECOND)
    expect(events(world, 'function.end').filter(({ outcome }) => outcome === 'ok')).toHaveLength(10_000)
  })
})
