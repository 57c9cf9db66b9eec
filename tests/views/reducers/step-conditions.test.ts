import { describe, expect, it } from 'vitest'
import type { Condition } from '../../../src/contract/lesson-steps.ts'
import { metConditions } from '../../../src/views/reducers/index.ts'
import { script } from './events.ts'

const met = (condition: Condition, log: ReturnType<typeof script>) =>
  metConditions([condition])
    .apply(metConditions([condition]).create(), log.events)
    .met.has(0)
const get = { service: 'orders', method: 'GET', path: '/orders/7' }
const gets = (gets: Extract<Condition, { on: 'call' }>['gets']): Condition => ({ on: 'call', to: get, gets })
const slow = { spec: { type: 'latency' }, to: 'payments' } as const
const arm = (log: ReturnType<typeof script>, at: number, scope = { from: 'orders', to: 'payments' }) =>
  log.add(at, '', 'fault.arm', { id: 'f', spec: { type: 'latency', latency: 3000 }, scope })

describe('[D1] the log meets a condition', () => {
  it.each([
    [{ status: '200' }, true],
    [{ status: '2xx' }, true],
    [{ status: 'any' }, true],
    [{ status: '500' }, false],
    [{ status: 'none' }, false],
    [{ status: '200', within: 50 }, true],
    [{ status: '200', within: 49 }, false],
    [{ status: '200', after: 50 }, true],
    [{ status: '200', after: 51 }, false],
  ])('a response of 200 after 50 ms: %j is %s', (outcome, expected) => {
    const log = script()
    log.start(0, 'orders-1', 1, 'orders')
    log.response(60, 60, log.request(10, 12, 'client', 'orders-1'), 'client', 'orders-1')
    expect(met(gets(outcome), log)).toBe(expected)
  })

  it.each([
    [{ 'x-user': 'mia' }, true],
    [{ 'x-user': 'ben' }, false],
    [{ 'x-user': '' }, false],
    [{ cookie: '' }, true],
  ])('a request from Mia: %j is %s', (headers, expected) => {
    const log = script()
    const request = {
      id: 'r',
      method: 'GET',
      url: 'http://orders:8001/orders/7',
      headers: [['X-User', 'mia']],
      body: '',
    }
    log.add(1, '', 'command', { step: 1, command: { type: 'http', request } as never })
    log.add(2, 'client', 'client.failed', { request: 'r', error: 'refused' })
    expect(met({ on: 'call', to: { ...get, headers }, gets: { status: 'none' } }, log)).toBe(expected)
  })

  it('no response: a refused connection, and one that the caller gave up', () => {
    const refused = script()
    refused.add(1, '', 'command', {
      step: 1,
      command: {
        type: 'http',
        request: { id: 'r', method: 'GET', url: 'http://orders:8001/orders/7', headers: [], body: '' },
      },
    })
    refused.add(2, 'client', 'client.failed', { request: 'r', error: 'refused' })
    expect(met(gets({ status: 'none' }), refused)).toBe(true)
    const left = script()
    left.failed(9, left.request(1, 2, 'client', 'orders'), 'client', 'orders')
    expect(met(gets({ status: 'none' }), left)).toBe(true)
    expect(met(gets({ status: 'any' }), left)).toBe(false)
  })

  it('another request, and a health check of its own, are not meant', () => {
    const log = script()
    log.response(3, 3, log.request(1, 2, 'client', 'orders', { method: 'POST' }), 'client', 'orders')
    log.response(3, 3, log.request(1, 2, 'orders', 'orders'), 'orders', 'orders')
    expect(met(gets({ status: 'any' }), log)).toBe(false)
    expect(met({ on: 'call', to: { service: 'orders', method: 'POST' }, gets: { status: 'any' } }, log)).toBe(true)
  })

  it('a fault, as the lesson or as the map injects it, and its end', () => {
    const log = script()
    arm(log, 1)
    expect(met({ on: 'fault', is: 'armed', fault: slow }, log)).toBe(true)
    expect(met({ on: 'fault', is: 'armed', fault: { ...slow, to: 'orders' } }, log)).toBe(false)
    expect(met({ on: 'fault', is: 'cleared', fault: slow }, log)).toBe(false)
    log.add(2, '', 'fault.clear', { id: 'f', reason: 'command' })
    expect(met({ on: 'fault', is: 'cleared', fault: slow }, log)).toBe(true)
  })

  it('while a fault is active: when the request was sent, though it was cleared before the response', () => {
    const during = { ...gets({ status: '200' }), while: [slow] }
    const log = script()
    const early = log.request(1, 2, 'client', 'orders')
    arm(log, 3)
    log.response(4, 4, early, 'client', 'orders')
    expect(met(during, log)).toBe(false)
    const late = log.request(5, 6, 'client', 'orders')
    log.add(7, '', 'fault.clear', { id: 'f', reason: 'command' })
    log.response(8, 8, late, 'client', 'orders')
    expect(met(during, log)).toBe(true)
  })

  it('the life of a service, by its name or that of one of its processes', () => {
    const log = script()
    log.start(0, 'tracking-2', 1, 'tracking')
    log.add(1, 'tracking-2', 'process.exit', { code: 137, cause: 'crash', detail: '' })
    expect(met({ on: 'service', service: 'tracking', is: 'crashed' }, log)).toBe(true)
    expect(met({ on: 'service', service: 'tracking-2', is: 'crashed' }, log)).toBe(true)
    expect(met({ on: 'service', service: 'tracking', is: 'restarted' }, log)).toBe(false)
    log.start(2, 'tracking-2', 2, 'tracking')
    expect(met({ on: 'service', service: 'tracking', is: 'restarted' }, log)).toBe(true)
  })

  it('a message, by its exchange or its queue', () => {
    const log = script()
    log.add(1, 'rabbitmq', 'bus.produce', {
      system: 'rabbitmq',
      from: 'orders',
      message: 1,
      channel: '',
      queues: ['mails'],
      key: null,
      headers: [],
      body: { text: '', size: 0 },
    })
    log.add(2, 'rabbitmq', 'bus.dead', {
      system: 'rabbitmq',
      message: 1,
      channel: '',
      queue: 'mails',
      target: 'dead',
      reason: 'rejected',
    })
    expect(met({ on: 'message', channel: 'mails', is: 'sent' }, log)).toBe(true)
    expect(met({ on: 'message', channel: 'mails', is: 'dead-lettered' }, log)).toBe(true)
    expect(met({ on: 'message', channel: 'mails', is: 'delivered' }, log)).toBe(false)
  })
})
