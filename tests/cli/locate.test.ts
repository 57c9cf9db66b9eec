import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { afterAll, expect, it, vi } from 'vitest'
import type { Results } from '../../src/grading/results.ts'
import { BOUND, COMPOSE, FILE, LESSON, lineOf, OWN, SHOP, SHORT, withMistakes } from '../checks/locate/shop.ts'
import { faultline, folder } from './faultline.ts'

vi.setConfig({ testTimeout: 300_000 })

const WRONG = withMistakes(BOUND)
const LINE = lineOf(WRONG, BOUND[1])
const project = (name: string, text: string) => ({ [`${name}/${FILE}`]: text, [`${name}/compose.yaml`]: COMPOSE })
const { dir, remove } = folder({
  ...SHOP,
  ...project('class/a', WRONG),
  ...project('class/b', WRONG.replaceAll('cost', 'amount_due')),
  ...project('class/c', withMistakes(SHORT)),
  ...project('class/d', OWN),
  ...project('own', WRONG),
  'own/checks/test_shop.py': SHOP[`${LESSON}/checks/test_hello.py`]!,
})
afterAll(remove)

it('[G70] `test --locate` shows the line, and nothing of the solution', async () => {
  const { code, stdout } = await faultline(dir, 'test', 'class/a', '--lesson', LESSON, '--locate')
  expect(code).toBe(1)
  expect(stdout).toContain(`With a change to line ${LINE} of greeter/main.py, this check passes.`)
  expect(stdout).toContain(`greeter/main.py:${LINE} |     if count > DISCOUNT_FROM:`)
  expect(stdout).not.toMatch(/total_of|BULK|>= DISCOUNT/)
})

it('[G70] with --json it gives `located`, also for a project without a solution', async () => {
  const locatedIn = async (...args: string[]): Promise<unknown> =>
    (JSON.parse((await faultline(dir, 'test', ...args, '--locate', '--json')).stdout) as { located: unknown }).located
  // Without a solution, a lower bound is as good a correction as the other operator.
  const lines = [LINE, lineOf(WRONG, 'DISCOUNT_FROM = ')]
  expect(await locatedIn('own')).toEqual(lines.map((line) => ({ file: FILE, from: line, to: line })))
  expect(await locatedIn('class/d', '--lesson', LESSON)).toEqual([])
})

it('[G72] it is refused for an exam', async () => {
  const { code, stderr } = await faultline(
    process.cwd(),
    'test',
    dir,
    '--lesson',
    'lessons/08-capstone/03-practice-exam',
    '--locate',
  )
  expect([code, stderr]).toEqual([2, expect.stringContaining('--locate is not available for a drill or an exam')])
})

it('[G73] `grade --locate` groups learners by the place, whatever they have called it', async () => {
  const grade = () => faultline(dir, 'grade', 'class', '--lesson', LESSON, '--out', 'out', '--locate')
  const read = (file: string): string => readFileSync(path.join(dir, 'out', file), 'utf8')
  expect((await grade()).stderr).toContain('3 searched')
  const written = read('results.json')
  const { places = [] } = JSON.parse(written) as Results
  expect(places.map(({ name, learners }) => [name, learners.map(({ learner }) => learner)])).toEqual([
    ['total_of', ['a', 'b']],
    ['reserve', ['c']],
  ])
  expect(read('index.html')).toMatch(/Where learners went wrong[^]*<code>total_of<\/code>/)
  for (const page of readdirSync(path.join(dir, 'out/learners')))
    expect(read(`learners/${page}`)).not.toContain('total_of')
  expect((await grade()).stderr).not.toContain('searched')
  expect(read('results.json')).toBe(written)
})
