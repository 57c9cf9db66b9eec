import { describe, expect, it } from 'vitest'
import type { BusSystem } from '../../../src/contract/bus.ts'
import type { LabEvent } from '../../../src/contract/events.ts'
import { bus, type BrokerView, type GroupView } from '../../../src/views/reducers/index.ts'
import { listPublishChannels, defaultMessage } from '../../../src/page/panels/bus/channels.ts'
import { groupText } from '../../../src/page/panels/bus/groups.ts'
import { listReaderLags, listPendingReaders } from '../../../src/page/panels/bus/lag.ts'

const group = (members: GroupView['members'], more: Partial<GroupView> = {}): GroupView => ({
  name: 'g',
  generation: 3,
  state: 'Stable',
  reason: '',
  members,
  rebalances: 0,
  ...more,
})
const member = (id: string, process: string, ...owns: string[]) => ({ id, process, owns })

describe('a group in the words of its system', () => {
  it.each<[BusSystem, string]>([
    ['kafka', '2 consumers, a reads orders/0; b reads orders/0.'],
    ['nats', 'a and b listen to orders/0. Each message goes to one of them.'],
    ['redis', '2 consumers: ann (a) and b.'],
  ])('%s', (system, text) => {
    expect(
      groupText(
        system,
        group([member(system === 'redis' ? 'ann' : '1/2', 'a', 'orders/0'), member('b', 'b', 'orders/0')]),
      ),
    ).toBe(text)
  })

  it('with one member, with none, and while it rebalances', () => {
    expect(groupText('kafka', group([member('1', 'a', 'orders/0', 'orders/1')]))).toBe(
      '1 consumer, reads all 2 partitions.',
    )
    expect(groupText('kafka', group([], { state: 'Empty' }))).toBe('no consumers.')
    expect(groupText('kafka', group([member('1', 'a')], { state: 'PreparingRebalance' }))).toBe(
      'rebalancing, 1 consumer, reads nothing yet.',
    )
  })
})

function broker(system: BusSystem, ...facts: Record<string, unknown>[]): BrokerView {
  const events = facts.map(
    (fact, seq) =>
      ({
        seq,
        t: seq,
        process: 'broker',
        system,
        from: '',
        key: null,
        headers: [],
        body: { text: '', size: 0 },
        by: '',
        change: 'created',
        detail: {},
        ...fact,
      }) as unknown as LabEvent,
  )
  return bus.apply(bus.create(), events).brokers.get('broker')!
}

describe('a message by hand begins', () => {
  it('with a topic, not with one that Kafka keeps for itself', () => {
    const kafka = broker(
      'kafka',
      ...['__consumer_offsets', 'orders'].map((name) => ({
        kind: 'bus.channel',
        what: 'topic',
        name,
        detail: { partitions: 1 },
      })),
    )
    expect([listPublishChannels(kafka), defaultMessage(kafka).channel]).toEqual([['orders'], 'orders'])
  })

  it('with a subject that was used, not with the name of a stream or a key of a bucket', () => {
    const nats = broker(
      'nats',
      { kind: 'bus.channel', what: 'stream', name: 'ORDERS' },
      { kind: 'bus.produce', message: 1, channel: '$KV.carts.ann', queues: ['KV_carts'], offset: 1 },
      { kind: 'bus.produce', message: 2, channel: 'orders.new', queues: ['ORDERS'], offset: 1 },
    )
    expect([listPublishChannels(nats), defaultMessage(nats).channel]).toEqual([['orders.new'], 'orders.new'])
  })

  it('with a queue or a topic of AWS, not with a function that a topic calls', () => {
    const aws = broker('aws', ...['queue', 'topic'].map((what) => ({ kind: 'bus.channel', what, name: `a ${what}` })), {
      kind: 'bus.produce',
      message: 1,
      channel: 'a topic',
      queues: ['a queue', 'payments'],
    })
    expect(listPublishChannels(aws)).toEqual(['a queue', 'a topic'])
  })

  it('with a queue by way of the default exchange', () => {
    const rabbit = broker(
      'rabbitmq',
      { kind: 'bus.channel', what: 'exchange', name: '' },
      { kind: 'bus.channel', what: 'exchange', name: 'shop' },
      { kind: 'bus.channel', what: 'queue', name: 'bills' },
    )
    expect([listPublishChannels(rabbit), defaultMessage(rabbit)]).toEqual([
      ['shop'],
      { channel: '', routing: 'bills', key: null, headers: [], body: '' },
    ])
  })
})

describe('[B6] lag', () => {
  const brokerOf = (...facts: object[]): BrokerView =>
    bus
      .apply(
        bus.create(),
        facts.map((fact, seq) => ({ seq, t: seq, process: 'broker', ...fact }) as LabEvent),
      )
      .brokers.get('broker')!
  const made = { kind: 'bus.produce', from: 'shop', key: null, headers: [], body: { text: '', size: 0 } }

  it('is told of each Kafka group, and a message waits for the slower one', () => {
    const place = { system: 'kafka', channel: 'orders', partition: 0 }
    const deliver = (queue: string, offset: number) => ({
      kind: 'bus.deliver',
      ...place,
      message: offset + 1,
      queue,
      to: `${queue}-1`,
      offset,
      attempt: 1,
    })
    const commit = (queue: string, offset: number) => ({
      kind: 'bus.ack',
      ...place,
      message: 0,
      queue,
      from: `${queue}-1`,
      offset,
      outcome: 'commit',
    })
    const broker = brokerOf(
      ...[0, 1, 2].map((offset) => ({ ...made, ...place, message: offset + 1, offset })),
      deliver('shipping', 0),
      commit('shipping', 1),
      ...[0, 1, 2].map((offset) => deliver('mails', offset)),
      commit('mails', 3),
    )
    expect(listReaderLags(broker.lanes.get('orders/0')!)).toEqual([
      { reader: 'shipping', waiting: 2 },
      { reader: 'mails', waiting: 0 },
    ])
    expect(broker.list.map((message) => listPendingReaders(broker, message))).toEqual([[], ['shipping'], ['shipping']])
  })
})
