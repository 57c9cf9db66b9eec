import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import { newEdition } from '../../../src/cli/commands/new.ts'
import { getFileText } from '../../../src/contract/files.ts'
import type { SittingRecord } from '../../../src/contract/sitting.ts'
import { loadLesson } from '../../../src/course/lesson/load.ts'
import type { SittingLesson } from '../../../src/course/sitting/plan.ts'
import { archiveNote } from '../../../src/grading/editions/archive-note.ts'
import { archiveEditions } from '../../../src/grading/editions/course.ts'
import { courseVersion } from '../../../src/node/versions.ts'
import { courseCopy } from '../../../src/publish/autograder/course-copy.ts'
import { siteCourse } from '../../../src/publish/site/course.ts'
import { course, lesson, splitCourse, START } from '../../cli/course.ts'
import { QUIZ_COURSE, QUIZ_FOLDER } from '../../course/sitting/quiz.ts'
import { author, HELLO, MAIN } from './author.ts'

vi.setConfig({ testTimeout: 60_000 })

const STARTER = `${HELLO}/start/${MAIN}`
const ARCHIVE = `${HELLO}/editions.jsonl`
const ORIGINAL = START.split('\n')[0]!

describe('[D42] `faultline archive` in a course of one’s own', () => {
  it('keeps every edition, latest first, for the site and the autograder', async () => {
    const { archive, edit, earlier, root, at } = author(course(lesson()))
    await archive()
    expect(await earlier()).toEqual([])
    for (const line of ['# Second.', '# Third.']) {
      edit(STARTER, /^/, `${line}\n`)
      await archive()
    }
    expect(await earlier()).toEqual(['# Second.', ORIGINAL])
    expect((await siteCourse(root)).files.has(`${HELLO}/earlier-editions.json.gz`)).toBe(true)
    const { files } = await courseCopy(at(HELLO), await loadLesson(at(HELLO)), true)
    expect(getFileText(files, `${HELLO}/earlier-editions.json`)).toContain('# Second.')
  })

  it('writes nothing the second time, nor for a text or a solution, nor into other lessons', async () => {
    const { archive, edit, snapshot, read, root } = author({ ...course(lesson(), lesson()), ...QUIZ_COURSE })
    const version = await courseVersion(root)
    await archive()
    expect(await courseVersion(root)).toBe(version)
    expect(read(ARCHIVE)).not.toContain('return {\\"hello')
    edit(`${HELLO}/lesson.md`, /Say hello.\n$/, 'Greet.\n')
    edit(`${HELLO}/solution/${MAIN}`, /^/, '# Better.\n')
    expect(await archive()).toEqual({ code: 0, stdout: 'Everything is archived already.\n' })
    edit(`${HELLO}/checks/test_hello.py`, 'Answer 200.', 'Answer 200, please.')
    const before = snapshot()
    await archive()
    expect(Object.keys(before).filter((name) => before[name] !== snapshot()[name])).toEqual([ARCHIVE])
  })

  it('is asked for by --check and by a build, once a lesson has an archive', async () => {
    const { archive, edit, snapshot, root } = author(course(lesson()))
    expect((await siteCourse(root)).notes).toEqual([])
    await archive()
    expect([(await archive([''], { check: true })).code, (await siteCourse(root)).notes]).toEqual([0, []])
    edit(STARTER, /^/, '# Second.\n')
    const [before, command] = [snapshot(), expect.stringMatching(/npx faultline archive \S+\/01-hello$/m)]
    expect(await archive([''], { check: true })).toEqual({ code: 1, stdout: command })
    expect((await siteCourse(root)).notes).toEqual([command])
    expect(snapshot()).toEqual(before)
  })

  it('archives each variant', async () => {
    const text = lesson()['lesson.md']!.replace('minutes:', 'draw: {item: [cup, pot]}\nminutes:')
    const drawn = lesson({ 'lesson.md': text, [`start/${MAIN}`]: `# drawn_item\n${START}` })
    const { archive, edit, earlier } = author(course(drawn))
    await archive()
    edit(STARTER, /^/, '# Second.\n')
    expect(await earlier()).toEqual(['# cup', '# pot'])
  })

  it('[D24] knows the checks that a split has moved', async () => {
    const { archive, at } = author(course(lesson()))
    await archive()
    const { [`${HELLO}/earlier-editions.json`]: _file, ...split } = splitCourse()
    fs.rmSync(at(`${HELLO}/mutants`), { recursive: true })
    fs.cpSync(author(split).root, at(''), { recursive: true })
    await archive()
    expect((await loadLesson(at('lessons/01-part/02-hello'))).lesson.movedCheck).toBe('test_status')
  })

  it('writes nothing if one lesson is broken, and refuses a message', async () => {
    const { archive, edit, snapshot } = author(course(lesson(), lesson()))
    edit('lessons/01-part/02-hello/lesson.md', 'points: 3', 'points: many')
    const before = snapshot()
    await expect(archive()).rejects.toMatchObject({ problems: [{ key: 'points' }] })
    await expect(archive([HELLO], { message: 'Why.' })).rejects.toThrow('--message is for the built-in lessons')
    expect(snapshot()).toEqual(before)
    expect((await archive([HELLO])).code).toBe(0)
  })

  it.each([
    ['{"type"', '{type', 'damaged'],
    ['FastAPI()', 'Flask()', 'damaged'],
    ['"type":"lesson"', '"type":"later"', 'newer version'],
  ])('never overwrites an archive in which %s has become %s', async (from, to, words) => {
    const { archive, edit, read, at } = author(course(lesson()))
    await archive()
    edit(ARCHIVE, from, to)
    const broken = read(ARCHIVE)
    await expect(archive()).rejects.toMatchObject({ problems: [{ message: expect.stringContaining(words) }] })
    expect((await loadLesson(at(HELLO))).fatal).toMatchObject([{ file: 'editions.jsonl' }])
    expect(read(ARCHIVE)).toBe(broken)
  })

  it('reads Windows’ line endings, and resolves a conflict by keeping both sides', async () => {
    const [ours, theirs] = [author(course(lesson())), author(course(lesson()))]
    theirs.edit(STARTER, /^/, '# Theirs.\n')
    for (const one of [ours, theirs]) await one.archive()
    ours.edit(ARCHIVE, /\n/g, '\r\n')
    expect((await ours.archive([''], { check: true })).code).toBe(0)
    fs.writeFileSync(ours.at(ARCHIVE), `<<<<<<< HEAD\n${ours.read(ARCHIVE)}=======\n${theirs.read(ARCHIVE)}>>>>>>> b\n`)
    await ours.archive()
    expect(ours.read(ARCHIVE)).not.toContain('=======')
    expect(await ours.earlier()).toEqual(['# Theirs.'])
  })
})

/** Release 1.0.0 wrote these files, with two editions of a lesson and two of an exam. Never edit them. */
describe('[D14] [Z10] a course with the archives of release 1.0.0', () => {
  const released = (name: string): unknown =>
    JSON.parse(fs.readFileSync(path.join(import.meta.dirname, 'released', name), 'utf8'))
  const FILES = released('course.json') as Record<string, string>
  const STORED = ['lessons/editions.json', `${HELLO}/earlier-editions.json`]

  async function expectWhole({ earlier, planOf }: ReturnType<typeof author>): Promise<void> {
    expect(await earlier()).toEqual(['# First correction.', ORIGINAL])
    const { files, rules } = await planOf(released('sitting.json') as SittingRecord)
    expect([files['shop/ping.txt'], rules.pass]).toEqual(['pong\n', 0.6])
  }

  it('opens whole, before and after `archive` has taken them over', async () => {
    const one = author(FILES)
    await expectWhole(one)
    await one.archive([HELLO])
    expect(STORED.filter((name) => name in one.snapshot())).toEqual(['lessons/editions.json'])
    await one.archive()
    expect(STORED.filter((name) => name in one.snapshot())).toEqual([])
    await expectWhole(one)
  })

  it('still gets the same files from `new edition` and `check --fix`', async () => {
    const { at, root, edit, read } = author(FILES)
    await newEdition([at(HELLO)])
    edit(`${QUIZ_FOLDER}/lesson.md`, '90%', '80%')
    await archiveEditions(root, [(await loadLesson(at(QUIZ_FOLDER))).lesson])
    for (const name of STORED) {
      const [before, after] = [FILES[name]!, read(name)].map((text) => text.split(/,?\n/))
      expect(after).toEqual(expect.arrayContaining(before!))
      expect(after).toHaveLength(before!.length + 1)
    }
  })

  it('gets a new edition of an exam in its own archive, once it has one', async () => {
    const { archive, at, root, edit, read, snapshot } = author(FILES)
    await archive()
    edit(`${QUIZ_FOLDER}/lesson.md`, '90%', '80%')
    const { lesson: quiz } = await loadLesson(at(QUIZ_FOLDER))
    expect(await archiveNote(at(QUIZ_FOLDER), quiz as SittingLesson)).toMatch(/faultline archive \S+01-quiz$/)
    await archiveEditions(root, [quiz])
    expect(read(`${QUIZ_FOLDER}/editions.jsonl`)).toContain('"pass":0.8')
    expect(Object.keys(snapshot())).not.toContain('lessons/editions.json')
  })
})
