import { expect, it } from 'vitest'
import { parseVariants } from '../../../src/course/lesson/parse-variants.ts'
import { listVariantValues } from '../../../src/course/lesson/draw-variants.ts'
import { detectVariant } from '../../../src/contract/lesson-variants.ts'
import { chosenVariant, linkedVariant } from '../../../src/page/lesson/adapters/chosen-variant.ts'
import { computeFilesDigest } from '../../../src/contract/link-encoding.ts'
import { FRONT, lessonFiles, OPTIONS } from './helpers.ts'

const DRAW = 'draw:\n  item: [teapot, kettle, lamp]\n  slow: [1000, 2000]\n  broken: [price, stock]\n'
const front = `${FRONT.replace('latency: 3000', 'latency: drawn_slow').replace('{item: tea}', '{item: drawn_item, most: drawn_slow}')}${DRAW}`
const FILES = lessonFiles(
  {
    'start/orders/main.py': 'LIMIT = drawn_slow\n\nclass Drawn_item:\n    path = "/drawn_items"\n',
    'drawn/price/orders/price.py': 'price = -1\n',
    'drawn/stock/orders/stock.py': 'stock = -1\n',
    'drawn/stock/solution/orders/why.txt': 'stock',
    'checks/test_a.py': 'def test_one(lab):\n    """One drawn_item"""\n\n\ndef test_two(lab):\n    pass\n',
  },
  { front, body: 'Sell a drawn_item, *drawn_items* and `drawn_item`.\n' },
)

it('[G20] puts drawn values into Python, YAML and Markdown', () => {
  const { lesson, lab, problems, variants = [] } = parseVariants(FILES, OPTIONS)
  expect(problems).toEqual([])
  expect(lab).not.toBeNull()
  expect(lesson.start['orders/main.py']).toBe('LIMIT = 1000\n\nclass Teapot:\n    path = "/teapots"\n')
  expect(lesson.prose[0]!.html).toContain('Sell a teapot, <em>teapots</em> and <code>teapot</code>.')
  expect(lesson.faults[0]!.spec).toMatchObject({ latency: 1000 })
  expect(JSON.parse(lesson.requests[0]!.body)).toEqual({ item: 'teapot', most: 1000 })
  expect(lesson.checks['checks/test_a.py']).toContain('One teapot')
  expect(Object.keys(lesson.start)).toContain('orders/price.py')
  expect(Object.keys(lesson.start)).not.toContain('orders/stock.py')
  expect(variants).toHaveLength(10)
  expect(new Set(variants.map((one) => JSON.stringify(one.drawn))).size).toBe(10)
  expect(variants.some((one) => Object.hasOwn(one.lesson.start, 'orders/stock.py'))).toBe(true)
  for (const { lesson, drawn } of variants)
    expect(lesson.solution['orders/why.txt']).toBe(drawn!['broken'] === 'stock' ? 'stock' : undefined)
})

it('[G20] a lesson that draws nothing has one variant, whatever its files say', () => {
  const { variants, lesson, problems } = parseVariants(
    lessonFiles({ 'start/orders/main.py': 'drawn_item = 1\n' }),
    OPTIONS,
  )
  expect([variants, lesson.start['orders/main.py'], problems]).toEqual([undefined, 'drawn_item = 1\n', []])
})

it.each([
  [
    { 'start/orders/main.py': 'a = 1\nb = drawn_itme\n' },
    front,
    {
      file: 'start/orders/main.py',
      line: 2,
      message: 'drawn_itme does not match any name under `draw`',
      help: expect.stringContaining('Did you mean drawn_item?'),
    },
  ],
  [
    { 'drawn/prices/orders/x.py': 'x = 1\n' },
    front,
    { file: 'drawn/prices', message: 'no learner gets the files in drawn/prices' },
  ],
  [{}, `${FRONT}draw:\n  item: [teapot]\n`, { file: 'lesson.md', key: expect.stringContaining('draw') }],
  [
    {},
    `${FRONT}draw:\n  item: ["a: b", c]\n`,
    { file: 'lesson.md', message: expect.stringContaining('whole number, or a word') },
  ],
])('[G20] names what is wrong with file and line: %j', (change, text, problem) => {
  const files = lessonFiles({ 'drawn/price/orders/x.py': 'x = 1\n', ...change }, { front: text })
  expect(parseVariants(files, OPTIONS).problems[0]).toMatchObject(problem)
})

it('[G20] every combination comes once while there are fewer than ten', () => {
  expect(
    listVariantValues({ a: [1, 2], b: ['x', 'y', 'z'] })
      .map((one) => Object.values(one).join(''))
      .sort(),
  ).toEqual(['1x', '1y', '1z', '2x', '2y', '2z'])
  const all = listVariantValues({ a: [1, 2, 3, 4, 5, 6], b: ['x', 'y', 'z'] })
  expect(all[0]).toEqual({ a: '1', b: 'x' })
  for (const name of ['x', 'y', 'z']) expect(all.some(({ b }) => b === name)).toBe(true)
})

it('[G20] work belongs to the variant that it was done on', () => {
  const variants = parseVariants(FILES, OPTIONS).variants!.map((one) => one.lesson)
  const memory = { draft: null, kept: undefined, keep: () => {}, draw: () => 4 }
  for (const [i, { start, checks }] of variants.entries()) {
    // A learner has rewritten the file that names the values, and handed in the project with its checks.
    expect(
      detectVariant(variants, {
        ...start,
        ...checks,
        'orders/main.py': `${String(start['orders/main.py']).split('\n')[0]}\nprint(1)\n`,
      }),
    ).toBe(i)
    expect(chosenVariant(variants, { ...memory, kept: 1, draft: { edits: {}, start } })).toBe(i)
    expect(linkedVariant(variants, computeFilesDigest(start), computeFilesDigest)).toBe(i)
  }
  expect(
    chosenVariant(variants, { ...memory, draft: { edits: { 'orders/main.py': 'mine = 1\n', 'old.py': null } } }),
  ).toBe(0)
  const kept: number[] = []
  expect(chosenVariant(variants, { ...memory, keep: (one) => kept.push(one) })).toBe(4)
  expect(kept).toEqual([4])
  expect(chosenVariant(variants, { ...memory, kept: 7 })).toBe(7)
  expect(chosenVariant(variants, { ...memory, kept: 99 })).toBe(4)
})

it('[G20] services that a learner has copied do not change the variant, and neither does a file that only others have', () => {
  const variant = (who: string, more = {}) => ({
    start: { 'main.py': `a = "${who}"\nb = "${who}"\n`, ...more },
    checks: { 'checks/test_a.py': `assert "${who}"\n` },
  })
  const [moon, sun] = [variant('moon', { 'only.py': '\n\n\n\nc = 1\n' }), variant('sun')]
  expect(detectVariant([moon, sun], { ...moon.start, ...sun.checks })).toBe(1)
  expect(detectVariant([moon, sun], sun.start)).toBe(1)
})
