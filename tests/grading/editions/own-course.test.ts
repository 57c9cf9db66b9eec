import type { UsageError } from '../../../src/contract/usage-error.ts'
import { archivePublished } from '../../../src/grading/editions/publish.ts'
import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it, vi } from 'vitest'
import { getFileText } from '../../../src/contract/files.ts'
import type { SittingRecord } from '../../../src/contract/sitting.ts'
import { loadLesson } from '../../../src/course/lesson/load.ts'
import { archiveNote } from '../../../src/grading/editions/archive-note.ts'
import { courseVersion } from '../../../src/node/versions.ts'
import { courseCopy } from '../../../src/publish/autograder/course-copy.ts'
import { siteCourse } from '../../../src/publish/site/course.ts'
import { course, lesson, splitCourse, START } from '../../cli/course.ts'
import { QUIZ_COURSE } from '../../course/sitting/quiz.ts'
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
    expect(getFileText(files, ARCHIVE)).toContain('# Second.')
  })

  it('writes nothing the second time, nor for a text or a solution, nor into other lessons', async () => {
    const { archive, edit, snapshot, read, root } = author({ ...course(lesson(), lesson()), ...QUIZ_COURSE })
    const version = await courseVersion(root)
    await archive()
    expect(await courseVersion(root)).toBe(version)
    expect(read(ARCHIVE)).not.toContain('return {\\"hello')
    edit(`${HELLO}/lesson.md`, /Say hello.\n$/, 'Greet.\n')
    edit(`${HELLO}/solution/${MAIN}`, /^/, '# Better.\n')
    expect(await archive()).toEqual({ code: 0, stdout: 'Everything is already archived.\n' })
    edit(`${HELLO}/checks/test_hello.py`, 'Answer 200.', 'Answer 200, please.')
    const before = snapshot()
    await archive()
    expect(Object.keys(before).filter((name) => before[name] !== snapshot()[name])).toEqual([ARCHIVE])
  })

  it('is asked for by --check, and by `check` once a lesson has an archive', async () => {
    const { archive, edit, snapshot, at } = author(course(lesson()))
    const note = async () => archiveNote(await loadLesson(at(HELLO)))
    expect(await note()).toBe('')
    await archive()
    expect([(await archive([''], { check: true })).code, await note()]).toEqual([0, ''])
    edit(STARTER, /^/, '# Second.\n')
    const [before, command] = [snapshot(), expect.stringMatching(/npx faultline archive \S+\/01-hello$/m)]
    expect(await archive([''], { check: true })).toEqual({ code: 1, stdout: command })
    expect(await note()).toEqual(command)
    expect(snapshot()).toEqual(before)
  })

  it('is done by a build, so that an author who never runs it loses no edition', async () => {
    const { edit, earlier, root } = author(course(lesson()))
    expect(await archivePublished(root)).toContain('Commit the archives')
    expect(await archivePublished(root)).toBe('')
    edit(STARTER, /^/, '# Second.\n')
    expect(await earlier()).toEqual([ORIGINAL])
  })

  it('keeps a lesson’s earlier title, objectives and part under the id of its terms', async () => {
    const { archive, edit, at } = author(course(lesson()))
    await archive()
    const before = (await loadLesson(at(HELLO))).current!
    edit(`${HELLO}/lesson.md`, /^title: .*/m, 'title: Another title')
    edit('lessons/01-part/module.yaml', /^title: .*/m, 'title: Another part')
    const { current, earlier } = await loadLesson(at(HELLO))
    expect(current).toMatchObject({ id: before.id, names: { title: 'Another title', part: 'Another part' } })
    expect(earlier).toEqual([before])
  })

  it.each([
    ['lesson.md', 'points:', 'machinesDiffer: false\npoints:'],
    ['lesson.md', 'points:', 'editable: solution\npoints:'],
    ['lesson.md', 'points:', 'locked: [greeter/words.py]\npoints:'],
    ['lesson.md', 'points: 3', 'points: 4'],
    ['world.ts', 'old', 'new'],
  ])('starts an edition when %s has %s replaced by %j', async (name, from, to) => {
    const { archive, edit, at } = author(course(lesson({ 'world.ts': '// old\n', 'start/greeter/words.py': '' })))
    await archive()
    const before = (await loadLesson(at(HELLO))).current!
    edit(`${HELLO}/${name}`, from, to)
    const { current, earlier } = await loadLesson(at(HELLO))
    expect([current!.id === before.id, earlier]).toEqual([false, [before]])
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
    await expect(archive([HELLO], { message: 'Why.' })).rejects.toThrow('--message only applies to built-in lessons')
    expect(snapshot()).toEqual(before)
    expect((await archive([HELLO])).code).toBe(0)
  })

  it.each([
    ['{"type"', '{type', 'damaged'],
    ['FastAPI()', 'Flask()', 'damaged'],
    ['"type":"edition"', '"type":"later"', 'newer version'],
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

  it.each([
    ['"editions": [', '<<<<<<< HEAD', 'editions.json is damaged: it is not valid JSON'],
    ['pong', 'PONG', 'is missing or edited'],
    ['"version": 1', '"version": 2', 'from a newer version of Faultline'],
  ])('is left as it is if %s has become %s', async (from, to, words) => {
    const { archive, edit, snapshot } = author(FILES)
    edit('lessons/editions.json', from, to)
    const before = snapshot()
    const refusal = await archive().catch((error: UsageError) => JSON.stringify([error.message, error.problems]))
    expect(refusal).toContain(words)
    expect(snapshot()).toEqual(before)
  })
})
