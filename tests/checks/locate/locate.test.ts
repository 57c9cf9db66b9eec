import path from 'node:path'
import { afterAll, describe, expect, it, vi } from 'vitest'
import { locate, type LocateOptions } from '../../../src/checks/locate/locate.ts'
import type { CheckRequest } from '../../../src/contract/grade.ts'
import { describePlaces, listLocated, type Location } from '../../../src/contract/location.ts'
import type { SpareEngine } from '../../../src/contract/runtime.ts'
import { loadLesson } from '../../../src/course/lesson/load.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { readLocator } from '../../../src/node/python-sources.ts'
import { createProcessRuntime } from '../../../src/node/sandbox/index.ts'
import { runRequest } from '../../../src/runtime/run-request.ts'
import { folder } from '../../cli/faultline.ts'
import { BOUND, FILE, LESSON, lineOf, OWN, SHOP, SHORT, withMistakes } from './shop.ts'

vi.setConfig({ testTimeout: 300_000 })

const made = folder(SHOP)
const { lesson } = await loadLesson(path.join(made.dir, LESSON))
const program = await readLocator()
const runtime = createProcessRuntime()
afterAll(() => {
  runtime.dispose()
  made.remove()
})

const HIDDEN = { ...lesson, hidesSolution: true as const, solution: { [FILE]: '' } }

async function check(text: string, names?: string[]) {
  const files = { ...lesson.start, [FILE]: text }
  const request: CheckRequest = {
    run: runRequest(files, readLab(files).lab!, 1),
    checks: lesson.checks,
    seeds: [1, 2],
    ...(names && { names }),
  }
  return { request, results: (await runtime.check(request, { result() {}, log() {} })).results }
}

async function search(text: string, options: Partial<LocateOptions> = {}, names?: string[]) {
  const told: Location[] = []
  const checked = await check(text, names)
  const found = await locate({
    program,
    lesson,
    ...checked,
    engines: async () => [runtime],
    onFound: (one) => told.push(one),
    ...options,
  })
  const sentences = told.map(({ places, checks }) => describePlaces(places, checks.length))
  return { found, sentences, lines: listLocated(found?.places ?? []).map(({ from, to }) => [from, to]) }
}

describe('[G70] locating a mistake', () => {
  it('names the function and then the line, although the names differ', async () => {
    const text = withMistakes(BOUND)
    const { found, sentences } = await search(text)
    expect(sentences).toEqual([
      'With a change to `cost` in greeter/main.py, this check passes.',
      `With a change to line ${lineOf(text, BOUND[1])} of greeter/main.py, this check passes.`,
    ])
    expect(found).toMatchObject({ checks: ['checks/test_hello.py::test_bulk'], places: [{ inSolution: 'total_of' }] })
    expect((await check(found!.changed[FILE]!)).results.map(({ outcome }) => outcome)).toEqual(Array(8).fill('passed'))
  })

  it('follows a mistake into a helper that the model does not have', async () => {
    const text = withMistakes(SHORT)
    const { sentences, lines } = await search(text)
    expect(sentences[0]).toContain('`take`')
    expect(sentences[0]).toContain('`refuse_if_short`')
    expect(lines).toEqual([[lineOf(text, SHORT[1]), lineOf(text, SHORT[1])]])
  })

  it('gives the methods of the model’s class the learner’s names', async () => {
    const withClass = (text: string, name: string, method: string, body: string): string =>
      text
        .replace(
          /def (total_of|cost)\([^]*?\n\n\n/,
          `class ${name}:\n    ${body}\n\n    def ${method}(self, count):\n        return count * (self.low if count >= 10 else 9)\n\n\n`,
        )
        .replace(/(total_of|cost)\(quantity\)/, `${name}().${method}(quantity)`)
    const model = withClass(lesson.solution[FILE] as string, 'Prices', 'total', 'low = 8')
    const { sentences } = await search(withClass(OWN, 'Tariff', 'charge', 'low = 2 * 3'), {
      lesson: { ...lesson, solution: { [FILE]: model } },
    })
    expect(sentences[0]).toContain('With a change to `Tariff` in')
  })

  it('names both lines if a change to either will do', async () => {
    const text = withMistakes(BOUND, ['DISCOUNT_FROM = 10', 'DISCOUNT_FROM = 10  # pieces'])
    const { sentences } = await search(text, { lesson: HIDDEN })
    const [line, other] = [lineOf(text, BOUND[1]), lineOf(text, '# pieces')]
    expect(sentences.at(-1)).toBe(
      `With a change to line ${line} of ${FILE}, or with a change to line ${other} of ${FILE}, this check passes.`,
    )
  })

  it.each([
    ['a wrong constant', 'DISCOUNT_FROM = 10', 'DISCOUNT_FROM = 25', 'DISCOUNT_FROM = 25', 0],
    ['a missing guard', '    if quantity <= 0:\n        raise HTTPException(422, "too few")\n', '', 'def quote', 1],
    [
      'a wrong order',
      '    refuse_if_short(quantity)\n    shelf["left"] = shelf["left"] - quantity\n',
      '    shelf["left"] = shelf["left"] - quantity\n    refuse_if_short(quantity)\n',
      '- quantity',
      1,
    ],
  ])('finds %s', async (_what, right, wrong, words, more) => {
    const text = withMistakes([right, wrong])
    expect((await search(text)).lines).toEqual([[lineOf(text, words), lineOf(text, words) + more]])
  })

  it.each([
    ['with', lesson],
    ['without', HIDDEN],
  ])('finds two mistakes %s the solution', async (_word, given) => {
    const text = withMistakes(BOUND, SHORT)
    const { lines } = await search(text, { lesson: given })
    expect(lines.map(([from]) => from)).toEqual([lineOf(text, BOUND[1]), lineOf(text, SHORT[1])])
  })

  it('finds a missing await without the solution', async () => {
    const text = withMistakes(['def refuse_if_short', 'async def refuse_if_short'])
    const line = lineOf(text, '    refuse_if_short(quantity)')
    const { found, lines } = await search(text, { lesson: HIDDEN })
    expect(lines).toEqual([[line, line]])
    expect(found!.changed[FILE]).toContain('await refuse_if_short(quantity)')
  })

  it('counts lines alike in a file that Windows has saved', async () => {
    const text = withMistakes(BOUND)
    const { lines } = await search(`\uFEFF${text.replaceAll('\n', '\r\n')}`)
    expect(lines).toEqual([[lineOf(text, BOUND[1]), lineOf(text, BOUND[1])]])
  })

  it('names no change that fixes one check and breaks another', async () => {
    // Small orders cost 9 only because of the mistake in the bound, so no single edit is right.
    const text = withMistakes(['count >= DISCOUNT_FROM', 'count == 77'], ['return 8 * count', 'return 41'])
    const fixed = await check(text.replace('return 9 * count', 'return 8 * count'))
    expect(fixed.results.find(({ id }) => id.endsWith('bulk'))?.outcome).toBe('passed')
    expect((await search(text, { lesson: HIDDEN })).found).toBeNull()
  })

  it('tries nothing for a starter, a solution or a service that does not start', async () => {
    const engines = vi.fn<LocateOptions['engines']>()
    for (const text of [lesson.start[FILE] as string, OWN, withMistakes(['def cost(count):', 'def cost(count)'])])
      expect((await search(text, { engines })).found).toBeNull()
    expect(engines).not.toHaveBeenCalled()
  })

  it('goes on from what an interrupted search has tried', async () => {
    const checked = await check(withMistakes(BOUND))
    const runs = vi.fn<SpareEngine['check']>(runtime.check)
    const stop = new AbortController()
    const options = {
      program,
      lesson,
      ...checked,
      memory: new Map(),
      engines: async () => [{ ...runtime, check: runs }],
    }
    await expect(locate({ ...options, signal: stop.signal, onFound: () => stop.abort() })).rejects.toThrow('abort')
    runs.mockClear()
    expect(await locate({ ...options, stopsAtFunction: true })).toMatchObject({
      places: [{ target: { name: 'cost' } }],
    })
    expect(runs).not.toHaveBeenCalled()
  })
})

describe('[G71] halfway through a lesson', () => {
  const text = withMistakes(BOUND).replace(/ {4}refuse_if_short\(quantity\)[^]*/, '    return {}\n')

  it.each([
    ['the lesson', undefined, undefined],
    ['the step', 'quote', ['test_bulk', 'test_small']],
  ])('a check of %s leaves the later steps alone', async (_what, step, names) => {
    const { found, lines } = await search(text, { step }, names)
    expect(lines).toEqual([[lineOf(text, BOUND[1]), lineOf(text, BOUND[1])]])
    expect(found!.checks).toEqual(['checks/test_hello.py::test_bulk'])
  })
})
