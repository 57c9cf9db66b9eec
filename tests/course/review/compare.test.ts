import { expect, it } from 'vitest'
import type { LabEvent } from '../../../src/contract/events.ts'
import { compareOutcomes } from '../../../src/course/review/compare.ts'
import { summariseEffects } from '../../../src/course/review/summarise-effects.ts'

const event = (fields: object): LabEvent => ({ seq: 0, t: 0, process: '', ...fields }) as LabEvent

function exchange({ id = 'r1', status = 200, text = '{}', ms = 10, more = [] as string[][] } = {}): LabEvent[] {
  const headers = [['date', id], ...more]
  return [
    event({ kind: 'command', command: { type: 'http', request: { id } } }),
    event({ kind: 'http.request', request: id, from: 'client', to: 'orders', method: 'GET', path: '/' }),
    event({ kind: 'http.response', request: id, t: ms * 1e6, status, headers, body: { text } }),
  ]
}
const call = (from: string) => event({ kind: 'http.request', from, to: 'payments', method: 'GET', path: '/p' })
const outcomeOf = (events: LabEvent[]) => ({
  steps: [{ effects: summariseEffects(events), links: [], down: [] }],
  evidence: '',
})
const differences = (main: LabEvent[], branch: LabEvent[]): string[] =>
  compareOutcomes(outcomeOf(main), outcomeOf(branch))[0]!.flatMap(({ what, differs }) => (differs ? [what] : []))

it.each<[string, LabEvent[]]>([
  ['Response', exchange({ status: 500 })],
  ['Response', exchange({ text: '{"a":1}' })],
  ['Time', exchange({ ms: 111 })],
  ['Header retry-after', exchange({ more: [['Retry-After', '1']] })],
  ['Calls from orders to payments', [...exchange(), call('orders-2')]],
  ['Messages to paid', [...exchange(), event({ kind: 'bus.produce', channel: 'paid', key: null, body: { text: '' } })]],
  ['Exits of orders', [...exchange(), event({ kind: 'process.exit', process: 'orders-5d8f7c9b64-x2x9k', code: 137 })]],
])('[RV2] %s can differ', (what, branch) => {
  expect(differences(exchange(), branch)).toEqual([what])
})

it('[RV2] logs, ids, timestamps, the order of responses or keys, and a little time are no difference', () => {
  const body = (digit: string) =>
    `{"id":"${digit.repeat(8)}-aaaa-4aaa-8aaa-${digit.repeat(12)}","at":"2026-12-31T04:0${digit}:00Z","exp":179868000${digit}}`
  const main = [...exchange({ text: body('1'), ms: 1000 }), ...exchange({ id: 'r2', status: 503 }), call('orders-1')]
  const branch = [
    ...exchange({ id: 'r3', status: 503 }),
    ...exchange({ id: 'r4', text: body('2'), ms: 1200 }),
    call('orders-2'),
    event({ kind: 'stderr', text: 'Traceback' }),
  ]
  expect(differences(main, branch)).toEqual([])
  expect(differences(exchange({ text: '[{"a":1,"b":2}]' }), exchange({ text: '[{"b": 2, "a": 1}]' }))).toEqual([])
  expect(differences(main, [...branch, call('orders-1')])).toEqual(['Calls from orders to payments'])
})
