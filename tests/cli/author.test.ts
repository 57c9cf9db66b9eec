import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterEach, describe, expect, it } from 'vitest'
import { CheckMemory } from '../../src/authoring/incremental-checks.ts'
import type { AuthorState } from '../../src/cli/author/state.ts'
import { splitTestFile } from '../../src/authoring/split-test-file.ts'
import type { RunChecks } from '../../src/authoring/run-checks.ts'
import type { CheckRequest, CheckResult } from '../../src/contract/grade.ts'
import type { SandboxRuntime } from '../../src/contract/runtime.ts'
import { runRequest } from '../../src/runtime/run-request.ts'
import { computeVerdict } from '../../src/checks/grade/verdict.ts'
import { course, lesson } from './course.ts'
import { faultline, folder, start, until, type Started } from './faultline.ts'

let made: ReturnType<typeof folder>[] = []
let running: Started | null = null
afterEach(async () => {
  running?.child.kill('SIGKILL')
  await running?.ended
  running = null
  for (const one of made) one.remove()
  made = []
})

const CHECKS = `import pytest
LIMIT = 1

@pytest.mark.parametrize("x", [
    1,
])
@pytest.mark.points(2)
def test_one(
    lab, x,
):
    """One"""
    assert LIMIT

async def test_two(lab):
    pass
`

describe('what a change can affect', () => {
  it('is told by the functions of a check file', () => {
    const { tests, rest } = splitTestFile(CHECKS)
    expect([...tests.keys()]).toEqual(['test_one', 'test_two'])
    expect(tests.get('test_one')).toMatch(/^@pytest[^]*assert LIMIT$/)
    expect(rest).toContain('LIMIT = 1')
    expect(rest).not.toContain('test_')
  })

  /** Returns the checks that each request ran. */
  async function asked(
    ...requests: Partial<CheckRequest & { files: Record<string, string> }>[]
  ): Promise<(string | undefined)[]> {
    const calls: (string | undefined)[] = []
    const run: RunChecks = async (_runtime, { checks, only, seeds }) => {
      calls.push(only ?? 'all')
      const results = Object.entries(checks)
        .flatMap(([file, text]) => [...String(text).matchAll(/def (test_\w+)/g)].map(([, name]) => `${file}::${name}`))
        .filter((id) => only === undefined || only.split(' or ').some((name) => id.endsWith(name)))
        .flatMap((id) => seeds.map((seed) => ({ id, seed, outcome: 'passed', points: 1 }) as CheckResult))
      return { verdict: computeVerdict(results, ''), logs: new Map() }
    }
    const memory = new CheckMemory(run)
    const lab = { services: [], volumes: [], networks: [] } as unknown as CheckRequest['run']['lab']
    for (const { files = {}, checks = { 'checks/test_a.py': CHECKS }, seeds = [1, 2] } of requests) {
      const { verdict } = await memory.run(
        {} as SandboxRuntime,
        { run: runRequest(files, lab, 1), checks, seeds },
        null,
      )
      expect(verdict.results.map(({ seed }) => seed)).toEqual([...seeds, ...seeds])
      expect(verdict.pointsMax).toBe(2)
    }
    return calls
  }

  it('[G14] runs again what a save can have changed, and nothing else', async () => {
    const changed = (from: string, to: string) => ({ checks: { 'checks/test_a.py': CHECKS.replace(from, to) } })
    expect(await asked({}, {}, changed('    pass', '    assert lab'), {})).toEqual(['all', 'test_two'])
    expect(await asked({}, changed('LIMIT = 1', 'LIMIT = 2'))).toEqual(['all', 'all'])
    expect(await asked({}, { files: { 'main.py': 'x' } }, {}, { seeds: [1] })).toEqual(['all', 'all', 'all'])
    expect(await asked({}, { checks: { 'checks/test_a.py': CHECKS, 'checks/conftest.py': 'x = 1' } })).toEqual([
      'all',
      'all',
    ])
  })

  it.each([
    ['a file without tests', {}, { 'checks/test_b.py': 'de test_b(lab):' }],
    ['tests in a class', {}, { 'checks/test_b.py': 'class TestB:\n    def test_b(self): ...\ndef test_c(): ...' }],
    [
      'a file that another imports',
      { 'checks/test_b.py': 'def test_b(): 1' },
      { 'checks/test_b.py': 'def test_b(): 2' },
    ],
  ])('[G14] runs everything after a change to %s', async (_, before, after) => {
    const calls: unknown[] = []
    const memory = new CheckMemory(async (_runtime, { only }) => {
      calls.push(only)
      return { verdict: computeVerdict([], ''), logs: new Map() }
    })
    const run = runRequest({}, { services: [], volumes: [], networks: [] } as unknown as CheckRequest['run']['lab'], 1)
    const first = 'checks/test_b.py' in before ? `from test_b import test_b as helper\n${CHECKS}` : CHECKS
    for (const more of [before, after])
      await memory.run({} as SandboxRuntime, { run, checks: { 'checks/test_a.py': first, ...more }, seeds: [1] }, null)
    expect(calls).toEqual([undefined, undefined])
  })

  it('[G14] does not take the results of a step’s checks for those of all', async () => {
    const calls: unknown[] = []
    const memory = new CheckMemory(async (_runtime, { names }) => {
      calls.push(names)
      return { verdict: computeVerdict([], ''), logs: new Map() }
    })
    const run = runRequest({}, { services: [], volumes: [], networks: [] } as unknown as CheckRequest['run']['lab'], 1)
    const request = { run, checks: { 'checks/test_a.py': CHECKS }, seeds: [1] }
    for (const one of [{ ...request, names: ['test_one'] }, request]) await memory.run({} as SandboxRuntime, one, null)
    expect(calls).toEqual([['test_one'], undefined])
  })
})

it('[G14] faultline author serves the page and the verdicts, and follows each save', { timeout: 240_000 }, async () => {
  const one = folder({ ...course(lesson()), 'lessons/course.yaml': 'title: Mine\n' })
  made.push(one)
  const dir = 'lessons/01-part/01-hello'
  running = start(one.dir, 'author', dir, '--no-browser', '--port', '0', '--jobs', '1')
  await until(running, () => running!.stdout().includes('/author'))
  const address = /http:\S+\//.exec(running.stdout())![0]
  expect(await (await fetch(`${address}author`)).text()).toContain('EventSource')

  const reader = (await fetch(`${address}author/changes`)).body!.pipeThrough(new TextDecoderStream()).getReader()
  let text = ''
  /** Returns the next state that has been checked and that `isWanted` accepts. */
  const next = async (isWanted: (state: AuthorState) => boolean): Promise<AuthorState> => {
    for (;;) {
      const end = text.indexOf('\n\n')
      if (end < 0) {
        text += (await reader.read()).value!
        continue
      }
      const state = JSON.parse(text.slice(6, end)) as AuthorState
      text = text.slice(end + 2)
      if (!state.isChecking && isWanted(state)) return state
    }
  }
  const first = await next(({ variants }) => variants.length === 3)
  expect(first).toMatchObject({
    title: 'Hello',
    broken: [],
    ran: 12,
    reads: [{ title: 'It says hello', message: 'the body was {}', hint: 'Say hello to the world.' }],
  })
  expect(first.variants.map(({ name, ok }) => [name, ok])).toEqual([
    ['starter', true],
    ['solution', true],
    ['created', true],
  ])
  expect(await (await fetch(address)).text()).toContain('<title>Mine</title>')

  const save = (name: string, from: string, to: string): void => {
    const file = path.join(one.dir, dir, name)
    writeFileSync(file, readFileSync(file, 'utf8').replace(from, to))
  }
  save('lesson.md', 'Say hello.\n', 'Say hello to it.\n')
  const text2 = await next(({ page }) => page !== first.page)
  expect(text2.ran).toBe(0)
  save('checks/test_hello.py', 'Say hello to the world.', 'Greet the world.')
  expect(await next(({ reads }) => reads[0]?.hint === 'Greet the world.')).toMatchObject({ ran: 6 })
  save('lesson.md', 'minutes', 'minuts')
  expect((await next(({ broken }) => broken.length > 0)).broken[0]).toContain(
    'minuts: `minuts` is not a valid key here',
  )
  running.child.kill('SIGINT')
  expect((await running.ended).code).toBe(0)
})

it('[G14] check shows on request what a learner with the starter reads', { timeout: 120_000 }, async () => {
  const one = folder(course(lesson()))
  made.push(one)
  const { code, stdout } = await faultline(one.dir, 'check', '--learner', '--quick', '--seeds', '1', '--jobs', '1')
  expect([code, stdout]).toEqual([
    0,
    expect.stringContaining(
      'With the starter code, a learner sees:\n      It says hello\n        the body was {}\n        Hint: Say hello to the world.\n',
    ),
  ])
})
