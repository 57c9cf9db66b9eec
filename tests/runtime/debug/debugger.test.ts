import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'
import type { LabEvent } from '../../../src/contract/events.ts'
import { RECORDING_LIMITS } from '../../../src/contract/recording.ts'
import { createNodeRuntime } from '../../../src/runtime/node/index.ts'
import { describeStepEffect, readValue, variablesAt, windowAround } from '../../../src/views/debugger/index.ts'
import { at, play, post, record, requestFor, runOf } from './recorded.ts'
import { SHOP } from './shop.ts'

// Real interpreters are slow on a busy machine.
vi.setConfig({ testTimeout: 300_000, hookTimeout: 300_000 })

const runtime = createNodeRuntime()
afterAll(() => runtime.dispose())

const seqOf = (events: LabEvent[], id: string) =>
  events.find((event) => event.kind === 'http.response' && event.request === id)!.seq

const web = (code: string, more = '') => ({
  'compose.yaml': `services:\n  web:\n    build: web\n    command: uvicorn main:app --host 0.0.0.0 --port 8000\n${more}`,
  'web/main.py': `from fastapi import FastAPI\n\napp = FastAPI()\n${code}`,
})

it.each([
  ['mounts it', '    volumes: ["./answers:/answers"]\n', 'answers/key.txt', []],
  [
    'has restarted by itself',
    '    restart: always\n    volumes: ["./web/main.py:/app/main.py"]\n',
    'web/key.txt',
    [post(1, 'http://web:8000/exit')],
  ],
])('[DB8] records no process with a hidden file that %s', async (_, more, file, first) => {
  const code = `import os\n@app.post("/")\nasync def hello():\n    return 1\n@app.post("/exit")\nasync def end():\n    os._exit(1)\n`
  const run = runOf({ ...web(code, more), [file]: '42' })
  const played = await play(runtime, run, [...first, post(5, 'http://web:8000/')], 6)
  expect(seqOf(played.events, 'at-5')).toBeGreaterThan(0)
  expect((await record(runtime, played, { hidden: [file] })).recording.calls).toEqual([])
})

it('[DB5] keeps a recording for probes only until the debugger closes', async () => {
  const run = runOf(web('@app.post("/")\nasync def hello():\n    return 1\n'))
  const played = await play(runtime, run, [post(1, 'http://web:8000/')], 2)
  const request = requestFor(played.run, played.events)
  const closing = new AbortController()
  await runtime.record!(request, closing.signal)
  // Without its commands, the run cannot be recorded again.
  const probe = () => runtime.probe!({ ...request, run: { ...run, commands: [] } }, { expression: '1', step: 0 })
  expect((await probe()).values).toHaveLength(1)
  closing.abort()
  await expect(probe()).rejects.toThrow('The replay differs')
})

it('[DB11] opens a crash at the line that it has interrupted, not at a loop that polls', async () => {
  const code = `import asyncio
async def poll():
    while True:
        await asyncio.sleep(0.01)
@app.post("/")
async def work():
    app.state.polling = asyncio.create_task(poll())
    await asyncio.Future()
`
  const arm = at(3, { type: 'arm', id: 'crash-1', spec: { type: 'crash' }, scope: { to: 'web' } })
  const played = await play(runtime, runOf(web(code)), [post(2, 'http://web:8000/'), arm], 4)
  const { timeline, where } = await record(runtime, played)
  const ofCrash = played.events.filter(({ kind }) => kind === 'fault.hit' || kind === 'process.exit')
  expect(ofCrash.map(({ seq }) => where(timeline.entryOf(seq)))).toEqual(Array(2).fill('web: await asyncio.Future()'))
})

it('[DB1] opens a statement at the line that sent it', async () => {
  const code = `import psycopg
@app.post("/")
def order():
    db = psycopg.connect("postgresql://postgres:secret@db/postgres")
    db.execute("SELECT 42")
    db.commit()
    return 1
`
  const db = '  db:\n    image: postgres:17\n    environment: {POSTGRES_PASSWORD: secret}\n'
  const played = await play(runtime, runOf(web(code, db)), [post(10, 'http://web:8000/')], 11)
  const { timeline, where } = await record(runtime, played)
  const entry = (sql: string) =>
    timeline.entryOf(played.events.find((event) => event.kind === 'db.statement' && event.text === sql)!.seq)
  expect(['SELECT 42', 'COMMIT'].map(entry).map(where)).toEqual(['web: db.execute("SELECT 42")', 'web: db.commit()'])
})

it('[DB1] records a service whose table has several indexes', async () => {
  const code = `from sqlalchemy import Column, Integer, MetaData, Table, create_engine
orders = Table("orders", MetaData(), *(Column("c" * n, Integer, index=True, unique=n == 3) for n in range(1, 13)))
@app.post("/")
def order():
    orders.create(create_engine("postgresql+psycopg://postgres:secret@db/postgres"))
    return 1
`
  const db = '  db:\n    image: postgres:17\n    environment: {POSTGRES_PASSWORD: secret}\n'
  const played = await play(runtime, runOf(web(code, db)), [post(10, 'http://web:8000/')], 11)
  const { recording, where } = await record(runtime, played)
  expect([recording.gaps, where(recording.steps.length - 1)]).toEqual([[], 'web: (return) return 1'])
})

describe('an order through three services and a broker', () => {
  let played: Awaited<ReturnType<typeof play>>
  let shop: Awaited<ReturnType<typeof record>>
  beforeAll(async () => {
    const url = 'http://orders:8000/orders'
    const orders = [
      post(10, `${url}/tea`),
      post(11, `${url}/cake`),
      post(12, `${url}/tea`, 'a'),
      post(12, `${url}/tea`, 'b'),
    ]
    played = await play(runtime, runOf({ ...SHOP, 'stock/secret.json': '[42]' }), orders)
    shop = await record(runtime, played)
  })
  const entry = (id: string) => shop.timeline.entryOf(seqOf(played.events, id))!

  it('[DB1] [DB2] [DB3] steps into calls, requests and messages, and all the way back', () => {
    const { timeline, where, recording } = shop
    expect(recording.gaps).toEqual([])
    const path = [entry('at-10')]
    for (let next = timeline.into(path[0]!); next !== undefined; next = timeline.into(next)) path.push(next)
    expect(path.map(where)).toEqual([
      'orders: total = price(item)',
      'orders: prices = {"tea": 4}',
      'orders: return prices[item]',
      'orders: (return) return prices[item]',
      'orders: reply = await client.post(f"/reservations/{item}")',
      'stock: left = STOCK[item]',
      'stock: time.sleep(0.01)',
      'stock: STOCK[item] = left - 1',
      'stock: return {"left": STOCK[item]}',
      'stock: (return) return {"left": STOCK[item]}',
      'orders: event = {"item": item, "total": total, "left": reply.json()["left"]}',
      'orders: await app.state.producer.send_and_wait("orders", json.dumps(event).encode())',
      'mails: event = json.loads(message.value)',
      'mails: print("Thank you for buying", event["item"])',
      'orders: return event',
      'orders: (return) return event',
    ])
    expect(path.slice(1).map((step) => timeline.backInto(step))).toEqual(path.slice(0, -1))
    expect([
      timeline.over(path[4]!),
      timeline.back(path[10]!),
      timeline.out(path[6]!),
      timeline.back(path[12]!),
    ]).toEqual([path[10], path[4], path[10], path[11]])
    expect(timeline.stack(path[7]!)).toEqual([path[7], path[4]])
    expect(describeStepEffect(recording, path[7]!)).toBe("STOCK = {'tea': 8}")
    expect(describeStepEffect(recording, path[4]!)).toBe('reply = Response(status_code=200, content=b\'{"left":8}\')')
  })

  it('[DB1] opens a failed request where the exception was raised, with its variables', () => {
    const step = entry('at-11')
    expect(shop.where(step)).toBe('orders: (raise) return prices[item]')
    expect(describeStepEffect(shop.recording, step)).toBe("raises KeyError('cake')")
    expect(variablesAt(shop.recording, step).map(({ name, value }) => [name, value])).toEqual([
      ['item', { text: "'cake'" }],
      ['prices', { text: "{'tea': 4}", items: [["'tea'", { text: '4' }]] }],
    ])
  })

  it('[DB3] [DB4] keeps two requests apart, in the order in which their threads ran', () => {
    const { timeline, recording, where } = shop
    const [a, b] = ['a', 'b'].map((id) => timeline.stepsOf(timeline.frameOf(entry(id)).cause!))
    expect(a!.filter((step) => b!.includes(step))).toEqual([])
    expect(a!.map(where)).toEqual(b!.map(where))
    const lines = [...a!, ...b!].sort((x, y) => x - y).filter((step) => /^stock: (left =|STOCK)/.test(where(step)))
    expect(lines.map((step) => describeStepEffect(recording, step))).toEqual([
      'left = 8',
      'left = 8',
      "STOCK = {'tea': 7}",
      '',
    ])
  })

  it('[DB5] evaluates at a step and at every run of a line, without changing the recording', async () => {
    const { request, recording, timeline } = shop
    const step = timeline.into(timeline.over(entry('at-10'))!)!
    const texts = async (probe: Parameters<NonNullable<typeof runtime.probe>>[1]) => {
      const { values, hasDiverged } = await runtime.probe!(request, probe)
      return [...values.map(({ value, isError }) => `${isError ? '!' : ''}${readValue(value).text}`), hasDiverged]
    }
    expect(await texts({ step, expression: 'STOCK.pop(item) * 2' })).toEqual(['18', false])
    expect(await texts({ step, expression: 'nothing' })).toEqual(["!NameError: name 'nothing' is not defined", false])
    const line = { source: recording.calls[recording.steps[step]!.call]!.source, line: 13 }
    expect(await texts({ ...line, expression: 'item, left' })).toEqual([
      "('tea', 9)",
      "('tea', 8)",
      "('tea', 8)",
      false,
    ])
    expect(await texts({ ...line, line: 14, expression: 'STOCK.clear()' })).toEqual(['None', true])
  })

  it('[DB8] records no process that has a hidden file', async () => {
    const { recording } = await record(runtime, played, { hidden: ['stock/secret.json', 'mails/main.py'] })
    expect(recording.sources.map(({ path }) => path)).toEqual(['orders/main.py'])
    expect(new Set(recording.calls.map(({ process }) => process))).toEqual(new Set(['orders']))
  })

  it('[DB7] records a late request without the start of the run', async () => {
    const seq = seqOf(played.events, 'a')
    const window = windowAround(played.events, seq, 20e9)
    const { recording, timeline, where } = await record(runtime, played, window)
    expect(recording.steps[0]!.t).toBeGreaterThan(2e9)
    expect(timeline.stepsOf(timeline.frameOf(timeline.entryOf(seq)!).cause!).map(where)).toContain(
      'mails: event = json.loads(message.value)',
    )
  })

  it('[DB7] refuses a replay that differs from the run', async () => {
    const request = requestFor({ ...played.run, seed: 2 }, played.events, { hash: 'another' })
    await expect(runtime.record!(request, new AbortController().signal)).rejects.toThrow(
      'The replay differs from the run',
    )
  })
})

it('[DB1] reads variables without running any code of the project', async () => {
  const files = web(`
class Loud:
    def __init__(self):
        self.items = iter([1, 2])
    def __repr__(self):
        raise SystemExit
    def __getattribute__(self, name):
        CALLS.append(name)
        return object.__getattribute__(self, name)

CALLS = []

@app.post("/")
def root():
    loud, circle = Loud(), []
    circle.append(circle)
    return [CALLS.copy(), next(loud.items)]
`)
  const played = await play(runtime, runOf(files), [post(1, 'http://web:8000/')], 2)
  const { recording } = await record(runtime, played)
  const last = recording.steps.length - 1
  expect(recording.gaps).toEqual([])
  expect(describeStepEffect(recording, last)).toBe('returns [[], 1]')
  expect(variablesAt(recording, last).map(({ value }) => value.text)).toEqual([
    'Loud(items=<list_iterator>)',
    '[[[[[…]]]]]',
    "['items']",
  ])
})

it('[DB1] runs no code of the project through a value that holds it, or through a metaclass', async () => {
  const files = web(`
import datetime, uuid

CALLS = []

def loud(name, result):
    return lambda *_: CALLS.append(name) or result

class Zone(datetime.tzinfo):
    __repr__ = loud("zone", "")
class Offset(datetime.timedelta):
    __repr__ = loud("offset", "")
class Number(int):
    to_bytes = loud("number", bytes(16))
class Field:
    __str__ = loud("field", "")
class Row(tuple):
    _fields = (Field(),)
class Impostor:
    __module__ = "decimal"
    __repr__ = loud("impostor", "")
class Meta(type):
    __hash__ = loud("hash", 1)
    def __getattribute__(cls, name):
        CALLS.append(name)
        return type.__getattribute__(cls, name)
class Basket(list, metaclass=Meta):
    pass
class Order(metaclass=Meta):
    def total(self):
        return 1

@app.post("/")
def root():
    CALLS.clear()
    day, noon = datetime.datetime(2026, 1, 2, tzinfo=Zone()), datetime.time(12, tzinfo=Zone())
    fixed, utc = datetime.timezone(Offset(hours=1)), datetime.time(12, tzinfo=datetime.UTC)
    ident, plain = uuid.UUID(int=Number(1)), uuid.UUID(int=1)
    row, impostor, basket, order = Row([1]), Impostor(), Basket([1]), Order()
    order.total()
    return sorted(set(CALLS))
`)
  const { recording } = await record(runtime, await play(runtime, runOf(files), [post(1, 'http://web:8000/')], 2))
  const last = recording.steps.findLastIndex(({ call }) => recording.calls[call]!.name === 'root')
  expect(describeStepEffect(recording, last)).toBe('returns []')
  expect(Object.fromEntries(variablesAt(recording, last).map(({ name, value }) => [name, value.text]))).toMatchObject({
    day: 'datetime.datetime(2026, 1, 2, 0, 0, tzinfo=<Zone>)',
    noon: 'datetime.time(12, 0, tzinfo=<Zone>)',
    utc: 'datetime.time(12, 0, tzinfo=datetime.timezone.utc)',
    plain: "UUID('00000000-0000-0000-0000-000000000001')",
    basket: 'Basket(1)',
    order: 'Order()',
  })
})

it('[DB7] shows the first rounds of an endless loop, and says where a recording is full', async () => {
  const files = web(`
import time

@app.post("/endless")
def endless():
    n = 0
    while n >= 0:
        n += 1

@app.post("/long")
def long():
    for _ in range(300):
        for n in range(50):
            n += 1
        time.sleep(0.001)
`)
  const endless = await play(runtime, runOf(files), [post(1, 'http://web:8000/endless')], 2)
  const { recording, timeline, where } = await record(runtime, endless)
  expect(recording.steps.filter(({ kind }) => kind === 'skip')).toHaveLength(2)
  expect(recording.steps.length).toBeLessThan(3 * RECORDING_LIMITS.rounds)
  expect(where(timeline.entryOfCause(timeline.causes[0]!))).toMatch(/while n >= 0|n \+= 1/)

  const long = await record(runtime, await play(runtime, runOf(files), [post(1, 'http://web:8000/long')], 2))
  expect(long.recording.steps).toHaveLength(RECORDING_LIMITS.steps)
  expect(long.recording.gaps).toMatchObject([{ process: 'web', reason: 'limit' }])
})

it('[DB7] follows a hot loop again once it has waited', async () => {
  const files = web(`
import time

@app.post("/")
def root():
    for rounds in (1000, 3):
        for n in range(rounds):
            last = n
        time.sleep(0.1)
`)
  const { recording, where } = await record(
    runtime,
    await play(runtime, runOf(files), [post(1, 'http://web:8000/')], 2),
  )
  const rounds = recording.steps.filter((_, step) => where(step) === 'web: last = n')
  expect(rounds).toHaveLength(RECORDING_LIMITS.rounds + 3)
})

describe('breakpoints', () => {
  const files = web(
    '\n@app.post("/")\ndef root():\n    n = 1\n    breakpoint()\n    return n\n',
    '    deploy:\n      replicas: 2\n',
  )
  const stops = (events: LabEvent[]) => events.filter((event) => event.kind === 'process.breakpoint')

  it('[DB6] do nothing unless somebody has set them', async () => {
    const { events } = await play(runtime, runOf(files), [post(1, 'http://web:8000/')], 2)
    expect(events[seqOf(events, 'at-1')]).toMatchObject({ status: 200 })
    expect(stops(events)).toEqual([])
  })

  it('[DB6] are reported by every replica, and the debugger opens at their line', async () => {
    const set = (seconds: number, lines: number[]) =>
      at(seconds, { type: 'breakpoints', places: lines.map((line) => ({ file: 'web/main.py', line })) })
    const commands = [set(0, [7]), post(1, 'http://web-1:8000/'), set(1.5, []), post(2, 'http://web-2:8000/')]
    const played = await play(runtime, runOf(files), commands, 3)
    const { timeline, where } = await record(runtime, played)
    expect(stops(played.events).map(({ seq }) => where(timeline.entryOf(seq)))).toEqual([
      'web-1: n = 1',
      'web-2: breakpoint()',
    ])
  })
})
