import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { courseCopy } from '../../../src/publish/autograder/course-copy.ts'
import { matchFilesToLesson } from '../../../src/grading/intake/match-files-to-lesson.ts'
import type { Files } from '../../../src/contract/files.ts'
import { buildStarterFiles } from '../../../src/contract/milestones.ts'
import { withoutSolution } from '../../../src/course/lesson/hide-solutions.ts'
import { loadLesson } from '../../../src/course/lesson/load.ts'
import { missingBeforeMerge } from '../../../src/course/lesson/publish-requirements.ts'
import { only } from './helpers.ts'

const text = (keys: string): string =>
  `---\ntitle: A\nsummary: B\nobjectives: [C]\nminutes: 5\nopen: [contract.md]\npoints: 1\n${keys}\nsources: [{title: D, url: "https://example.com/"}]\n---\n\nText.\n`
const compose = (name: string): string => `services: {${name}: {build: ./${name}, command: uvicorn main:app}}\n`

const PROJECT = {
  'module.yaml': 'title: Part\n',
  '1/lesson.md': text('project: true'),
  '1/start/compose.yaml': `include: [app/compose.yaml]\n${compose('bank')}`,
  '1/start/bank/main.py': 'bank = 1\n',
  '1/start/app/compose.yaml': 'services: {}\n',
  '1/start/contract.md': 'one\n',
  '1/solution/app/compose.yaml': compose('shop'),
  '1/solution/app/shop/main.py': 'model = "the first solution"\n',
  '1/checks/test_1.py': 'def test_one(lab): ...\n',
  '2/lesson.md': text('continues: part/1'),
  '2/start/contract.md': 'two\n',
  '2/solution/app/shop/pay.py': 'model = 2\n',
  '2/checks/test_2.py': 'def test_two(lab): ...\n',
  '3/lesson.md': text('continues: part/2'),
  '3/solution/app/shop/pay.py': 'model = 3\n',
  '3/checks/test_3.py': 'def test_three(lab): ...\n',
}

function onDisk(files: Files, under = 'lessons/part'): string {
  const root = fs.mkdtempSync(path.join(os.tmpdir(), 'milestones-'))
  onTestFinished(() => fs.rmSync(root, { recursive: true }))
  for (const [name, content] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(root, under, name)), { recursive: true })
    fs.writeFileSync(path.join(root, under, name), content as string)
  }
  return path.join(root, 'lessons/part/3')
}

const third = (change: Files = {}) => loadLesson(onDisk({ ...PROJECT, ...change }))

describe('[D16] a milestone', () => {
  it('has the given files, the solution and the checks of those before it', async () => {
    const loaded = await third()
    const { lesson } = loaded
    expect(loaded.problems).toEqual([])
    expect(lesson.start).toMatchObject({ 'contract.md': 'two\n', 'app/compose.yaml': 'services: {}\n' })
    expect(buildStarterFiles(lesson)).toMatchObject({
      'app/compose.yaml': compose('shop'),
      'app/shop/pay.py': 'model = 2\n',
    })
    expect(lesson.solution).toMatchObject({ 'app/compose.yaml': compose('shop'), 'app/shop/pay.py': 'model = 3\n' })
    expect(Object.keys(lesson.checks)).toEqual(['checks/test_1.py', 'checks/test_2.py', 'checks/test_3.py'])
    expect(lesson.milestone!.earlier).toEqual(['part/2', 'part/1'])
    expect(missingBeforeMerge(loaded).filter((one) => one.startsWith('a mutant'))).toEqual([
      'a mutant that fails test_three',
    ])
  })

  it('leaves out the checks that it or an earlier one retires, and says if there is no such file', async () => {
    const { lesson } = await third({ '2/lesson.md': text('continues: part/1\nretires: [checks/test_1.py]') })
    expect(Object.keys(lesson.checks)).toEqual(['checks/test_2.py', 'checks/test_3.py'])
    expect(only(await third({ '3/lesson.md': text('continues: part/2\nretires: [test_2.py]') }))).toMatchObject({
      line: 9,
      message: 'no earlier milestone has test_2.py',
      help: 'Name one of these: checks/test_1.py, checks/test_2.py.',
    })
  })

  it('gives no earlier solution away in a site without solutions', async () => {
    expect(JSON.stringify(withoutSolution(await third()))).not.toContain('model = ')
  })

  it('is graded by an autograder that has none of the earlier ones, and none of their solutions', async () => {
    const loaded = await third()
    const { files } = await courseCopy(loaded.folder, loaded, true)
    const { lesson, fatal } = await loadLesson(onDisk(files, ''))
    expect(fatal).toEqual([])
    expect([lesson.start, lesson.checks]).toEqual([loaded.lesson.start, loaded.lesson.checks])
    expect(Object.keys(lesson.solution)).toEqual(Object.keys(loaded.lesson.solution))
    expect(JSON.stringify(files)).not.toContain('model = ')
  })

  it("leaves a submission's files where they are, even if the model solution has a namesake elsewhere", async () => {
    const { lesson } = await third()
    const own = { ...lesson.start, 'app/compose.yaml': compose('gigs'), 'app/gigs/pay.py': '', 'app/gigs/main.py': '' }
    const submitted = Object.fromEntries(Object.entries(own).map(([name, file]) => [`mine/${name}`, file]))
    expect(matchFilesToLesson(submitted, lesson)).toEqual(
      new Map(Object.keys(own).map((name) => [name, `mine/${name}`])),
    )
  })

  it.each<[Files, string, number, string]>([
    [{ '3/lesson.md': text('continues: part/9') }, 'lesson.md', 8, 'there is no lesson part/9'],
    [{ '3/lesson.md': text('continues: ../2') }, 'lesson.md', 8, 'this is not the folder of a lesson'],
    [{ '1/lesson.md': text('') }, 'lesson.md', 8, 'part/1 is not a milestone'],
    [{ '1/lesson.md': text('continues: part/3') }, 'lesson.md', 8, 'part/1 continues part/3'],
    [{ '2/lesson.md': text('minuts: 5') }, 'lesson.md', 8, 'the frontmatter of part/2 has an error'],
  ])('says why it cannot find what it continues: %#', async (change, file, line, message) => {
    expect((await third(change)).fatal[0]).toMatchObject({ file, line, message: expect.stringContaining(message) })
  })

  it("refuses a given file that would replace the learner's, and a check whose name is taken", async () => {
    expect(only(await third({ '3/start/app/shop/main.py': '' })).file).toBe('start/app/shop/main.py')
    expect(only(await third({ '3/checks/test_3.py': '\n\ndef test_one(lab): ...\n' }))).toMatchObject({
      file: 'checks/test_3.py',
      line: 3,
    })
  })
})
