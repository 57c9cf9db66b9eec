import { describe, expect, it } from 'vitest'
import { assess } from '../../../src/checks/incident/play.ts'
import { readVisits } from '../../../src/checks/incident/visits.ts'
import { emails, orders, placed, shiftOf, type Exchange } from './fake-shift.ts'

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

  it('tells of a long wait, but not of one that nobody notices', () => {
    const after = (seconds: number, id: string): Exchange => [
      'POST /orders',
      201,
      { id },
      { sent: { seats: 2 }, seconds },
    ]
    expect(outcomeOf([after(0.5, 'a-1'), after(3, 'a-2')], [], 'POST /orders took 3 s')).toMatchObject({
      hurt: ['a-2'],
      text: expect.stringContaining('had to wait for 3 s'),
    })
  })

  it.each([
    [0, 'all I got was error 503'],
    [9, 'all I got, after waiting for 9 s, was error 503'],
  ])('tells of an error, and of a wait of %d s only if it is long', (seconds, words) => {
    const failed: Exchange = ['POST /orders', 503, {}, { sent: { seats: 2 }, seconds }]
    expect(outcomeOf([placed('a-1'), failed], [], 'POST /orders got 503')).toMatchObject({
      text: expect.stringContaining(words),
    })
  })

  it('tells of a refusal that the learner’s own code has not made', () => {
    const refused: Exchange = ['POST /orders', 409, {}, { sent: { seats: 2 } }]
    expect(outcomeOf([placed('a-1'), refused], [], 'POST /orders got 409')).toMatchObject({
      kind: 'complaint',
      text: expect.stringContaining('turned away with error 409'),
    })
  })

  it.each([
    [409, [true]],
    [503, [false]],
  ])(
    'counts an order that the learner’s own code has met with %i as harm only if that was a refusal',
    (status, hurt) => {
      const own = readVisits(shiftOf([['POST /orders', status, {}, { sent: { seats: 2 } }]], [])).visits
      const { customers } = assess(shiftOf([placed('a-1')], [], 'too many seats are sold'), own).shift
      expect(customers.map(({ isHurt }) => isHurt)).toEqual(hurt)
    },
  )

  it('comes from the customer whom the broken promise names, if several are hurt', () => {
    expect(outcomeOf(CUSTOMERS, [emails()], 'a-2 has no email')).toMatchObject({
      hurt: ['a-1', 'a-2'],
      kind: 'complaint',
      id: 'a-2',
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
