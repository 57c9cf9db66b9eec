import { expect, it, onTestFinished } from 'vitest'
import { textOf } from '../../process/sandbox.ts'
import { at, runRequest } from '../../runtime/labs.ts'
import { savingRuntime, SavingRun, SERVE_MAIN } from '../../runtime/saved.ts'

const COMPOSE = `services:
  db:
    image: postgres:17
    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: secret}
    healthcheck: {test: [CMD, pg_isready], interval: 1s}
    volumes: ["data:/var/lib/postgresql/data"]
  kafka:
    image: apache/kafka:4.0.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  web:
    build: web
    command: uvicorn main:app --log-level warning
    depends_on: {db: {condition: service_healthy}}
volumes: {data: {}}
`

/** At the checkpoint it has an open transaction, prepared statements, a loaded library and a consumer in a group. */
const PROGRAM = `
import asyncio, asyncpg
from aiokafka import AIOKafkaConsumer, AIOKafkaProducer

async def main():
    db = await asyncpg.connect('postgresql://shop:secret@db/shop')
    await db.execute("""
        create table items (n serial, luck float default random());
        create function total() returns int language plpgsql as 'begin return (select sum(n) from items); end'
    """)
    producer = AIOKafkaProducer(bootstrap_servers='kafka:9092')
    consumer = AIOKafkaConsumer('totals', bootstrap_servers='kafka:9092', group_id='g', auto_offset_reset='earliest')
    await producer.start()
    await consumer.start()
    async with db.transaction():
        for _ in range(10):
            luck = await db.fetchval('insert into items default values returning luck')
            await producer.send_and_wait('totals', b'%d' % await db.fetchval('select total()'))
            print((await consumer.getone()).value, luck)
            await asyncio.sleep(1)
    await asyncio.sleep(15)
    db = await asyncpg.connect('postgresql://shop:secret@db/shop')
    print('recovered', await db.fetchval('select total()'))
    await asyncio.sleep(99)
${SERVE_MAIN}`

it('[C5] PostgreSQL and Kafka continue in another engine, and the database recovers from a later crash', async () => {
  const [first, second] = [savingRuntime(), savingRuntime()]
  onTestFinished(() => [first, second].forEach((runtime) => runtime.dispose()))
  const commands = [at(22, { type: 'crash', process: 'db' }), at(24, { type: 'restart', process: 'db' })]
  const request = runRequest({ 'compose.yaml': COMPOSE, 'web/main.py': PROGRAM }, { commands })
  const original = await SavingRun.open(first, request)
  await original.reach(12)
  const inTransaction = await original.save()
  const own = original.events.filter(({ process }) => process === 'web')
  expect(textOf(own, 'stdout')).toMatch(/^b'1' (?!.*b'55')/s)
  await original.reach(23)
  const whileDown = await original.save()
  const hash = await original.hashAt(40)
  expect(textOf(original.events, 'stdout')).toContain('recovered 55')
  for (const stored of [inTransaction, whileDown]) {
    const resumed = await SavingRun.open(second, request, stored)
    expect([await resumed.hashAt(40), resumed.refusal]).toEqual([hash, null])
  }
})
