import fs from 'node:fs'
import path from 'node:path'
import { afterAll, describe, expect, it, vi } from 'vitest'
import { failureLines } from '../../src/contract/failure-text.ts'
import { loadGradedLessons } from '../../src/grading/course.ts'
import { archivePublished } from '../../src/grading/editions/publish.ts'
import { evidenceText, replayEvidence } from '../../src/grading/evidence.ts'
import { Grader, type Grade, type GradedLesson } from '../../src/grading/grader.ts'
import { NOTHING_WITHHELD, type Withheld } from '../../src/grading/grading-yaml.ts'
import * as sandbox from '../../src/node/sandbox/index.ts'
import { app, course, lesson, SOLUTION, START } from '../cli/course.ts'
import { folder } from '../cli/faultline.ts'

vi.setConfig({ testTimeout: 90_000 })

const ID = '01-part/01-hello'
const grader = new Grader()
const folders: { remove(): void }[] = []
afterAll(() => {
  grader.dispose()
  for (const one of folders) one.remove()
})

function courseAt(changes: Record<string, string> = {}, settings = ''): string {
  const made = folder({ ...course(lesson(changes)), ...(settings === '' ? {} : { 'lessons/course.yaml': settings }) })
  folders.push(made)
  return made.dir
}

const load = async (dir: string, withheld: Withheld = NOTHING_WITHHELD): Promise<GradedLesson> =>
  (await (await loadGradedLessons(dir, undefined)).with(withheld)).get(ID)!

const limits = (seconds = 60) => ({ seconds, ended: new AbortController().signal })

const grade = (graded: GradedLesson, main: string, { by = grader, seconds = 60 } = {}): Promise<Grade> =>
  by.grade(graded, { ...graded.lesson.start, 'greeter/main.py': main }, '', limits(seconds))

it('[G21] a grade names the service that did not start, with its traceback and line', async () => {
  const compose = lesson()['start/compose.yaml']!.replace(/ +ports:.*\n/, '')
  const graded = await load(courseAt({ 'start/compose.yaml': compose }))
  const given = await grade(graded, SOLUTION.replace('hello():', 'hello()'))
  expect(given).toMatchObject({ points: 0, problem: '' })
  expect(given.isUngraded).toBeUndefined()
  expect(given.notStarted).toEqual({
    service: 'greeter',
    file: 'greeter/main.py',
    line: 6,
    message: expect.stringMatching(/^greeter did not start: .*SyntaxError/),
    traceback: expect.stringContaining('async def hello()'),
  })
})

it('[G46] [G47] a grade has the cause of a failure, but not for a withheld check or seed', async () => {
  const more = 'def test_more(lab):\n    assert lab.get("http://greeter:8001/hello").ok\n'
  const withheld = { ...NOTHING_WITHHELD, seeds: [77], checks: () => ({ 'checks/withheld/test_w.py': more }) }
  const { checks } = await grade(await load(courseAt(), withheld), app('', '{"hello": wrold}'))
  const isOpen = ({ id, seed }: Grade['checks'][number]): boolean => !id.includes('withheld') && seed !== 77
  expect(checks.filter(isOpen).map((check) => failureLines(check)[0])).toEqual(
    Array(4).fill("greeter raised an exception at greeter/main.py:7: `NameError: name 'wrold' is not defined`"),
  )
  expect(checks.filter((check) => !isOpen(check)).map(({ outcome, cause }) => [outcome, cause])).toEqual(
    Array.from({ length: 5 }, () => ['failed', undefined]),
  )
})

describe('[G22] no grade', () => {
  const flags = ({ points, isUngraded, isTransient }: Grade) => ({ points, isUngraded, isTransient })

  it('for files that cannot be read, and for checks that cannot be collected', async () => {
    const graded = await load(courseAt({ 'checks/test_more.py': 'def test_more(lab)\n' }))
    const unreadable = await grader.grade(graded, {}, 'the zip is damaged', limits())
    expect(flags(unreadable)).toEqual({ points: 0, isUngraded: true })
    const broken = await grade(graded, SOLUTION, { by: new Grader() })
    expect(flags(broken)).toEqual({ points: 0, isUngraded: true })
    expect(broken).toMatchObject({ pointsMax: 3, problem: expect.stringContaining('checks/test_more.py:1') })
  })

  it('if the machine fails or stalls, and that is not to be cached', async () => {
    const graded = await load(courseAt())
    const withSandbox = (check: () => Promise<never>): Promise<Grade> => {
      vi.spyOn(sandbox, 'createProcessRuntime').mockReturnValueOnce({ check, dispose() {} } as never)
      return grade(graded, SOLUTION, { by: new Grader(), seconds: 0 })
    }
    const failed = await withSandbox(() => Promise.reject(new Error('spawn EAGAIN')))
    expect(flags(failed)).toEqual({ points: 0, isUngraded: true, isTransient: true })
    const stalled = await withSandbox(() => new Promise(() => {}))
    expect(flags(stalled)).toEqual({ points: 0, isUngraded: true, isTransient: true })
  })

  it('but 0 points for work that uses up its processor time, even where no instruction is counted', async () => {
    const endless = `import re\nre.match("(a+)+b", "a" * 100)\n${SOLUTION}`
    const stopped = await grade(await load(courseAt()), endless, { by: new Grader(), seconds: 3 })
    expect({ ...flags(stopped), after: stopped.stoppedAfter }).toEqual({ points: 0, after: 3 })
  })
})

it('[G22] the digest of a lesson changes with its outside world, and not with its place on disk', async () => {
  const digestWith = async (world: string): Promise<string> => (await load(courseAt({ 'world.ts': world }))).digest
  const world = 'export const handlers = []\n'
  expect(await digestWith(world)).toBe(await digestWith(world))
  expect(await digestWith(`${world}export const price = 2\n`)).not.toBe(await digestWith(world))
})

it('[G80] [G81] evidence with an edit that did not count is repeated now that the whole service counts', async () => {
  const given = { 'start/greeter/words.py': '' }
  const text = lesson()['lesson.md']!.replace('points:', 'editable: solution\npoints:')
  const [before, opened] = [await load(courseAt({ ...given, 'lesson.md': text })), courseAt(given)]
  const files = { ...before.lesson.start, 'greeter/main.py': `import words\n${SOLUTION}`, 'greeter/words.py': '1 / 0' }
  const passed = await grader.grade(before, files, '', limits())
  expect([passed.points, (await grader.grade(await load(opened), files, '', limits())).points]).toEqual([3, 0])
  // Release 1.1 named no edition, and this course has no archive.
  const evidence = await evidenceText({ id: ID, seeds: before.seeds }, files, passed)
  expect(await replayEvidence(evidence, opened)).toMatchObject({ repeated: true })
})

it('[D14] evidence is repeated under its archived edition, with the outside world that the lesson had', async () => {
  const world = (word: string) => `import { http, HttpResponse } from 'faultline/world'
export const handlers = [http.get('http://words.example/', () => HttpResponse.text('${word}'))]`
  const dir = courseAt({ 'world.ts': world('world') })
  await archivePublished(dir)
  const before = await load(dir)
  const main = `import httpx\n${app('', '{"hello": (await httpx.AsyncClient().get("http://words.example/")).text}')}`
  const files = { ...before.lesson.start, 'greeter/main.py': main }
  const passed = await grader.grade(before, files, '', limits())
  const changed = courseAt({
    'world.ts': world('moon'),
    'editions.jsonl': fs.readFileSync(path.join(dir, 'lessons', ID, 'editions.jsonl'), 'utf8'),
  })
  expect(passed.points).toBe(3)
  expect((await grader.grade(await load(changed), files, '', limits())).points).toBeLessThan(3)
  expect(await replayEvidence(await evidenceText(before.lesson, files, passed), changed)).toMatchObject({
    repeated: true,
  })
})

it('[G84] a check that skips itself earns nothing, and one that is marked to be skipped does not count', async () => {
  const more = `import pytest
@pytest.mark.points(2)
def test_skips(lab):
    if lab.get("http://greeter:8001/hello").json() == {}:
        pytest.skip("nothing to look at")
@pytest.mark.xfail
def test_expected(lab):
    assert lab.get("http://greeter:8001/hello").json() != {}
@pytest.mark.skip
def test_later(lab): pass
`
  const graded = await load(courseAt({ 'checks/test_more.py': more }))
  expect(await grade(graded, SOLUTION)).toMatchObject({ points: 6, pointsMax: 6 })
  const started = await grade(graded, START)
  expect(started).toMatchObject({ points: 1, pointsMax: 6 })
  expect(started.checks.find(({ id }) => id.endsWith('test_skips'))).toMatchObject({
    outcome: 'failed',
    message: expect.stringContaining('nothing to look at'),
  })
})

describe('[G23] guards', () => {
  const listed = { 'lesson.md': lesson()['lesson.md']!.replace('points: 3\n', 'points: 3\nguards: [test_status]\n') }

  it('count only in a course that asks for them', async () => {
    const [plain, guarded] = [await load(courseAt(listed)), await load(courseAt(listed, 'guards: true\n'))]
    expect(plain.digest).not.toBe(guarded.digest)
    expect(await grade(plain, START)).toMatchObject({ points: 1, pointsMax: 3 })
    const given = await grade(guarded, START)
    expect(given).toMatchObject({ points: 0, pointsMax: 3 })
    expect(given.checks.slice(0, 2).map(({ points, guard, cost }) => [points, guard, cost])).toEqual([
      [3, undefined, undefined],
      [0, true, 1],
    ])
  })

  it('are found among withheld checks, on withheld seeds too', async () => {
    const checks = () => ({
      'checks/withheld/test_hello_withheld.py': `
def test_answers(lab): assert lab.get("http://greeter:8001/hello").status == 200
def test_status(lab): assert lab.seed != 9 or "hello" in lab.get("http://greeter:8001/hello").json()
`,
    })
    const graded = await load(courseAt(listed, 'guards: true\n'), { ...NOTHING_WITHHELD, seeds: [9], checks })
    const solved = await grade(graded, SOLUTION)
    expect(solved).toMatchObject({ points: 5, pointsMax: 5 })
    expect(new Set(solved.checks.filter(({ guard }) => guard).map(({ id }) => id))).toEqual(
      new Set(['checks/test_hello.py::test_status', 'checks/withheld/test_hello_withheld.py::test_answers']),
    )
    expect((await grade(graded, START)).points).toBe(0)
    expect((await grade(graded, app(', status_code=201', '{"hello": "world"}'))).points).toBe(3)
  })
})

it('the course has its title, also when a single lesson is graded', async () => {
  const dir = courseAt({}, 'title: Caching\n')
  expect((await loadGradedLessons(dir, undefined)).title).toBe('Caching')
  expect((await loadGradedLessons('.', path.join(dir, 'lessons', ID))).title).toBe('Caching')
})

describe('[GR23] work with an undecided check', () => {
  const idle = '    for point in lab.crash_points("greeter"):\n        with point:\n            pass\n'
  const withCheck = (marks: string, more = '') =>
    load(courseAt({ 'checks/test_more.py': `import pytest\n${marks}\ndef test_crashes(lab):\n${more}${idle}` }))

  it.each([
    ['', /^the check “Crashes” is undecided\. .*no crash was tried/],
    ['@pytest.mark.hidden', /^a hidden check is undecided\. An instructor/],
  ])('gets no grade, with as much of the reason as “%s” allows', async (marks, reason) => {
    const given = await grade(await withCheck(marks), SOLUTION)
    expect([given.isUngraded, given.isTransient, given.problem]).toEqual([
      true,
      undefined,
      expect.stringMatching(reason),
    ])
  })

  it('is graded if another seed fails that check anyway', async () => {
    const graded = await withCheck('@pytest.mark.seeds(1, 2)', '    assert lab.seed == 1\n')
    expect(await grade(graded, SOLUTION)).toMatchObject({ points: 3, pointsMax: 4, problem: '' })
  })
})
