import { randomBytes } from 'node:crypto'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { unzipSync } from 'fflate'
import { afterEach, describe, expect, it } from 'vitest'
import { checkNode } from '../../../src/node/bootstrap/node.mjs'
import { parse } from 'yaml'
import { collectAutograderContents } from '../../../src/publish/autograder/contents.ts'
import { courseCopy } from '../../../src/publish/autograder/course-copy.ts'
import { writeFiles } from '../../../src/publish/autograder/folders.ts'
import { assertReplaceableOutput, writeAutograder } from '../../../src/publish/autograder/layout.ts'
import { checkOptions, downloadUrl, resolveLessonOption } from '../../../src/publish/autograder/options.ts'
import { TRAITS, type Platform } from '../../../src/publish/autograder/platforms.ts'
import { NODE, script } from '../../../src/publish/autograder/scripts.ts'
import { timeLimit } from '../../../src/publish/autograder/time-limit.ts'
import type { Files } from '../../../src/contract/files.ts'
import { loadLesson } from '../../../src/course/lesson/load.ts'
import { OWN_FILES } from '../../../src/node/output/own-files.ts'
import { listFiles } from '../../../src/node/system/files.ts'
import { ROOT } from '../../../src/node/system/paths.ts'
import { linter, readConfig } from '../../../tools/testing/lint-python.ts'
import { course, lesson } from '../../cli/course.ts'
import { gradingYaml } from '../../../src/publish/autograder/withheld.ts'
import { folder } from '../../cli/faultline.ts'

const made: (() => void)[] = []
afterEach(() => {
  for (const remove of made.splice(0)) remove()
})
function at(files: Record<string, string>): string {
  const { dir, remove } = folder(files)
  made.push(remove)
  return dir
}

const HELLO = 'lessons/01-part/01-hello'
const ours = (id: string): string => path.join(ROOT, 'lessons', id)
const grader = { name: 'faultline-0123.tgz', sha256: '0123', bytes: new Uint8Array([1]) }

/** Writes an autograder with a stand-in for the package. */
async function write(dir: string, platform: Platform, more: Files = {}): Promise<string> {
  const { manifest, files, loaded } = await collectAutograderContents({ folder: path.join(dir, HELLO) }, platform)
  const out = path.join(dir, platform)
  writeAutograder({ manifest, files: { ...files, ...more }, starter: loaded.lesson.start, grader, url: '' }, out)
  return out
}

describe('the files of an autograder', () => {
  it("[AG1] have Gradescope's two scripts at the top of the zip, executable", async () => {
    const zip = readFileSync(await write(at(course(lesson())), 'gradescope'))
    expect(Object.keys(unzipSync(zip))).toEqual(expect.arrayContaining(['setup.sh', 'run_autograder', grader.name]))
    // A name comes last in the central directory, 46 bytes into its header. The mode is at byte 40.
    for (const name of ['setup.sh', 'run_autograder']) {
      expect(zip.readUInt16LE(zip.lastIndexOf(name) - 6)).toBe(0o100755)
    }
  })

  it('[AG1] have a workflow that can only read, and runs scripts that are there', async () => {
    const template = path.join(await write(at(course(lesson())), 'github'), 'template')
    const {
      permissions,
      jobs: { grade },
    } = parse(readFileSync(path.join(template, '.github/workflows/faultline.yml'), 'utf8'))
    expect([permissions, grade['timeout-minutes']]).toEqual([{ contents: 'read' }, TRAITS.github.minutes])
    const scripts = grade.steps.flatMap(({ run }: { run?: string }) => run?.split(' ')[1] ?? [])
    expect(scripts).toHaveLength(2)
    expect(listFiles(template)).toEqual(expect.arrayContaining([...scripts, 'compose.yaml', 'greeter/main.py']))
  })

  it('[AG1] stay within what Classroom 50 downloads', async () => {
    const data = { base64: randomBytes(10.1 * 2 ** 20).toString('base64') }
    await expect(write(at(course(lesson())), 'classroom50', { data })).rejects.toThrow(/Classroom 50 accepts 10\.5 MB/)
  })

  it('[AG1] pin a Node on which Faultline runs', () => {
    expect(() => checkNode(NODE.version)).not.toThrow()
  })

  it("include Python that passes the project's lint", () => {
    expect(linter(readConfig())('autograder.py', script('autograder.py'))).toEqual([])
  })

  it('replace an older autograder, and nothing else', async () => {
    const dir = at({ ...course(lesson()), 'notes.zip': 'mine' })
    for (const platform of ['gradescope', 'github', 'classroom50'] as const) {
      assertReplaceableOutput(platform, await write(dir, platform))
    }
    expect(() => assertReplaceableOutput('gradescope', path.join(dir, 'notes.zip'))).toThrow(/not replaced/)
    expect(() => assertReplaceableOutput('github', path.join(dir, 'lessons'))).toThrow(/not replaced/)
  })

  it.each(['this release', 'release 1.1'])("[CM1] keep the instructor's own in a folder of %s", async (by) => {
    const dir = at(course(lesson()))
    const out = await write(dir, 'github', { old: '' })
    if (by === 'release 1.1') rmSync(path.join(out, OWN_FILES))
    mkdirSync(path.join(out, 'template/.git'))
    const mine = ['template/.git/HEAD', 'template/NOTES.md']
    for (const name of mine) writeFileSync(path.join(out, name), 'mine')
    assertReplaceableOutput('github', out)
    await write(dir, 'github')
    expect(listFiles(out)).toEqual(expect.arrayContaining(mine))
    expect(listFiles(out)).not.toContain('template/.github/faultline/old')
    writeFileSync(path.join(out, 'template/greeter/main.py'), 'mine')
    await expect(write(dir, 'github')).rejects.toThrow('main.py')
  })
})

describe('what learners must not read', () => {
  const secretive = lesson({
    'lesson.md': `${lesson()['lesson.md']}\nThe answer is SECRET.\n`,
    'notes.md': 'SECRET',
    'solution/greeter/main.py': '# SECRET',
    'solution/greeter/more.py': '# SECRET',
    'mutants/created/greeter/main.py': '# SECRET',
  })

  it.each(['github', 'classroom50'] as const)('[AG2] is not in the files for %s', async (platform) => {
    const out = await write(at(course(secretive, lesson({ 'start/greeter/main.py': '# SECRET' }))), platform)
    expect(listFiles(out).filter((name) => readFileSync(path.join(out, name), 'utf8').includes('SECRET'))).toEqual([])
    expect(listFiles(out).filter((name) => name.includes('/solution/'))).toHaveLength(2)
  })

  it.each([
    ['04-resilience/03-circuit-breaker', []],
    ['06-serverless/03-cold-starts', ['orders/requirements.txt']],
    ['02-one-to-many/08-service-tokens', []],
  ])('[AG2] is left out of %s, which still loads as the same lesson', async (id, lists) => {
    const loaded = await loadLesson(ours(id))
    const { files, packageLists } = await courseCopy(ours(id), loaded, true)
    const dir = at({})
    writeFiles(dir, files)
    const copy = await loadLesson(path.join(dir, 'lessons', id))
    expect([copy.problems, copy.mutants, packageLists]).toEqual([[], [], lists])
    expect(copy.variants?.length).toBe(loaded.variants?.length)
    for (const [
      i,
      {
        lesson: { start, checks, seeds, solution },
      },
    ] of (loaded.variants ?? [loaded]).entries()) {
      const emptied = Object.entries(solution).map(([name, text]) => [name, packageLists.includes(name) ? text : ''])
      expect((copy.variants ?? [copy])[i]!.lesson).toMatchObject({
        start,
        checks,
        seeds,
        solution: Object.fromEntries(emptied),
      })
    }
  })

  it.each(['github', 'classroom50'] as const)('[AG3] is refused for %s, with the reason', async (autograder) => {
    expect(() => checkOptions({ autograder, withheld: 'grading' })).toThrow(
      /learners could read the checks and seeds, because/,
    )
    await expect(
      collectAutograderContents({ folder: ours('08-capstone/01-incident-drill') }, autograder),
    ).rejects.toThrow(/learners could read them/)
  })

  it('[AG3] goes to Gradescope for this lesson only', async () => {
    const dir = at({
      ...course(lesson(), lesson()),
      'grading/grading.yaml': 'seeds: [2, 101]\nlessons:\n  01-hello: {release: deadline}\n  02-hello: {attempts: 1}\n',
      'grading/01-hello/checks/test_more.py': '# one',
      'grading/02-hello/checks/test_more.py': '# two',
    })
    const { manifest, files } = await collectAutograderContents(
      { folder: path.join(dir, HELLO) },
      'gradescope',
      path.join(dir, 'grading'),
    )
    expect(manifest).toMatchObject({ withheldSeeds: [101], release: 'deadline' })
    expect(Object.entries(files).filter(([name]) => name.startsWith('withheld/'))).toEqual([
      ['withheld/01-part/01-hello/checks/test_more.py', '# one'],
    ])
  })

  it('[AG8] is refused with every rule that Gradescope would not get', async () => {
    const rules = [
      'due: 2020-01-01T00:00Z',
      'overrides: {Learner One: {points: 1}}',
      'weight: 2',
      'seeds: {Learner One: 1}',
    ]
    const yaml = `drop_lowest: 1\nlessons:\n  01-hello:\n${rules.map((rule) => `    ${rule}\n`).join('')}`
    const dir = at({ ...course(lesson()), 'grading/grading.yaml': yaml })
    const collecting = collectAutograderContents(
      { folder: path.join(dir, HELLO) },
      'gradescope',
      path.join(dir, 'grading'),
    )
    await expect(collecting).rejects.toMatchObject({
      problems: [
        { key: 'drop_lowest', line: 1 },
        ...rules.map((rule, i) => ({ key: `lessons.01-hello.${rule.split(':')[0]}`, line: 4 + i })),
      ],
    })
  })

  it('[AG8] includes the result of an official exam, and the editions that count', async () => {
    const dir = at({ 'grading.yaml': 'lessons: {04-exam: {editions: [abc]}}' })
    const { manifest } = await collectAutograderContents({ folder: ours('08-capstone/04-exam') }, 'gradescope', dir)
    expect(manifest.release).toBe('on-request')
    expect(parse(gradingYaml(manifest)).lessons).toEqual({ '08-capstone/04-exam': { editions: ['abc'] } })
  })
})

it('[AG6] makes fewer runs with random faults only where the platform has no time for all', async () => {
  const checks = { 'checks/test_random.py': 'def test_a(lab):\n    lab.random_faults()\n' }
  const { lesson: hello } = await loadLesson(path.join(at(course(lesson())), HELLO))
  const random = { lesson: { ...hello, checks }, seeds: [1] }
  expect(timeLimit({ lesson: hello, seeds: [1] }, 'classroom50')).toEqual({ randomRuns: 1000, minutes: 7 })
  expect(timeLimit(random, 'gradescope')).toEqual({ randomRuns: 1000, minutes: 24 })
  expect(timeLimit(random, 'classroom50')).toEqual({ randomRuns: 200, minutes: 11 })
  expect(() => timeLimit({ ...random, seeds: Array.from({ length: 30 }, (_, i) => i) }, 'classroom50')).toThrow(
    /allows 15/,
  )
})

describe('the options', () => {
  it('find a lesson by its path, its id or its name', () => {
    const dir = at(course(lesson(), lesson()))
    for (const given of [path.join(dir, HELLO), '01-part/01-hello', '01-hello', '01-hello/', HELLO]) {
      expect(resolveLessonOption(dir, given).folder, given).toBe(path.join(dir, HELLO))
    }
    expect(() => resolveLessonOption(dir, undefined)).toThrow(/one lesson. Choose it/)
    expect(() => resolveLessonOption(dir, '01-helo')).toThrow(/Did you mean 01-hello/)
  })

  it('take only a public folder to download from', () => {
    const check = (downloadFrom?: string) => () => checkOptions({ autograder: 'github', downloadFrom })
    expect(check()).toThrow(/--download-from https/)
    for (const url of ['school.example', 'https://school.example/faultline.tgz']) {
      expect(check(url)).toThrow(/of a folder/)
    }
    for (const url of ['https://a:b@school.example/', 'https://school.example/?t=1']) {
      expect(check(url)).toThrow(/without a login/)
    }
    expect(downloadUrl('https://github.com/a/b/releases/tag/v1/', 'f.tgz')).toBe(
      'https://github.com/a/b/releases/download/v1/f.tgz',
    )
  })
})
