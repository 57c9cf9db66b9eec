import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { editionOf } from '../../../src/course/lesson/archive/edition-of.ts'
import { findUnsafeMarkup } from '../../../src/course/lesson/untrusted/markup.ts'
import { FRONT, html, lessonFiles, only, parse, withBody } from './helpers.ts'

const block = (...lines: string[]): string => ['::: figure Slow `orders` <b>', ...lines, ':::', ''].join('\n')
const SEND = 'do: send create-an-order'
const PLAIN = block('view: trace', SEND)
const FIRST_LINE = FRONT.split('\n').length + 3
const figuresOf = ({ script = [] }: ReturnType<typeof parse>) => script.filter((cue) => cue.is === 'figure')

it('[D90] reads the view, the versions and the actions of a figure', () => {
  const loaded = withBody(
    block(
      'view: calls in progress at orders from you',
      'code: starter',
      'code: here as With a pool',
      'before: inject slow-payments',
      `${SEND} 2 times; meanwhile`,
      'do: wait 1s',
    ),
  )
  expect(loaded.problems).toEqual([])
  expect(figuresOf(loaded)).toMatchObject([
    {
      line: FIRST_LINE,
      view: { is: 'calls in progress', service: 'orders', from: 'client' },
      versions: [
        { code: 'starter', label: 'The starter' },
        { code: 'here', label: 'With a pool' },
      ],
      before: [{ do: 'inject' }],
      acts: [{ do: 'send' }, { do: 'send', meanwhile: true }, { do: 'wait', ms: 1000 }],
    },
  ])
})

it('[D90] leaves only the caption in the text, and no trace in the edition', () => {
  expect(html(PLAIN)).toMatch(
    /^<figure data-figure="\w{8}"><figcaption>Slow <code>orders<\/code> &lt;b&gt;<\/figcaption>\s*<\/figure>\s*$/,
  )
  expect(findUnsafeMarkup(html(PLAIN))).toBeNull()
  expect(editionOf(withBody(PLAIN).lesson)).toEqual(editionOf(withBody('Hello.').lesson))
})

it('gives a figure another id for other code, but not for other words around it', () => {
  const idOf = (files: Record<string, string>, body: string) => figuresOf(parse(lessonFiles(files, { body })))[0]!.id
  expect(idOf({}, `Words.\n\n${PLAIN}`)).toBe(idOf({}, PLAIN))
  expect(idOf({ 'solution/orders/main.py': 'other = 1\n' }, PLAIN)).not.toBe(idOf({}, PLAIN))
})

it.each([
  [['view: pie', SEND], 1, '`pie` is not a view'],
  [['view: calls to order', SEND], 1, 'order'],
  [['view: sequence of you, nobody', SEND], 1, 'nobody'],
  [[SEND], 0, 'needs one `view:` line'],
  [['view: trace', 'view: sequence', SEND], 2, 'needs one `view:` line'],
  [['view: trace'], 0, 'does nothing'],
  [['view: trace', 'code: soluton', SEND], 2, '`soluton` is not a version'],
  [['view: trace', 'code: here', 'code: starter', 'code: solution', SEND], 4, 'at most two'],
  [['view: trace', 'do: send nothing'], 2, 'nothing'],
  [['view: trace', 'before: solve', SEND], 2, 'cannot `solve`'],
  [['view: trace', SEND, 'cod: here'], 3, 'not part of a figure'],
  [['view: trace', '', SEND], 3, 'not part of a figure'],
  [['view: trace', ...Array.from({ length: 4 }, () => `${SEND} 99 times`)], 0, 'more than 300 actions'],
])('[D90] reports %j with its line', (lines, below, message) => {
  const loaded = withBody(block(...lines))
  expect(only(loaded)).toMatchObject({ line: FIRST_LINE + below, message: expect.stringContaining(message) })
  expect(loaded.fatal).toEqual([])
})

it('[D90] every block is either a figure or reported', async () => {
  const word = fc.constantFrom(
    ...'calls to trace sequence of orders you , here as send create-an-order ; wait'.split(' '),
  )
  const line = fc.tuple(fc.constantFrom('view:', 'code:', 'do:', 'before:', ''), fc.array(word, { maxLength: 4 }))
  await fc.assert(
    fc.asyncProperty(fc.subarray(['view: trace', SEND]), fc.array(line, { maxLength: 2 }), async (sound, lines) => {
      const loaded = withBody(block(...sound, ...lines.map(([key, words]) => [key, ...words].join(' '))))
      expect(figuresOf(loaded).length).toBe(loaded.problems.length === 0 ? 1 : 0)
    }),
  )
})
