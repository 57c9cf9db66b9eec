import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { course, lesson, START } from '../cli/course.ts'
import { faultline, folder } from '../cli/faultline.ts'
import { HELLO } from './made-up.ts'

const CHECK = 'own/01-hello/checks/test_more.py'
const checkThat = (claim: string): string => `import pytest

@pytest.mark.points(4)
def test_more(lab):
    """It does more"""
    assert ${claim}, "not as expected"
`
const statusIs = (status: number): string => checkThat(`lab.get("http://greeter:8001/other").status == ${status}`)

function made(files: Record<string, string>) {
  const { dir, remove } = folder(files)
  onTestFinished(remove)
  return {
    run: (...args: string[]) => faultline(dir, ...args, '--withheld', 'own', '--jobs', '1'),
    read: (name: string) => fs.readFileSync(path.join(dir, name), 'utf8'),
    write: (name: string, text: string) => fs.writeFileSync(path.join(dir, name), text),
  }
}

describe('[GR8] withheld checks', { timeout: 240_000 }, () => {
  it('that the solution fails leave the class without grades, and tell learners nothing', async () => {
    const files = { 'own/grading.yaml': '', [CHECK]: statusIs(400), 'class/one/greeter/main.py': START }
    const { run, read, write } = made({ ...course(lesson()), ...files })
    const problem = /01-part\/01-hello: The solution fails \S*test_more: not as expected/
    const first = await run('grade', 'class', '--out', 'out')
    expect(first).toMatchObject({ code: 1, stderr: expect.stringMatching(problem) })
    expect(read('out/index.html')).toMatch(problem)
    expect(JSON.parse(read('out/results.json'))).toMatchObject({
      results: [],
      ungraded: [{ learner: 'one', problem: "the instructor has yet to correct the lesson's checks." }],
    })

    write(CHECK, statusIs(404))
    expect((await run('grade', 'class', '--out', 'out')).code).toBe(0)
    expect(read('out/results.csv')).toContain('one,01-part/01-hello,5,7,')
  })

  it("count towards the maximum even if no submission's checks ran", async () => {
    const { run, read } = made({
      ...course(lesson()),
      'own/grading.yaml': 'lessons:\n  01-hello:\n    overrides:\n      one: {points: 6}\n',
      [CHECK]: statusIs(404),
      'class/one.zip': 'not a zip',
    })
    const { code, stderr } = await run('grade', 'class', '--out', 'out')
    expect(code, stderr).toBe(0)
    expect(stderr).not.toContain('Warning')
    expect(read('out/results.csv')).toContain('one,01-part/01-hello,6,7,')
  })

  it('are proved by check for every variant, on the withheld seeds', async () => {
    const drawn = Object.fromEntries(
      Object.entries(lesson()).map(([file, text]) => [file, text.replaceAll('world', 'drawn_who')]),
    )
    drawn['lesson.md'] = drawn['lesson.md']!.replace('seeds: [1, 2]', 'seeds: [1]\ndraw:\n  who: [sun, moon]')
    const { run, write } = made({
      ...course(drawn, lesson()),
      'own/grading.yaml': 'seeds: [101]\nlessons:\n  02-hello: {attempts: 1}\n',
      [CHECK]: checkThat('(lab.seed, "drawn_who") != (101, "moon")'),
    })
    const wrong = await run('check', HELLO, '--solution')
    expect(wrong.code, wrong.stdout + wrong.stderr).toBe(1)
    expect(wrong.stdout).toMatch(/✓ solution of variant 1, withheld +passes all 3 checks, 7 of 7 points/)
    expect(wrong.stdout).toMatch(
      /✗ solution of variant 2, withheld .*\n +The solution fails \S*test_more on seed 101: /,
    )

    write(CHECK, statusIs(404))
    expect((await run('check', HELLO, '--solution')).code).toBe(0)
    const { lessons } = JSON.parse((await run('check', HELLO, '--solution', '--json')).stdout)
    expect(lessons[0].variants.slice(2)).toMatchObject([
      { ok: true, cached: true },
      { ok: true, cached: true },
    ])

    write('own/grading.yaml', 'lessons:\n  01-helo: {}\n')
    expect(await run('check', HELLO)).toMatchObject({ code: 2, stderr: expect.stringContaining('no lesson 01-helo') })
  })
})
