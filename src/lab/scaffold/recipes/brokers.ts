import type { Client } from '../connect.ts'
import { PACKAGES } from '../packages.ts'
import { healthcheck } from '../python-service.ts'

/** What differs between the brokers. All deliver each item at least once, and keep it until it is acknowledged. */
export interface Broker {
  title: string
  /** What the broker calls the place where the items go. */
  channel: string
  comment?: string
  yaml(name: string): string
  address(name: string): string
  suffix?: string
  package: string
  producer: Pick<Client, 'standard' | 'imports' | 'definitions' | 'variable' | 'type' | 'open' | 'send'>
  /** `consume` is the body of a function that passes each item to `handle`. `GROUP` names the consumer. */
  consumer: { standard?: string[]; imports: string[]; definitions: string; consume: string }
}

export const KAFKA: Broker = {
  title: 'Kafka',
  channel: 'topic',
  comment: 'A single Kafka broker that is its own controller.',
  yaml: (name) => `image: apache/kafka:4.0.0
environment:
  KAFKA_NODE_ID: 1
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
  KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://${name}:9092
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@${name}:9093
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
  KAFKA_NUM_PARTITIONS: 3
${healthcheck(['CMD-SHELL', '/opt/kafka/bin/kafka-broker-api-versions.sh --bootstrap-server localhost:9092'])}`,
  address: (name) => `${name}:9092`,
  suffix: 'SERVERS',
  package: PACKAGES.aiokafka,
  producer: {
    standard: ['import json'],
    imports: ['from aiokafka import AIOKafkaProducer'],
    definitions: `TOPIC = "items"


def connect() -> AIOKafkaProducer:
    return AIOKafkaProducer(
        bootstrap_servers=ADDRESS,
        linger_ms=100,  # collect events, and send them as one batch
        request_timeout_ms=2000,  # the default is 40 s
    )`,
    variable: 'producer',
    type: 'AIOKafkaProducer',
    open: 'connect()',
    send: `# Events with the same key go to the same partition, in order.
await producer.send_and_wait(
    TOPIC, json.dumps(item).encode(), key=item["id"].encode()
)`,
  },
  consumer: {
    imports: ['from aiokafka import AIOKafkaConsumer'],
    definitions: 'TOPIC = "items"',
    consume: `consumer = AIOKafkaConsumer(
    TOPIC,
    bootstrap_servers=ADDRESS,
    group_id=GROUP,
    auto_offset_reset="earliest",
    enable_auto_commit=False,
    # Poll less often while the topic is quiet.
    fetch_max_wait_ms=10_000,
    consumer_timeout_ms=2_000,
)
async with consumer:
    async for message in consumer:
        await handle(json.loads(message.value or "{}"))
        await consumer.commit()`,
  },
}

export const RABBITMQ: Broker = {
  title: 'RabbitMQ',
  channel: 'queue',
  yaml: () => `image: rabbitmq:4.1
environment:
  RABBITMQ_DEFAULT_USER: app
  RABBITMQ_DEFAULT_PASS: secret
# Run as root, an early health check would create a cookie file that the server cannot read.
user: rabbitmq
${healthcheck(['CMD', 'rabbitmq-diagnostics', 'check_port_connectivity'])}`,
  address: (name) => `amqp://app:secret@${name}:5672/`,
  package: PACKAGES.aioPika,
  producer: {
    standard: [
      'import json',
      'from collections.abc import AsyncGenerator',
      'from contextlib import asynccontextmanager',
    ],
    imports: ['import aio_pika', 'from aio_pika.abc import AbstractChannel'],
    definitions: `QUEUE = "items"


@asynccontextmanager
async def connect() -> AsyncGenerator[AbstractChannel]:
    # A robust connection reconnects when the broker is back.
    async with await aio_pika.connect_robust(ADDRESS) as connection:
        channel = await connection.channel()
        await channel.declare_queue(QUEUE, durable=True)
        yield channel`,
    variable: 'channel',
    type: 'AbstractChannel',
    open: 'connect()',
    send: `message = aio_pika.Message(
    json.dumps(item).encode(),
    delivery_mode=aio_pika.DeliveryMode.PERSISTENT,
)
await channel.default_exchange.publish(message, QUEUE, timeout=5)`,
  },
  consumer: {
    imports: ['import aio_pika'],
    definitions: 'QUEUE = "items"',
    consume: `async with await aio_pika.connect_robust(ADDRESS) as connection:
    channel = await connection.channel()
    # One item at a time, so that several workers share the queue.
    await channel.set_qos(prefetch_count=1)
    queue = await channel.declare_queue(QUEUE, durable=True)
    async with queue.iterator(consumer_tag=GROUP) as messages:
        async for message in messages:
            await handle(json.loads(message.body))
            await message.ack()`,
  },
}

export const REDIS: Broker = {
  title: 'Redis',
  channel: 'stream',
  yaml: () => `image: redis:7.4
command: redis-server --appendonly yes
${healthcheck(['CMD', 'redis-cli', 'ping'])}`,
  address: (name) => `redis://${name}:6379`,
  package: PACKAGES.redis,
  producer: {
    standard: ['import json'],
    imports: ['from redis.asyncio import Redis'],
    definitions: 'STREAM = "items"',
    variable: 'redis',
    type: 'Redis',
    open: 'Redis.from_url(ADDRESS, socket_timeout=5)',
    send: 'await redis.xadd(STREAM, {"item": json.dumps(item)})',
  },
  consumer: {
    imports: ['from redis.asyncio import Redis', 'from redis.exceptions import ResponseError'],
    definitions: 'STREAM = "items"',
    consume: `async with Redis.from_url(ADDRESS, socket_timeout=10) as redis:
    try:
        await redis.xgroup_create(STREAM, GROUP, id="0", mkstream=True)
    except ResponseError as error:
        if "BUSYGROUP" not in str(error):  # the group exists already
            raise
    # "0" reads what is not acknowledged yet, and ">" what is new.
    start = "0"
    while True:
        streams = await redis.xreadgroup(
            GROUP, "consumer-1", {STREAM: start}, block=5000
        )
        start = ">"
        for _stream, entries in streams:
            for entry_id, fields in entries:
                await handle(json.loads(fields[b"item"]))
                await redis.xack(STREAM, GROUP, entry_id)`,
  },
}

export const NATS: Broker = {
  title: 'NATS',
  channel: 'subject',
  comment: 'NATS with JetStream, which stores messages.',
  yaml: () => `image: nats:2.11-alpine
command: ["-js"]
${healthcheck(['CMD', 'nc', '-z', '127.0.0.1', '4222'])}`,
  address: (name) => `nats://${name}:4222`,
  package: PACKAGES.nats,
  producer: {
    standard: [
      'import json',
      'from collections.abc import AsyncGenerator',
      'from contextlib import asynccontextmanager',
    ],
    imports: ['import nats', 'from nats.js import JetStreamContext'],
    definitions: `SUBJECT = "items"


@asynccontextmanager
async def connect() -> AsyncGenerator[JetStreamContext]:
    async with await nats.connect(ADDRESS) as connection:
        jetstream = connection.jetstream()
        await jetstream.add_stream(name=SUBJECT, subjects=[SUBJECT])
        yield jetstream`,
    variable: 'jetstream',
    type: 'JetStreamContext',
    open: 'connect()',
    send: 'await jetstream.publish(SUBJECT, json.dumps(item).encode())',
  },
  consumer: {
    standard: ['from contextlib import suppress'],
    imports: ['import nats'],
    definitions: 'SUBJECT = "items"',
    consume: `async with await nats.connect(ADDRESS) as connection:
    jetstream = connection.jetstream()
    await jetstream.add_stream(name=SUBJECT, subjects=[SUBJECT])
    subscription = await jetstream.pull_subscribe(SUBJECT, durable=GROUP)
    while True:
        with suppress(nats.errors.TimeoutError):  # nothing new
            for message in await subscription.fetch(timeout=10):
                await handle(json.loads(message.data))
                await message.ack()`,
  },
}
