import { describe, expect, it } from 'vitest'
import { assess } from '../../../src/checks/incident/play.ts'
import type { Played } from '../../../src/checks/incident/shift.ts'
import { readVisits } from '../../../src/checks/incident/visits.ts'
import type { LabEvent } from '../../../src/contract/events.ts'
import { SECOND } from '../../../src/lib/time.ts'

/** A request of a customer or a promise. A service may log a line before it responds. */
type Exchange = [request: string, status: number, response: object, more?: { sent?: object; logged?: string }]

/** Makes the log of a shift in which a request is sent each second. */
function shiftOf(customers: Exchange[], reads: Exchange[], message = ''): Played {
  const events = [...customers, ...reads].flatMap(([request, status, response, { sent, logged } = {}], i) => {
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
      { kind: 'http.response', t, request: id, status, body: { text: JSON.stringify(response) } },
    ]
  })
  const log = events.map((event, seq) => ({ ...event, seq }) as LabEvent)
  const closed = (customers.length + 1) * SECOND
  const times = { opened: 0, triggered: 0, cleared: 0, closed, ended: closed }
  const broken = message ? [{ title: 'A promise', message }] : []
  return { problem: '', isHealthy: !message, broken, words: '', scarce: [], faults: 0, log, hash: '', times }
}

const placed = (id: string): Exchange => ['POST /orders', 201, { id }, { sent: { seats: 2 } }]
const orders = (...all: [id: string, status: string][]): Exchange => [
  'GET /orders',
  200,
  { orders: all.map(([id, status]) => ({ id, status, seats: 2, at: `12:0${id.length}` })) },
]
const emails = (...ids: string[]): Exchange => ['GET /emails', 200, { emails: ids.map((order) => ({ order })) }]

const CUSTOMERS = [placed('a-1'), placed('a-2')]
const PAID = orders(['a-1', 'paid'], ['a-2', 'paid'])
const expected = readVisits(shiftOf([...CUSTOMERS, PAID], [PAID, emails('a-1', 'a-2')])).visits

function outcomeOf(customers: Exchange[], reads: Exchange[], message: string) {
  const { customers: all, symptom } = assess(shiftOf(customers, reads, message), expected).shift
  return { hurt: all.filter(({ isHurt }) => isHurt).map(({ id }) => id), ...symptom }
}

describe('[IN4] the symptom', () => {
  it('says what is missing, and takes no other ID for the same', () => {
    expect(outcomeOf([placed('b-1'), placed('b-11')], [emails('b-1')], 'b-11 has no email')).toMatchObject({
      hurt: ['b-11'],
      text: expect.stringMatching(/^You accepted my order `b-11` at 2.0 s, but I have had no email for it/),
    })
  })

  it('says what is wrong, and ignores times and the lists that no promise got to read', () => {
    const stuck = orders(['bb-1', 'reserved'], ['bb-2', 'paid'])
    expect(outcomeOf([placed('bb-1'), placed('bb-2')], [stuck], 'order bb-1 stayed reserved')).toMatchObject({
      hurt: ['bb-1'],
      text: expect.stringContaining('Now its status is "reserved"'),
    })
  })

  it('finds the ID of an order that was stored although its request failed', () => {
    const failed: Exchange = ['POST /orders', 502, {}, { sent: { seats: 2 }, logged: 'charging a-2' }]
    const message = 'POST /orders got 502'
    expect(outcomeOf([placed('a-1'), failed], [PAID], message)).toMatchObject({
      id: 'a-2',
      text: expect.stringMatching(/my order `a-2` .* error 502/),
    })
  })

  it('points to an order that nobody has asked for', () => {
    const more = orders(['a-1', 'paid'], ['a-2', 'paid'], ['a-3', 'paid'])
    expect(outcomeOf([...CUSTOMERS, more], [more], 'GET /orders listed three')).toMatchObject({
      id: 'a-3',
      text: expect.stringContaining('more than I asked for. What is order `a-3`?'),
    })
  })

  it('is an alert if no customer can notice the harm, and leaves out what the promise expected', () => {
    expect(outcomeOf(CUSTOMERS, [PAID], 'a-2 was attempted 30 times, expected backoff')).toMatchObject({
      kind: 'alert',
      text: 'Monitoring reports: a-2 was attempted 30 times.',
    })
  })

  it('is absent while every promise is kept, whatever differs', () => {
    expect(outcomeOf(CUSTOMERS, [emails()], '')).toEqual({ hurt: [] })
  })
})
