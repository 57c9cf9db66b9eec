import { expect, it } from 'vitest'
import type { FaultScope, FaultSpec } from '../../../src/contract/faults.ts'
import type { Work } from '../../../src/contract/process.ts'
import { MS } from '../../../src/lib/time.ts'
import {
  faultHits,
  faults,
  findHoldingFault,
  traces,
  type Reducer,
  type View,
} from '../../../src/views/reducers/index.ts'
import { booted, get, str, text, type Script } from '../../kernel/fake-process.ts'
import { echoServer, http } from '../../kernel/scripts.ts'

/** Passes /pay on to payments, over a connection that it keeps. To any other request it never responds. */
const orders: Script<{ work?: Work; isConnected?: boolean }> = {
  memory: () => ({}),
  step({ inputs, out, now, memory }) {
    const call = () => out({ kind: 'send', fd: 1, bytes: text('GET / HTTP/1.1\r\n\r\n'), work: memory.work! })
    for (const input of inputs) {
      if (input.kind === 'start') out({ kind: 'listen', port: 8000 })
      else if (input.kind === 'connected') {
        memory.isConnected = true
        call()
      } else if (input.kind === 'data' && input.fd === 1)
        out({ kind: 'send', fd: memory.work!.fd, bytes: text(http(200, 'paid')) })
      else if (input.kind === 'data' && str(input.bytes).startsWith('GET /pay')) {
        memory.work = { fd: input.fd, at: now }
        if (memory.isConnected) call()
        else out({ kind: 'connect', fd: 1, host: 'payments', port: 8000, work: memory.work })
      }
    }
  },
}

const CUT: FaultSpec = { type: 'partition' }
const OWN = { from: 'client', to: 'orders' }
const DOWN = { from: 'orders', to: 'payments' }

async function openLab() {
  const world = await booted({ scripts: { orders, payments: echoServer() } })
  const { events } = world.log
  const view = <S extends View>(reducer: Reducer<S>): S => reducer.apply(reducer.create(), events)
  let now = 0
  const wait = (ms: number) => world.runUntil((now += ms * MS))
  await wait(100)
  return {
    wait,
    inject: (id: string, spec: FaultSpec, scope: FaultScope) => world.apply({ type: 'arm', id, spec, scope }),
    clear: (id: string) => world.apply({ type: 'clear', id }),
    /** Returns a function that says what holds the request now, or held it until it failed. */
    send(path: string): () => string | undefined {
      const seq = events.length
      world.apply(get(`http://orders:8000${path}`))
      return () => {
        const known = { events, traces: view(traces), faults: view(faults), hits: view(faultHits) }
        const span = known.traces.roots.find((root) => root.seq === seq)!
        const hold = findHoldingFault(span, { ...known, now: span.end === null ? now : span.end - 1 })
        return hold && `${hold.fault.id}: ${hold.from} to ${hold.to}`
      }
    },
  }
}

const HOLDING: FaultSpec[] = [
  CUT,
  { type: 'partition', hold: true },
  { type: 'partition', direction: 'from' },
  { type: 'timeout', timeout: 0 },
  { type: 'timeout', direction: 'downstream' },
  { type: 'latency', latency: 20_000 },
  { type: 'loss', percent: 100 },
  { type: 'http_delay', fixedDelay: 60_000 },
  { type: 'hang' },
]
const PLACES = [
  { place: 'its own link', scope: OWN, isWarm: false },
  { place: 'a new connection further down', scope: DOWN, isWarm: false },
  { place: 'a kept-alive connection further down', scope: DOWN, isWarm: true },
]

it.each(HOLDING.flatMap((spec) => PLACES.map((place) => ({ spec, ...place }))))(
  '[F37] $spec on $place holds a request, while it waits and once it has timed out',
  async ({ spec, scope, isWarm }) => {
    const lab = await openLab()
    if (isWarm) lab.send('/pay')
    await lab.wait(100)
    lab.inject('f', spec, spec.type === 'hang' ? { to: scope.to } : scope)
    const holder = lab.send('/pay')
    await lab.wait(2000)
    expect(holder()).toBe(`f: ${scope.from} to ${scope.to}`)
    await lab.wait(30_000)
    lab.clear('f')
    await lab.wait(60_000)
    expect(holder()).toBe(`f: ${scope.from} to ${scope.to}`)
  },
)

it.each([false, true])('[F37] a fault that holds another request is not named (kept alive: %s)', async (isWarm) => {
  const lab = await openLab()
  if (isWarm) lab.send('/pay')
  await lab.wait(100)
  lab.inject('f', CUT, DOWN)
  const [other, held] = [lab.send('/sleep'), lab.send('/pay')]
  await lab.wait(2000)
  expect([other(), held()]).toEqual([undefined, 'f: orders to payments'])
})

it.each<[FaultSpec, FaultScope]>([
  [{ type: 'latency', latency: 50 }, OWN],
  [{ type: 'latency', latency: 300 }, OWN],
  [{ type: 'http_delay', fixedDelay: 500 }, OWN],
  [{ type: 'hang' }, { to: 'payments' }],
])('[F37] %j is not blamed for a service that does not respond', async (spec, scope) => {
  const lab = await openLab()
  lab.inject('f', spec, scope)
  const holder = lab.send('/sleep')
  await lab.wait(2000)
  expect(holder()).toBeUndefined()
  await lab.wait(30_000)
  expect(holder()).toBeUndefined()
})

it('[F37] a fault on some connections is named for those alone', async () => {
  const lab = await openLab()
  lab.inject('f', CUT, { ...OWN, toxicity: 0.5 })
  const holders = Array.from({ length: 12 }, () => lab.send('/sleep'))
  await lab.wait(2000)
  expect(new Set(holders.map((holder) => holder()))).toEqual(new Set([undefined, 'f: client to orders']))
})

it('[F37] a cut comes before a delay, and still counts until its packets are sent again', async () => {
  const lab = await openLab()
  lab.inject('slow', { type: 'latency', latency: 10 }, OWN)
  lab.inject('cut', CUT, OWN)
  const holder = lab.send('/sleep')
  await lab.wait(4000)
  expect(holder()).toBe('cut: client to orders')
  lab.clear('cut')
  await lab.wait(100)
  expect(holder()).toBe('cut: client to orders')
  await lab.wait(10_000)
  expect(holder()).toBeUndefined()
})

it('[F37] a resolver that does not respond holds the request that asked it', async () => {
  const lab = await openLab()
  const earlier = lab.send('/sleep')
  lab.inject('f', { type: 'dns', action: 'timeout' }, {})
  const later = lab.send('/sleep')
  await lab.wait(2000)
  expect([earlier(), later()]).toEqual([undefined, 'f: client to orders'])
})
