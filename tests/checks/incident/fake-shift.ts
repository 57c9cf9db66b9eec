import type { Played } from '../../../src/checks/incident/shift.ts'
import type { LabEvent } from '../../../src/contract/events.ts'
import { SECOND } from '../../../src/lib/time.ts'

/** A request of a customer or a promise. A service may log a line before it responds, and take `seconds` to do so. */
export type Exchange = [
  request: string,
  status: number,
  response: object,
  more?: { sent?: object; logged?: string; seconds?: number },
]

/** Makes the log of a shift in which a request is sent each second. */
export function shiftOf(customers: Exchange[], reads: Exchange[], message = ''): Played {
  const events = [...customers, ...reads].flatMap(
    ([request, status, response, { sent, logged, seconds = 0 } = {}], i) => {
      const [method, path] = request.split(' ')
      const [t, id] = [(i + 1) * SECOND, `check-${i}`]
      const body = sent ? JSON.stringify(sent) : ''
      return [
        {
          kind: 'command',
          t,
          command: { type: 'http', request: { id, method, url: `http://api${path}`, headers: [], body } },
        },
        { kind: 'stderr', t, text: logged ?? '' },
        {
          kind: 'http.response',
          t: t + seconds * SECOND,
          request: id,
          status,
          body: { text: JSON.stringify(response) },
        },
      ]
    },
  )
  const log = events.map((event, seq) => ({ ...event, seq }) as LabEvent)
  const closed = (customers.length + 1) * SECOND
  const times = { opened: 0, triggered: 0, cleared: 0, closed, ended: closed }
  const broken = message ? [{ title: 'A promise', message }] : []
  return { problem: '', isHealthy: !message, broken, words: '', scarce: [], faults: 0, log, hash: '', times }
}

export const placed = (id: string): Exchange => ['POST /orders', 201, { id }, { sent: { seats: 2 } }]
export const orders = (...all: [id: string, status: string][]): Exchange => [
  'GET /orders',
  200,
  { orders: all.map(([id, status]) => ({ id, status, seats: 2, at: `12:0${id.length}` })) },
]
export const emails = (...ids: string[]): Exchange => ['GET /emails', 200, { emails: ids.map((order) => ({ order })) }]
