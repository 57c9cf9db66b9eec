import { readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterEach, describe, expect, it } from 'vitest'
import { CheckMemory } from '../../src/authoring/incremental-checks.ts'
import { listLearnerFeedback } from '../../src/authoring/learner-feedback.ts'
import type { LessonResults } from '../../src/authoring/served-lesson.ts'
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

describe('faultline author', { timeout: 240_000 }, () => {
  const DIR = 'lessons/01-part/01-hello'
  const COURSE = 'title: Mine\n'

  async function author(files: Record<string, string>, given = DIR) {
    const one = folder(files)
    made.push(one)
    running = start(one.dir, 'author', given, '--no-browser', '--port', '0', '--jobs', '1')
    await until(running, () => running!.stdout().includes('#/write/folder'))
    const address = new URL(/http:\S+/.exec(running.stdout())![0])
    const token = address.searchParams.get('folder')!
    const ask = (way: string, init: RequestInit = {}, given = token) =>
      fetch(new URL(way, address), { ...init, headers: { authorization: `Bearer ${given}` } })
    const write = (name: string, before: string | null, given?: string) =>
      ask('folder/file', { method: 'PUT', body: JSON.stringify({ path: name, text: 'mine', before }) }, given)
    const at = (name: string): string => path.join(one.dir, DIR, name)
    return { ask, write, at, read: (name: string) => readFileSync(at(name), 'utf8') }
  }

  /** Returns a function that waits for the next finished results that `isWanted` accepts. */
  function resultsOf(changes: Response) {
    const reader = changes.body!.pipeThrough(new TextDecoderStream()).getReader()
    let text = ''
    return async (isWanted: (results: LessonResults) => boolean): Promise<LessonResults> => {
      for (;;) {
        while (!text.includes('\n\n')) text += (await reader.read()).value!
        const [, data] = /^event: results\ndata: (.*)/.exec(text) ?? []
        text = text.slice(text.indexOf('\n\n') + 2)
        const results = data === undefined ? null : (JSON.parse(data) as LessonResults)
        if (results && results.status !== 'running' && isWanted(results)) return results
      }
    }
  }

  it('[G14] [AU24] checks the lesson after each save, and writes nothing itself', async () => {
    const { ask, at, read } = await author({ ...course(lesson()), 'lessons/course.yaml': COURSE })
    const next = resultsOf(await ask('folder/changes'))
    const reads = ({ variants: [starter] }: LessonResults) => listLearnerFeedback(starter?.results ?? [])
    const first = await next(() => true)
    expect(first).toMatchObject({ problems: [], broken: [], ran: 12, upkeep: {} })
    expect(reads(first)).toEqual([
      { title: 'It says hello', message: 'the body was {}', hint: 'Say hello to the world.' },
    ])
    expect(first.variants.filter(({ ok }) => ok).map(({ name }) => name)).toEqual(
      expect.arrayContaining(['starter', 'solution', 'created']),
    )
    await until(running!, () => running!.stdout().includes('Everything as expected (12 checks run)'))
    expect(await (await ask('/')).text()).toContain('<title>Mine</title>')

    const save = (name: string, from: string, to: string): void => writeFileSync(at(name), read(name).replace(from, to))
    save('lesson.md', 'Say hello.\n', 'Say hello to it.\n')
    expect(await next(({ site }) => site?.version !== first.site?.version)).toMatchObject({ ran: 0 })
    save('checks/test_hello.py', 'Say hello to the world.', 'Greet the world.')
    expect(await next((results) => reads(results)[0]?.hint === 'Greet the world.')).toMatchObject({ ran: 6 })

    const right = read('lesson.md')
    save('lesson.md', 'points: 3', 'points: 7')
    expect((await next(({ variants }) => variants.some(({ ok }) => !ok))).upkeep).toEqual({ 'lesson.md': right })
    expect(read('lesson.md')).toContain('points: 7')

    save('lesson.md', 'minutes', 'minuts')
    await until(running!, () => running!.stdout().includes('minuts: `minuts` is not a valid key here'))
    running!.child.kill('SIGINT')
    expect((await running!.ended).code).toBe(0)
  })

  it('[AU23] [O5] lets only a page with the token write, and only the lesson’s own files', async () => {
    const files = course(lesson({ 'editions.jsonl': '', 'faultline.lock': '' }))
    const { ask, write, at, read } = await author({ ...files, 'lessons/course.yaml': COURSE })
    symlinkSync('../..', at('course'))
    symlinkSync('../../course.yaml', at('.notes.md.faultline-tmp'))
    const served = (await (await ask('folder/files')).json()) as { files: object }
    expect(Object.keys(served.files).sort()).toEqual(Object.keys(lesson()).sort())
    expect((await write('notes.md', null, 'guessed')).status).toBe(403)
    expect((await ask('folder/changes', {}, 'guessed')).status).toBe(403)
    for (const name of ['../../course.yaml', 'course/course.yaml']) expect((await write(name, COURSE)).status).toBe(409)
    for (const name of ['editions.jsonl', 'faultline.lock']) expect((await write(name, '')).status).toBe(409)
    expect(await (await write('notes.md', null)).json()).toEqual({ written: true })
    expect(['notes.md', '../../course.yaml', 'editions.jsonl'].map(read)).toEqual(['mine', COURSE, ''])
  })

  it('[AU23] does not write to a built-in lesson that the course has chosen', async () => {
    const { ask, write } = await author({ 'lessons/course.yaml': 'parts: [faultline/resilience]\n' }, 'timeouts')
    expect(await (await ask('folder/files')).json()).toMatchObject({ isReadOnly: true })
    expect(await (await write('lesson.md', 'never its text')).json()).toEqual({
      error: expect.stringContaining('is read-only'),
    })
  })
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
