import fs from 'node:fs'
import path from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { app, course, lesson, project, SOLUTION } from './course.ts'
import { faultline, folder } from './faultline.ts'

// Real interpreters are slow on a busy machine.
vi.setConfig({ testTimeout: 90_000 })

let made: ReturnType<typeof folder>[] = []
afterEach(() => {
  for (const one of made) one.remove()
  made = []
})
const inCourse = (...lessons: Record<string, string>[]): string => {
  const one = folder(course(...lessons))
  made.push(one)
  return one.dir
}

interface Report {
  ok: boolean
  lessons: {
    id: string
    ok: boolean
    problems: string[]
    wants: string[]
    variants: {
      kind: string
      name: string
      ok: boolean
      problems: string[]
      points: number
      cached: boolean
      checks: { id: string; seed: number; outcome: string; hash: string }[]
    }[]
  }[]
}

describe('faultline check', () => {
  it('[D40] proves each step: its checks pass, and the next step still has work to do', async () => {
    const exercises = ['status', 'says_hello'].map(
      (name) => `::: exercise ${name}\nwhen: check test_${name} passes\n\nDo it.\n:::\n`,
    )
    const withStep = (from: string, to: string) =>
      lesson({
        'lesson.md': [lesson()['lesson.md'], ...exercises].join('\n'),
        'steps/status.diff': `--- a/greeter/main.py\n+++ b/greeter/main.py\n@@\n-${from}\n+${to}\n`,
      })
    const dir = inCourse(
      withStep('    return {}', '    return {"hello": "you"}'),
      withStep('@app.get("/hello")', '@app.get("/hi")'),
      withStep('    return {}', '    return {"hello": "world"}'),
    )
    const { stdout } = await faultline(dir, 'check', '--steps', '--json', '--jobs', '1')
    expect((JSON.parse(stdout) as Report).lessons.map(({ variants }) => variants)).toMatchObject([
      [{ kind: 'step', name: 'status', ok: true }],
      [
        {
          ok: false,
          problems: [expect.stringMatching(/lesson\.md:\d+: test_status fails after this step on seeds 1, 2/)],
        },
      ],
      [{ ok: false, problems: [expect.stringContaining('the next step, "says_hello", already pass')] }],
    ])
  })

  it('is content with a lesson of which everything is true, on every seed', async () => {
    const dir = inCourse(lesson())
    const human = await faultline(dir, 'check', '--jobs', '1')
    expect(human.stdout).toMatch(/✓ starter +fails 1 of 2 checks/)
    expect(human.stdout).toMatch(/✓ solution +passes all 2 checks, 3 of 3 points/)
    expect(human.stdout).toMatch(/✓ mutant created +fails test_status/)
    expect(human).toMatchObject({ code: 0, stderr: '' })
    expect(human.stdout).toContain(
      '    still missing: at least 5 mutants (it has 1)\n    still missing: a mutant that fails test_says_hello\n' +
        '    Note: the untouched starter earns 1 of 3 points. For it to earn none, add `guards: true` to lessons/course.yaml and run `faultline check --fix`.\n' +
        '    Note: The solution is too short for a defence of 5 challenges. Challenges are made by inserting mistakes into the Python code that the solution adds, and no mistakes can be inserted.\n✓ 1 lesson',
    )
    const json = await faultline(dir, 'check', '--jobs', '1', 'lessons/01-part/01-hello', '--json')
    const { ok, lessons } = JSON.parse(json.stdout) as Report
    expect([json.code, ok, lessons.length]).toEqual([0, true, 1])
    expect(lessons[0]!.variants.map((v) => [v.kind, v.name, v.ok, v.points])).toEqual([
      ['starter', 'starter', true, 1],
      ['solution', 'solution', true, 3],
      ['mutant', 'created', true, 2],
    ])
    expect(lessons[0]!.variants[1]!.checks.map((c) => [c.seed, c.outcome])).toEqual([
      [1, 'passed'],
      [1, 'passed'],
      [2, 'passed'],
      [2, 'passed'],
    ])
    expect(lessons[0]!.variants[1]!.checks[0]!.hash).toMatch(/^[0-9a-f]{64}$/)
  })

  it('[G25] runs only what has changed, and still judges everything', async () => {
    const dir = inCourse(lesson())
    const edit = (name: string, change: (text: string) => string): void => {
      const file = path.join(dir, 'lessons/01-part/01-hello', name)
      fs.writeFileSync(file, change(fs.readFileSync(file, 'utf8')))
    }
    const ran = async (...flags: string[]): Promise<string[]> => {
      const { lessons } = JSON.parse(
        (await faultline(dir, 'check', '--jobs', '1', '--json', ...flags)).stdout,
      ) as Report
      return lessons[0]!.variants.filter(({ cached }) => !cached).map(({ name }) => name)
    }
    expect(await ran()).toEqual(['starter', 'solution', 'created'])
    edit('lesson.md', (text) => `${text}\nOne more sentence.\n`)
    expect((await faultline(dir, 'check')).stdout).toMatch(
      /as expected \(3 from the cache; --no-cache runs them again\)/,
    )
    edit('mutants/created/greeter/main.py', (text) => `${text}\n# changed\n`)
    expect(await ran()).toEqual(['created'])
    expect(await ran('--no-cache', '--mutant', 'created')).toEqual(['created'])
    edit('mutants/created/mutant.yaml', (text) => text.replace('test_status', 'test_says_hello'))
    const { code, stdout } = await faultline(dir, 'check')
    expect([code, stdout]).toEqual([1, expect.stringContaining('test_says_hello should fail but passes')])
  })

  it('refuses a starter that does not even start', async () => {
    const dir = inCourse(lesson({ 'start/greeter/main.py': 'def (\n' }))
    const { code, stdout } = await faultline(dir, 'check', '--jobs', '1', 'lessons')
    expect(code).toBe(1)
    expect(stdout).toContain(
      'the starter must run and fail only for what the learner has to add, but it does not start on seeds 1, 2: greeter did not start: ',
    )
  })

  it('tells of everything that is not as the lesson says', async () => {
    const dir = inCourse(
      lesson({
        'start/greeter/main.py': SOLUTION,
        'solution/greeter/main.py': app(', status_code=202', '{"hello": "world"}'),
        'mutants/created/mutant.yaml': 'fails: [test_says_hello]\nhint: nobody says this\n',
        'mutants/silent/mutant.yaml': 'fails: [test_says_hello]\nhint: nobody says this\n',
        'mutants/silent/greeter/main.py': app('', '{}'),
        'lesson.md': lesson()['lesson.md']!.replace('points: 3', 'points: 4'),
      }),
    )
    const { code, stdout } = await faultline(dir, 'check', '--jobs', '1', 'lessons')
    expect(code).toBe(1)
    expect(stdout).toContain('the starter passes every check on seeds 1, 2: the learner has nothing to do')
    expect(stdout).toContain(
      'test_status fails on seeds 1, 2: expected 202 == 200 (where 202 = <GET http://greeter:8001/hello: 202 after 0.001 s>.status)\n',
    )
    expect(stdout).toContain('test_says_hello should fail but passes on seeds 1, 2\n')
    expect(stdout).toContain('test_status should pass but fails on seeds 1, 2: expected 201 == 200')
    expect(stdout).toContain(
      'no hint with "nobody says this" on seeds 1, 2: the learner sees "Say hello to the world."',
    )
    expect(stdout).toContain(
      'lessons/01-part/01-hello/lesson.md: points: 4, but its checks are worth 3; write points: 3',
    )
    expect(stdout).toContain(
      'lessons/01-part/01-hello/mutants/created/mutant.yaml: `fails` does not match the failing checks: write `fails: [test_status]`',
    )
    expect(stdout).toContain('1 lesson, 4 variants')
  })

  it('shows what a failing service printed last, once', async () => {
    const breaks = app('', 'json.loads("{")').replace('from', 'import json\nfrom')
    const { code, stdout } = await faultline(
      inCourse(lesson({ 'solution/greeter/main.py': breaks, 'mutants/created/greeter/main.py': 'def (\n' })),
      'check',
      '--jobs',
      '1',
    )
    expect(code).toBe(1)
    expect(stdout).toContain(
      [
        '        greeter last wrote to stderr:',
        '          ERROR:    Exception in ASGI application',
        '          Traceback (most recent call last):',
        '            ...',
        '            File "/app/main.py", line 8, in hello',
        '              return json.loads("{")',
        '                     ~~~~~~~~~~^^^^^',
        '            ...',
        '          json.decoder.JSONDecodeError: Expecting property name enclosed in double quotes: line 1 column 2 (char 1)\n',
      ].join('\n'),
    )
    expect(stdout.split('JSONDecodeError').length).toBe(2)
    expect(stdout).toContain(
      'nothing can be checked on seeds 1, 2: greeter did not start: it exited with code 1: SyntaxError: invalid syntax (main.py, line 1) (greeter/main.py:1)\n        The last lines of its log:\n',
    )
    expect(stdout.split('greeter did not start').length).toBe(2)
    expect(stdout).not.toContain('full-trace')
  })

  it('a broken lesson is named by file and line, and keeps no other from being checked', async () => {
    const dir = inCourse(
      lesson({ 'lesson.md': '---\ntitle: Hello\nminuts: 5\n---\n' }),
      lesson({ 'checks/test_hello.py': 'def test_says_hello(lab)\n    pass\ndef test_status(lab): pass\n' }),
      lesson(),
    )
    const { code, stdout } = await faultline(dir, 'check', '--jobs', '1', '--json')
    const [frontmatter, checks, good] = (JSON.parse(stdout) as Report).lessons
    expect(code).toBe(2)
    expect(frontmatter!.problems.join('\n')).toMatch(/lessons\/01-part\/01-hello\/lesson\.md:\d+: .*minuts/)
    const human = await faultline(dir, 'check', '--jobs', '1', 'lessons/01-part/02-hello')
    expect(human.stdout.split("SyntaxError: expected ':'").length).toBe(2)
    expect(human.stdout).toMatch(/✗ mutant created +the checks could not run, as above/)
    expect(checks!.variants[0]!.problems).toEqual(["checks/test_hello.py:1: SyntaxError: expected ':'"])
    expect(good!.ok).toBe(true)
  })

  it('reports lessons in their order, although they are checked side by side', async () => {
    const slow = lesson({
      'mutants/created/greeter/main.py': `for _ in range(3_000_000): pass\n${lesson()['mutants/created/greeter/main.py']}`,
    })
    const { stdout } = await faultline(inCourse(slow, lesson(), lesson()), 'check', '--jobs', '2')
    const words = stdout
      .split('\n')
      .flatMap((line) => /0\d-hello|(?<=\u2713 )(starter|solution|mutant)/.exec(line)?.[0] ?? [])
    expect(words).toEqual(
      ['01-hello', '02-hello', '03-hello'].flatMap((name) => [name, 'starter', 'solution', 'mutant']),
    )
  })

  it('ends at the first lesson for which an option is wrong, although later ones have begun', async () => {
    const { code, stdout, stderr } = await faultline(
      inCourse(lesson(), lesson(), lesson(), lesson(), lesson()),
      'check',
      '--jobs',
      '2',
      '--mutant',
      'nobody',
    )
    expect([code, stderr]).toEqual([
      2,
      'faultline: 01-part/01-hello has no mutant "nobody". Its mutants are: created\n',
    ])
    expect(stdout.match(/0\d-hello/g)).toEqual(['01-hello'])
  })

  it('names the file of a broken lab as it lies in the lesson', async () => {
    const broken = 'services:\n  greeter:\n    build: ./greeter\n    comand: x\n'
    const { code, stdout } = await faultline(
      inCourse(lesson({ 'mutants/created/compose.yaml': broken }), lesson({ 'solution/compose.yaml': broken })),
      'check',
      '--jobs',
      '1',
    )
    expect(stdout).toContain('✗ the mutant created has no lab that can run:\n')
    expect(stdout).toContain('✗ lessons/01-part/01-hello/mutants/created/compose.yaml:4: services.greeter.comand')
    expect(stdout).toContain('✗ lessons/01-part/02-hello/solution/compose.yaml:4: services.greeter.comand')
    expect(code).toBe(2)
  })

  it('says why a world.ts cannot be loaded', async () => {
    const { code, stdout } = await faultline(
      inCourse(
        lesson({ 'world.ts': "import { http } from 'mws'\n" }),
        lesson({ 'world.ts': 'export const handlers = [\n' }),
      ),
      'check',
      '--jobs',
      '1',
    )
    expect(stdout).toMatch(
      /✗ lessons\/01-part\/01-hello\/world\.ts: it cannot be loaded: Cannot find package 'mws'.* Import what you need from 'faultline\/world'/,
    )
    expect(stdout).toMatch(/✗ lessons\/01-part\/02-hello\/world\.ts:1: it cannot be loaded: /)
    expect(code).toBe(2)
  })

  it('names a missing module.yaml by its whole path', async () => {
    const one = folder(lesson())
    made.push(one)
    const { code, stdout } = await faultline(path.dirname(one.dir), 'check', '--jobs', '1', path.basename(one.dir))
    expect(stdout).toContain('\u2717 module.yaml:1: title: the part')
    const part = folder(
      Object.fromEntries(Object.entries(lesson()).map(([name, text]) => [`lessons/02-part/01-x/${name}`, text])),
    )
    made.push(part)
    expect((await faultline(part.dir, 'check', '--jobs', '1')).stdout).toContain(
      '\u2717 lessons/02-part/module.yaml:1: title: the part 02-part has no module.yaml',
    )
    expect(code).toBe(2)
  })

  it('checks each mutant on one seed in turn where time is short', async () => {
    const dir = inCourse(
      lesson({
        'mutants/silent/mutant.yaml': 'fails: [test_says_hello]\nhint: Say hello\n',
        'mutants/silent/greeter/main.py': app('', '{}'),
      }),
    )
    const { code, stdout } = await faultline(dir, 'check', '--jobs', '1', '--quick', '--json')
    const { ok, lessons } = JSON.parse(stdout) as Report
    expect([code, ok]).toEqual([0, true])
    expect(lessons[0]!.variants.map((v) => [v.name, [...new Set(v.checks.map((c) => c.seed))]])).toEqual([
      ['starter', [1, 2]],
      ['solution', [1, 2]],
      ['created', [1]],
      ['silent', [2]],
    ])
  })

  it('runs only the checks that a mutant names, and still requires that they fail', async () => {
    const silent = { 'mutants/silent/greeter/main.py': app(', status_code=201', '{}') }
    const dir = inCourse(
      lesson({ ...silent, 'mutants/silent/mutant.yaml': 'fails: [test_says_hello]\nhint: Say hello\n' }),
      lesson({ 'mutants/created/mutant.yaml': 'fails: [test_says_hello]\nhint: Say hello\n' }),
    )
    const { code, stdout } = await faultline(dir, 'check', '--jobs', '1', '--named-checks', '--json')
    const [right, wrong] = (JSON.parse(stdout) as Report).lessons
    expect(right!.variants.map((v) => [v.name, v.ok, v.checks.map((c) => `${c.id.split('::')[1]} ${c.seed}`)])).toEqual(
      [
        ['starter', true, expect.toSatisfy((ran: string[]) => ran.length === 4)],
        ['solution', true, expect.toSatisfy((ran: string[]) => ran.length === 4)],
        ['created', true, ['test_status 1']],
        ['silent', true, ['test_says_hello 2']],
      ],
    )
    expect([code, wrong!.variants[2]!.problems[0]]).toEqual([1, expect.stringContaining('should fail but passes')])
    expect((await faultline(dir, 'check', '--named-checks', '--fix')).stderr).toContain('cannot be used with')
  })

  it('checks one mutant, some seeds, some checks', async () => {
    const dir = inCourse(lesson())
    const { code, stdout } = await faultline(
      dir,
      'check',
      '--jobs',
      '1',
      'lessons/01-part',
      '--mutant',
      'created',
      '--seeds',
      '5',
      '-k',
      'status',
      '--json',
    )
    const { lessons } = JSON.parse(stdout) as Report
    expect(code).toBe(0)
    expect([lessons[0]!.wants, lessons[0]!.variants.map((v) => v.name)]).toEqual([[], ['created']])
    expect(lessons[0]!.variants[0]!.checks.map((c) => [c.seed, c.id])).toEqual([
      [5, 'checks/test_hello.py::test_status'],
    ])
  })

  it('says what it does not find', async () => {
    const dir = inCourse(lesson())
    expect(await faultline(dir, 'check', '--jobs', '1', 'nowhere')).toMatchObject({
      code: 2,
      stderr:
        'faultline: nowhere: there is no such folder. Pass a lesson (lessons/NN-part/NN-lesson), or a folder of lessons.\n',
    })
    expect(await faultline(dir, 'check', '--jobs', '1', '--mutant', 'nobody')).toMatchObject({
      code: 2,
      stderr: 'faultline: 01-part/01-hello has no mutant "nobody". Its mutants are: created\n',
    })
    const empty = folder({ 'a.txt': '' })
    made.push(empty)
    expect(await faultline(empty.dir, 'check', '--jobs', '1', '.')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('. contains no lesson') as string,
    })
    expect(await faultline(empty.dir, 'check', 'a.txt')).toMatchObject({
      code: 2,
      stderr: "faultline: a.txt is a file. Pass the lesson's folder: .\n",
    })
    const own = folder(project())
    made.push(own)
    expect(await faultline(own.dir, 'check', '.')).toMatchObject({
      code: 2,
      stderr: 'faultline: . is a project, not a lesson: it has no lesson.md. Use: npx faultline test .\n',
    })
  })
})
