import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { parseComparison } from '../../../../src/page/lesson/checks/comparison.ts'
import { jsonDiff } from '../../../../src/page/lesson/checks/json-diff.ts'
import { formatJsonLine, readLiteral } from '../../../../src/page/lesson/checks/parse-literals.ts'

/** Returns the shortened message, then the lines that differ. */
function shown(message: string, body = ''): string[] | null {
  const comparison = parseComparison(message, body)
  if (comparison === null) return null
  const lines = jsonDiff(comparison.expected, comparison.actual).filter(({ side }) => side !== 'both')
  return [comparison.message, ...lines.map(({ side, text }) => `${side} ${text}`)]
}

describe('[U31] expected and actual', () => {
  it('compares JSON with what Python prints, whatever the order of keys', () => {
    expect(shown(`the body was {"n":1.0,"degraded":false,"x":null}, expected {'degraded': True, 'n': 1}`)).toEqual([
      'the body was {…}, expected {…}',
      'expected "degraded": true',
      'actual "degraded": false',
      'actual "x": null',
    ])
  })

  it("reads pytest's own message, and finds the item that a list lacks", () => {
    expect(shown("expected ['b', 'c'] == ['a', 'b', 'c']")).toEqual(['expected […] == […]', 'expected "a"'])
  })

  it('allows further keys after "in it", and ignores the body of the request', () => {
    expect(shown(`POST with {'item': 'cup'} returned {"id":"o-3","total":0}, expected {'total': 12} in it`)).toEqual([
      "POST with {'item': 'cup'} returned {…}, expected {…} in it",
      'expected "total": 12',
      'actual "total": 0',
    ])
  })

  it('completes a shortened body from the response, wherever it was cut', () => {
    const orders = Array.from({ length: 9 }, (_, i) => ({ id: `o-${i}` }))
    const body = JSON.stringify({ orders })
    const expected = JSON.stringify({ orders: orders.slice(0, -1) })
    for (let cut = 40; cut < body.length; cut++) {
      for (const short of [body.slice(0, cut), `${body.slice(0, cut)}...`]) {
        expect(shown(`got ${short}, expected ${expected}`, body), short).toEqual([
          'got {…}, expected {…}',
          'actual {"id": "o-8"}',
        ])
        expect(shown(`expected ${expected}, but the body is ${short}`, body)?.[0], short).toBe(
          'expected {…}, but the body is {…}',
        )
      }
    }
  })

  it.each([
    `POST with {'item': 'cup'} got 500 Internal Server Error, expected {'id': 'o-3'}`,
    'got 201 {"id":"o-3"}, expected 422',
    'got 201 {"a":1}, expected {"a": 1}',
    `got {"a":1}, expected {'a', 'b'}`,
    "expected {'id': 'o-1', ...} == {'id': 'o-2', ...}",
  ])('leaves other messages as they are: %s', (message) => expect(shown(message)).toBeNull())

  it('reads any JSON, and no text makes it fail', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.jsonValue()),
        fc.string({ unit: fc.constantFrom(...`{}[](),:'"\\x1 `) }),
        (value, junk) => {
          const text = JSON.stringify(value)
          const read = readLiteral(text + junk, 0)!
          expect([JSON.parse(formatJsonLine(read.value)), read.to]).toEqual([JSON.parse(text), text.length])
          parseComparison(`${junk}, expected ${junk}`, junk)
        },
      ),
      { seed: 1 },
    )
  })
})
