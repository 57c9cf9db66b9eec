import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { labEventSchema, type LabEvent } from '../../../src/contract/events.ts'
import {
  bus,
  countAt,
  describeEvent,
  exchanges,
  exchangesAt,
  faults,
  fold,
  createFoldSnapshots,
  logs,
  problems,
  timeline,
  topology,
  traces,
  type ExchangeLookup,
  type Reducer,
  type View,
} from '../../../src/views/reducers/index.ts'
import { callLines } from '../../../src/page/panels/http/Calls.tsx'
import { getRequestOutcome } from '../../../src/page/panels/http/history.ts'
import busLog from '../../page/panels/harness/bus-log.json'
import natsLog from '../../page/panels/harness/nats-log.json'
import { generateLog } from './generate.ts'

const reducers: [string, Reducer<View>][] = Object.entries({
  exchanges,
  faults,
  logs,
  problems,
  timeline,
  topology,
  traces,
}) as never
const log = generateLog(600, 3)

describe.each(reducers)('%s', (_name, reducer) => {
  it('is the same in one batch and in many', async () => {
    const whole = reducer.apply(reducer.create(), log)
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 0, max: log.length }), { maxLength: 20 }), (cuts) => {
        const state = reducer.create()
        const bounds = [0, ...cuts.sort((a, b) => a - b), log.length]
        for (let i = 1; i < bounds.length; i++) reducer.apply(state, log.slice(bounds[i - 1], bounds[i]))
        expect(state).toEqual(whole)
      }),
      { numRuns: 40 },
    )
  })

  it('is the same at a moment, whether reached by going on or by going back', async () => {
    const kept = createFoldSnapshots(47)
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 0, max: log.length }), { minLength: 1, maxLength: 8 }), (moves) => {
        const wandering = fold(reducer, log, kept)
        for (const count of moves) wandering.at(count)
        expect(wandering.at(moves.at(-1)!)).toEqual(reducer.apply(reducer.create(), log, 0, moves.at(-1)))
      }),
      { numRuns: 40 },
    )
  })
})

describe('going back', () => {
  it.each(Object.entries({ bus, faults, topology }))(
    'in %s takes in only what came after the last state that was kept',
    (_name, reducer) => {
      const taken: number[] = []
      const counted: Reducer<View> = {
        ...(reducer as Reducer<View>),
        apply: (state, events, from = 0, to = events.length) => {
          taken.push(to - from)
          return (reducer as Reducer<View>).apply(state, events, from, to)
        },
      }
      const kept = createFoldSnapshots<View>(50)
      fold(counted, log, kept).at(log.length)
      taken.length = 0
      const past = fold(counted, log, kept)
      for (const count of [520, 130, 555, 20]) past.at(count)
      expect(taken).toEqual([20, 30, 5, 20])
    },
  )
})

describe('the generated log', () => {
  it('is one that the contract allows, and is told in words', () => {
    for (const event of log) {
      expect(labEventSchema.safeParse(event).error).toBeUndefined()
      expect(describeEvent(event)).not.toMatch(/undefined|NaN/)
    }
    expect(log.map((e) => e.seq)).toEqual(log.map((_, i) => i))
    expect(log.every((e, i) => i === 0 || e.t >= log[i - 1]!.t)).toBe(true)
  })

  it('is found by time', () => {
    const t = log[300]!.t
    expect(countAt(log, t)).toBe(log.filter((e) => e.t <= t).length)
  })
})

describe('the bus', () => {
  const system = 'rabbitmq'
  const queue = fc.constantFrom('a', 'b')
  const message = fc.integer({ min: 1, max: 12 })
  const fact = fc.oneof(
    fc.record({
      kind: fc.constant('bus.produce'),
      message,
      channel: fc.constant('shop'),
      queues: fc.uniqueArray(queue, { minLength: 1 }),
    }),
    fc.record({
      kind: fc.constant('bus.deliver'),
      message,
      queue,
      attempt: fc.integer({ min: 1, max: 3 }),
      to: fc.constant('billing'),
    }),
    fc.record({
      kind: fc.constant('bus.ack'),
      message,
      queue,
      outcome: fc.constantFrom('ack', 'nack', 'reject'),
      from: fc.constant('billing'),
    }),
    fc.record({
      kind: fc.constantFrom('bus.requeue', 'bus.dead', 'bus.drop'),
      message,
      queue,
      reason: fc.constantFrom('expired', 'replaced'),
      target: fc.constant('dead'),
    }),
  )
  const facts = fc.uniqueArray(fact, {
    maxLength: 60,
    selector: (one) => (one.kind === 'bus.produce' ? `produce ${one.message}` : one),
  })
  const logs = fc.oneof(
    fc.constantFrom(busLog, natsLog).map((all) => all as unknown as LabEvent[]),
    facts.map((all) =>
      all.map(
        (one, seq) =>
          ({
            seq,
            t: Math.floor(seq / 6),
            process: 'mq',
            system,
            key: null,
            headers: [],
            body: { text: '', size: 0 },
            from: 'orders',
            ...one,
          }) as unknown as LabEvent,
      ),
    ),
  )

  it('[B3] is the same at a moment, whether reached by going on or by going back', async () => {
    await fc.assert(
      fc.property(
        logs,
        fc.integer({ min: 1, max: 60 }),
        fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { minLength: 1, maxLength: 8 }),
        (events, every, moves) => {
          const kept = createFoldSnapshots<ReturnType<typeof bus.create>>(every)
          const [now, past] = [fold(bus, events, kept), fold(bus, events, kept)]
          now.at(events.length)
          for (const move of moves) {
            const count = Math.round(move * events.length)
            expect(past.at(count)).toEqual(bus.apply(bus.create(), events, 0, count))
          }
          expect(now.at(events.length)).toEqual(bus.apply(bus.create(), events))
        },
      ),
      { numRuns: 150 },
    )
  })
})

describe('exchanges at a moment', () => {
  it('[U16] are those that the log had told of by then, though the whole log was read', async () => {
    const all = generateLog(1500, 5)
    const whole = exchanges.apply(exchanges.create(), all)
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: all.length }), (count) => {
        const [then, back] = [exchanges.apply(exchanges.create(), all, 0, count), exchangesAt(whole, count)]
        const told = (lookup: ExchangeLookup) =>
          whole.list.map(({ id, command }) => {
            const exchange = lookup.byId.get(id)
            return [
              exchange && callLines(exchange, lookup),
              exchange?.response,
              command === null ? null : getRequestOutcome({ id: command, t: 0 } as never, lookup).kind,
              lookup.refused.get(command ?? ''),
            ]
          })
        expect(told(back)).toEqual(told(then))
      }),
      { numRuns: 40 },
    )
  })
})
