import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { ProcessInput, ProcessOutput, ProcessSpec } from '../../src/contract/process.ts'
import { DEFAULT_EPOCH } from '../../src/contract/run.ts'
import { MS } from '../../src/lib/time.ts'
import { ServerProcess } from '../../src/servers/server-process.ts'
import { kafka } from '../../src/servers/brokers/kafka/kafka.ts'
import { API_BY_KEY } from '../../src/servers/brokers/kafka/wire/apis.ts'
import { API_VERSIONS, PRODUCE } from '../../src/servers/brokers/kafka/wire/data-apis.ts'
import { nats } from '../../src/servers/brokers/nats/nats.ts'
import { rabbitmq } from '../../src/servers/brokers/rabbitmq/rabbitmq.ts'
import { contentFrames, methodFrame } from '../../src/servers/brokers/rabbitmq/wire/frames.ts'
import { writeProperties } from '../../src/servers/brokers/rabbitmq/wire/properties.ts'
import { redis } from '../../src/servers/brokers/redis/redis.ts'
import type { MessageBroker } from '../../src/servers/message-broker.ts'
import { requestFrame } from '../servers/brokers/kafka-hub.ts'
import { batchOf, fetchOf, produceTo } from '../servers/brokers/kafka-words.ts'
import { inTime, type Effort } from './kit.ts'

/** The brokers' wire protocols as a client uses them. Whatever bytes arrive, the server keeps running. */
interface Spoken {
  name: string
  system: unknown
  port: number
  /** The client's first message, and the messages of a conversation. */
  opening: Uint8Array
  messages: Uint8Array[]
  /** A request to which such a server always responds at once, and a part of the response. */
  hello: Uint8Array
  answer: string
}

const text = (words: string): Uint8Array => new TextEncoder().encode(words)
const resp = (...words: string[]): Uint8Array =>
  text(`*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`)
const join = (...parts: Uint8Array[]): Uint8Array => Uint8Array.from(parts.flatMap((part) => [...part]))

const amqp = text('AMQP\0\0\x09\x01')
const queue = {
  ticket: 0,
  queue: 'q',
  passive: false,
  durable: false,
  exclusive: false,
  autoDelete: false,
  nowait: false,
  arguments: [],
}

const SPOKEN: Spoken[] = [
  {
    name: 'Kafka',
    system: kafka,
    port: 9092,
    opening: text(''),
    hello: requestFrame(API_VERSIONS, 0, {}),
    answer: '\0\0\0\x01\0\0',
    messages: [
      ...[...API_BY_KEY.values()].flatMap((api) =>
        [...new Set([api.min, api.max])].map((version) => requestFrame(api, version, {})),
      ),
      requestFrame(PRODUCE, 9, produceTo('events', 0, batchOf(['one', 'two']))),
      requestFrame(API_BY_KEY.get(1)!, 11, fetchOf('events', 0, 0)),
    ],
  },
  {
    name: 'RabbitMQ',
    system: rabbitmq,
    port: 5672,
    hello: amqp,
    answer: 'PLAIN',
    opening: join(
      amqp,
      methodFrame(0, 'connection.start-ok', {
        clientProperties: [],
        mechanism: 'PLAIN',
        response: text('\0guest\0guest'),
        locale: 'en_US',
      }),
      methodFrame(0, 'connection.tune-ok', { channelMax: 2047, frameMax: 131_072, heartbeat: 0 }),
      methodFrame(0, 'connection.open', { vhost: '/', reserved1: '', reserved2: false }),
      methodFrame(1, 'channel.open', { reserved: '' }),
      methodFrame(1, 'queue.declare', queue),
    ),
    messages: [
      methodFrame(1, 'queue.declare', { ...queue, arguments: [['x-max-length', { type: 'byte', value: 1 }]] }),
      methodFrame(1, 'basic.get', { ticket: 0, queue: 'q', noAck: false }),
      methodFrame(1, 'basic.nack', { deliveryTag: 1, multiple: true, requeue: true }),
      methodFrame(1, 'tx.select', {}),
      contentFrames(
        1,
        'basic.publish',
        { ticket: 0, exchange: '', routingKey: 'q', mandatory: true, immediate: false },
        writeProperties({ expiration: '5', priority: 3 }),
        text('body'),
        4096,
      ),
    ],
  },
  {
    name: 'Redis',
    system: redis,
    port: 6379,
    opening: text(''),
    hello: text('PING\r\n'),
    answer: '+PONG',
    messages: [
      resp('SET', 'key', 'value', 'PX', '100'),
      resp('XADD', 's', '*', 'a', '1'),
      resp('XREADGROUP', 'GROUP', 'g', 'c', 'COUNT', '1', 'STREAMS', 's', '>'),
      resp('ZADD', 'z', '1.5', 'm'),
      resp('SUBSCRIBE', 'c'),
      resp('MULTI'),
      resp('EXEC'),
      resp('HELLO', '3'),
      resp('SCAN', '0', 'MATCH', 'k[a-z]*'),
      resp('SETBIT', 'b', '7', '1'),
      resp('CONFIG', 'GET', '*'),
      text('SET a "b\\x00c"\r\n'),
      text('EVAL "return 1" 0\r\n'),
    ],
  },
  {
    name: 'NATS',
    system: nats,
    port: 4222,
    opening: text('CONNECT {"verbose":false,"headers":true,"no_responders":true}\r\n'),
    hello: text('PING\r\n'),
    answer: 'PONG',
    messages: [
      text('SUB a.* q 1\r\n'),
      text('PUB a.b 5\r\nhello\r\n'),
      text('HPUB a.b _INBOX.1 18 23\r\nNATS/1.0\r\nA: b\r\n\r\nhello\r\n'),
      text('UNSUB 1 2\r\n'),
      text('SUB _INBOX.> 2\r\n'),
      text('PONG\r\n'),
      ...[
        'STREAM.CREATE.S {"name":"S","subjects":["a.>"]}',
        'CONSUMER.CREATE.S {"stream_name":"S","config":{"ack_policy":"explicit"}}',
        'STREAM.INFO.S ',
      ].map((call) => {
        const [subject = '', ...rest] = call.split(' ')
        return text(`PUB $JS.API.${subject} _INBOX.2 ${rest.join(' ').length}\r\n${rest.join(' ')}\r\n`)
      }),
    ],
  },
]

/** Runs a broker behind the process port, without a network. */
class Server {
  #now = 0
  #fds = 1000
  #deadline: number | null = null
  #port: number
  #process: ServerProcess<unknown>

  constructor({ system, port }: Spoken) {
    const spec: ProcessSpec = {
      name: 'broker',
      ip: '10.0.0.2',
      argv: ['-js'],
      env: {},
      cwd: '/',
      files: {},
      entropy: [1, 2, 3, 4],
      epoch: DEFAULT_EPOCH,
      hostname: 'broker',
    }
    this.#port = port
    this.#process = new ServerProcess(system as MessageBroker<unknown>, {
      ...spec,
      argv: port === 4222 ? spec.argv : [],
    })
    this.#step({ kind: 'start' })
    this.pass(1000)
  }

  connect(): number {
    const fd = this.#fds++
    this.#step({
      kind: 'accepted',
      fd,
      port: this.#port,
      local: { host: '10.0.0.2', port: this.#port },
      peer: { host: '10.0.0.3', port: fd },
      from: 'orders',
    })
    return fd
  }

  /** Sends bytes, and returns the immediate response as text. */
  say(fd: number, bytes: Uint8Array): string {
    return this.#step({ kind: 'data', fd, bytes })
      .flatMap((output) =>
        output.kind === 'send' && output.fd === fd ? [new TextDecoder('latin1').decode(output.bytes)] : [],
      )
      .join('')
  }

  pass(ms: number): void {
    const until = this.#now + ms * MS
    while (this.#deadline !== null && this.#deadline <= until) {
      this.#now = Math.max(this.#now, this.#deadline)
      this.#step()
    }
    this.#now = until
  }

  #step(...inputs: ProcessInput[]): ProcessOutput[] {
    const { outputs, deadline } = this.#process.step(this.#now, inputs)
    this.#deadline = deadline
    return outputs
  }
}

/** Valid messages, messages with one changed byte, and random bytes. */
const sayings = ({ messages }: Spoken): fc.Arbitrary<Uint8Array> =>
  fc.oneof(
    { weight: 3, arbitrary: fc.constantFrom(...messages) },
    {
      weight: 5,
      arbitrary: fc
        .record({
          message: fc.constantFrom(...messages),
          at: fc.nat(),
          byte: fc.oneof(fc.constantFrom(0, 1, 10, 13, 32, 127, 128, 255), fc.nat(255)),
        })
        .map(({ message, at, byte }) => message.with(at % message.length, byte)),
    },
    { weight: 1, arbitrary: fc.uint8Array({ maxLength: 30 }) },
  )

export function describeBrokers({ cases, seeds, length }: Effort): void {
  describe.each(SPOKEN)('the protocol of $name', (spoken) => {
    it.each(seeds)(
      '[B5] the next client is served, whatever the last one said (seed %i)',
      { timeout: 600_000 },
      async (seed) => {
        await fc.assert(
          fc.property(fc.array(sayings(spoken), { minLength: 1, maxLength: 12 }), (said) => {
            const server = new Server(spoken)
            inTime(() => {
              const fd = server.connect()
              for (const bytes of [spoken.opening, ...said]) server.say(fd, bytes)
              server.pass(5000)
            })
            expect(server.say(server.connect(), spoken.hello)).toContain(spoken.answer)
          }),
          { numRuns: cases, seed },
        )
      },
    )

    it.each(seeds)(
      '[B5] a message counts the same in one piece and in many (seed %i)',
      { timeout: 600_000 },
      async (seed) => {
        await fc.assert(
          fc.property(
            fc.array(fc.constantFrom(...spoken.messages), { minLength: 1, maxLength: 4 }),
            fc.integer({ min: 1, max: 40 }),
            (said, size) => {
              const whole = join(spoken.opening, ...said)
              const [one, other] = [new Server(spoken), new Server(spoken)]
              const [at, there] = [one.connect(), other.connect()]
              const answers = Array.from({ length: Math.ceil(whole.length / size) }, (_, i) =>
                other.say(there, whole.subarray(i * size, (i + 1) * size)),
              )
              expect(answers.join('')).toBe(one.say(at, whole))
            },
          ),
          { numRuns: Math.ceil(cases / 4), seed },
        )
      },
    )

    it.each(seeds)(
      '[B5] long input takes time for its length, in small pieces too (seed %i)',
      { timeout: 600_000 },
      async (seed) => {
        await fc.assert(
          fc.property(sayings(spoken), fc.constantFrom(7, 1460), (message, size) => {
            const server = new Server(spoken)
            const all = new Uint8Array(5 * length)
            for (let at = 0; message.length > 0 && at < all.length; at += message.length)
              all.set(message.subarray(0, all.length - at), at)
            inTime(() => {
              const fd = server.connect()
              server.say(fd, spoken.opening)
              for (let at = 0; at < all.length; at += size) server.say(fd, all.subarray(at, at + size))
            })
          }),
          { numRuns: Math.ceil(cases / 20), seed, endOnFailure: true },
        )
      },
    )
  })
}
