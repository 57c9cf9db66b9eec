import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { readActs } from '../../../src/course/lesson/acts.ts'
import { WrongCondition } from '../../../src/course/lesson/step-conditions.ts'
import { html, lessonFiles, only, withBody } from './helpers.ts'

const FIRST_LINE = lessonFiles()['lesson.md']!.split('Hello')[0]!.split('\n').length
function actsOf(body: string) {
  const { script, problems } = withBody(body)
  expect(problems).toEqual([])
  return script!.flatMap((cue) => (cue.is === 'action' ? cue.acts : []))
}
const order = { do: 'send', request: { name: 'Create an order' } }
const slow = { name: 'Slow payments' }

describe('[D60] the script of a text', () => {
  it('has its links, steps and predictions in order, each with its line', () => {
    const { script } = withBody(`[Slow it](fault:slow-payments).

::: exercise Order
layout: watch
when: request create-an-order gets 201

Press **Run
again**, and [order](request:create-an-order).
:::

::: predict What now?
request: create-an-order

- Yes
  when: gets 201
- [x] No
:::
`)
    const at = (line: number) => ({ line: FIRST_LINE + line })
    expect(script).toMatchObject([
      { ...at(0), acts: [{ do: 'toggle', fault: slow }], link: { kind: 'fault', words: 'Slow it' } },
      { ...at(2), is: 'step', step: 0 },
      { ...at(6), acts: [{ do: 'run' }] },
      { ...at(7), acts: [order] },
      { is: 'end of step', lines: [FIRST_LINE + 4] },
      { ...at(10), is: 'prediction', answers: [{ isMarked: false }, { ...at(15), isMarked: true }] },
    ])
  })

  it('has no acts from a box that learners may skip', () => {
    expect(actsOf('::: hint Stuck?\n[Order](request:create-an-order), and **Run again**.\n:::\n')).toEqual([])
    expect(only(withBody('::: tip\n[Wait](<do:wait 1s>)\n:::\n')).message).toContain('may skip')
  })

  it('leaves only the words of a do: link in the page', () =>
    expect(html('[Crash `it`](<do:crash orders>) now.')).toBe('<p>Crash <code>it</code> now.</p>\n'))

  it.each([
    ['send create-an-order 2 times; Wait 1.5 s', [order, order, { do: 'wait', ms: 1500 }]],
    ['inject Slow payments;clear;', [{ do: 'inject', fault: slow }, { do: 'clear' }]],
    ['send create-an-order with timeout 1s', [{ request: { timeout: 1000 } }]],
    [`publish orders mails '{"a": 1}'`, [{ service: 'orders', channel: 'mails', body: '{"a": 1}' }]],
    ['stop orders-2', [{ do: 'stop', service: 'orders-2' }]],
    [`edit orders/main.py 'a; b' ""`, [{ do: 'edit', path: 'orders/main.py', replace: ['a; b', ''] }]],
    ['kubectl get pods; meanwhile', [{ do: 'kubectl', args: ['get', 'pods'], meanwhile: true }]],
  ])('reads do:%s', (text, acts) => expect(actsOf(`[Do it](<do:${text}>)`)).toMatchObject(acts))

  it('lets `meanwhile` mark the request of an earlier link', () =>
    expect(actsOf('[Order](request:create-an-order), [meanwhile](do:meanwhile)')).toMatchObject([
      { ...order, meanwhile: true },
    ]))

  it.each([
    ['crahs orders', 'Did you mean `crash`?'],
    ['crash payments', 'There are: `orders`'],
    ['wait a while', '`wait 10s`'],
    ['wait 61 min', 'Wait less'],
    ['send create-an-order 0 times', '`times`'],
    ['meanwhile', 'Put it between'],
    ["edit orders/main.py 'a'", "'OLD' 'NEW'"],
    ['', 'Actions: '],
  ])('refuses do:%s', (text, help) =>
    expect(only(withBody(`Hello.\n[Do it](<do:${text}>)`))).toMatchObject({
      line: FIRST_LINE + 1,
      help: expect.stringContaining(help),
    }),
  )

  it('reads any actions, or says what is wrong with them', async () => {
    const words = `send inject clear crash wait kubectl edit solve meanwhile orders a.py 3 times 1s ; ' " \\`.split(' ')
    const targets = { requests: [], faults: [], services: ['orders'], files: ['a.py'], checks: [] }
    const isHandled = (text: string): boolean => {
      try {
        return readActs(text, targets).length > 0
      } catch (error) {
        return error instanceof WrongCondition && error.help !== ''
      }
    }
    const texts = fc.array(fc.oneof(fc.constantFrom(...words), fc.string())).map((parts) => parts.join(' '))
    await fc.assert(fc.property(texts, isHandled), { seed: 1, numRuns: 500 })
  })
})

it.each([
  ['request create-an-order gets {paid: true}', 'is not JSON'],
  ['request create-an-order gets no response {}', 'only a response can contain'],
  ['service orders logs', 'needs a text in quotes'],
  ['service orders logs payment failed', 'is not a valid condition'],
])('[D64] refuses when: %s', (condition, message) =>
  expect(only(withBody(`::: exercise Try\nwhen: ${condition}\n\nDo it.\n:::\n`)).message).toContain(message),
)
