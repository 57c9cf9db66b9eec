import fs from 'node:fs'
import { describe, expect, it, vi } from 'vitest'
import { Archive } from '../../../src/course/lesson/archive/archive.ts'
import { NumberedEditions } from '../../../src/course/lesson/archive/numbered-editions.ts'
import { loadLesson } from '../../../src/course/lesson/load.ts'
import { courseCopy } from '../../../src/publish/autograder/course-copy.ts'
import { requirePublishedEdition } from '../../../tools/release/conditions.ts'
import { publishEdition } from '../../../tools/release/edition.ts'
import { course, lesson, START } from '../../cli/course.ts'
import { QUIZ_COURSE, QUIZ_FOLDER } from '../../course/sitting/quiz.ts'
import { author, HELLO, MAIN } from './author.ts'

vi.setConfig({ testTimeout: 60_000 })

const [ID, OTHER, TEMPLATE] = ['01-part/01-hello', 'lessons/01-part/02-hello', 'sandbox-templates/base']
const [STARTER, TEXT, ARCHIVE] = [`${HELLO}/start/${MAIN}`, `${HELLO}/lesson.md`, `${HELLO}/editions.jsonl`]
const ORIGINAL = START.split('\n')[0]!

/** A repository like Faultline's, just after the release of edition 1. The second lesson has a template. */
async function released() {
  const withTemplate = lesson({ 'lesson.md': lesson()['lesson.md']!.replace('minutes:', 'template: base\nminutes:') })
  const one = author({
    ...course(lesson(), withTemplate),
    ...QUIZ_COURSE,
    [`${TEMPLATE}/README.md`]: 'Old.\n',
    'lessons/published-editions.json': '{"digests": []}',
    '.gitattributes': '*editions.jsonl merge=union\n',
  })
  const commit = (): void => void [one.git('add', '--all'), one.git('commit', '--message=Edit')]
  await one.archive()
  await publishEdition(one.root)
  one.git('init', '--initial-branch=main')
  commit()
  return {
    ...one,
    commit,
    editions: () => new NumberedEditions(one.root),
    changed: () => one.git('diff', '--name-only').trim().split('\n'),
  }
}

describe('[D42] `faultline archive` in a course with numbered editions', () => {
  it('asks for a message, also after a commit, and keeps the released edition', async () => {
    const { archive, edit, commit, changed, editions, earlier, root } = await released()
    edit(STARTER, /^/, '# Second.\n')
    commit()
    const command = /npx faultline archive \S+\/01-hello --message "/
    expect(await archive([''], { check: true })).toEqual({ code: 1, stdout: expect.stringMatching(command) })
    await expect(archive()).rejects.toThrow(command)
    await expect(publishEdition(root)).rejects.toThrow(command)
    await archive([''], { message: 'A comment.' })
    expect((await archive([''], { message: 'A comment.' })).stdout).toContain('already archived')
    expect(changed()).toEqual([ARCHIVE])
    expect(await earlier()).toEqual([ORIGINAL])
    const now = editions()
    expect([now.latest, now.hasChanged(1, ID), now.changesSince(1, ID)]).toEqual([2, true, ['A comment.']])
    expect([1, 2].map((one) => now.filesIn(one)[STARTER])).toEqual([START, `# Second.\n${START}`])
  })

  it('notices every later edit, but none of a mutant', async () => {
    const { archive, edit } = await released()
    edit(`${HELLO}/mutants/created/mutant.yaml`, /$/, '# Why.\n')
    expect((await archive([''], { check: true })).code).toBe(0)
    edit(TEXT, /$/, 'More.\n')
    await archive([HELLO], { message: 'More text.' })
    edit(TEXT, /$/, 'And more.\n')
    expect((await archive([''], { check: true })).code).toBe(1)
    expect((await archive()).stdout).toContain('More text.')
  })

  it('archives the lessons that are made from a template with it', async () => {
    const { archive, edit, changed, editions, earlier } = await released()
    edit(`${TEMPLATE}/README.md`, 'Old', 'New')
    expect((await archive([''], { check: true })).stdout.match(/npx .*/g)).toEqual([expect.stringContaining(TEMPLATE)])
    await archive([TEMPLATE], { message: 'A new README.' })
    expect(changed()).toEqual([`${OTHER}/editions.jsonl`, `${TEMPLATE}.editions.jsonl`, `${TEMPLATE}/README.md`])
    expect(await earlier(OTHER, 'README.md')).toEqual(['Old.'])
    expect(editions().changesSince(1, '01-part/02-hello')).toEqual(['A new README.'])
  })

  it('leaves no trace of an edit that was taken back', async () => {
    const { archive, edit, git } = await released()
    edit(STARTER, /^/, '# Second.\n')
    edit(`${QUIZ_FOLDER}/tasks/hi/probe.py`, /^/, '# Second.\n')
    await archive([''], { message: 'Comments.' })
    git('restore', STARTER, `${QUIZ_FOLDER}/tasks`)
    await archive()
    expect(git('status', '--porcelain')).toBe('')
  })

  it('replaces drafts and messages until they are committed', async () => {
    const { archive, edit, commit, earlier, editions } = await released()
    for (const name of ['Dropped', 'Committed', 'Dropped too', 'Current']) {
      edit(STARTER, /^/, `# ${name}\n`)
      await archive([''], { message: name })
      if (name === 'Committed') commit()
    }
    await archive([HELLO], { message: 'Reworded' })
    expect(await earlier()).toEqual(['# Committed', ORIGINAL])
    expect(editions().changesSince(1, ID)).toEqual(['Committed', 'Reworded'])
  })

  it('drops nothing without Git', async () => {
    const { archive, edit, earlier, at } = await released()
    fs.rmSync(at('.git'), { recursive: true })
    for (const name of ['Second', 'Third']) {
      edit(STARTER, /^/, `# ${name}\n`)
      await archive([HELLO], { message: name })
    }
    expect(await earlier()).toEqual(['# Second', ORIGINAL])
  })

  it('merges two branches that have edited one lesson', async () => {
    const { archive, edit, commit, git, earlier, editions } = await released()
    git('switch', '--create', 'other')
    edit(STARTER, /^/, '# Theirs.\n')
    await archive([HELLO], { message: 'Theirs.' })
    commit()
    git('switch', 'main')
    edit(`${HELLO}/checks/test_hello.py`, /^/, '# Ours.\n')
    await archive([HELLO], { message: 'Ours.' })
    commit()
    git('merge', '--no-edit', 'other')
    await archive()
    expect(await earlier()).toEqual(['# Theirs.', ORIGINAL, ORIGINAL])
    expect(editions().changesSince(1, ID)).toEqual(['Ours.', 'Theirs.'])
  })

  it('needs no message for a new lesson, which only the next edition has', async () => {
    const { archive, at, editions } = await released()
    fs.cpSync(at(HELLO), at('lessons/01-part/03-new'), { recursive: true })
    await expect(archive()).rejects.toThrow('delete the editions.jsonl of a copy')
    fs.rmSync(at('lessons/01-part/03-new/editions.jsonl'))
    await archive()
    expect([1, 2].map((one) => editions().has(one, '01-part/03-new'))).toEqual([false, true])
  })

  it.each([HELLO, ARCHIVE, `${TEMPLATE}.editions.jsonl`])('refuses to go on without %s', async (name) => {
    const { archive, at } = await released()
    fs.rmSync(at(name), { recursive: true })
    await expect(archive([''], { message: 'Gone.' })).rejects.toThrow('edition 1 of the lessons can no longer be')
  })

  it('[D20] publishes the next edition, and writes only into the archives of what has changed', async () => {
    const { archive, edit, commit, changed, editions, root, at } = await released()
    edit(STARTER, /^/, '# Second.\n')
    await archive([HELLO], { message: 'A comment.' })
    commit()
    expect(() => requirePublishedEdition(root)).toThrow('edition 2 of the lessons is not published')
    expect([await publishEdition(root), await publishEdition(root)]).toEqual([2, 2])
    expect(() => requirePublishedEdition(root)).not.toThrow()
    expect(changed()).toEqual([ARCHIVE, 'lessons/published-editions.json'])
    edit(STARTER, /^/, '# Third.\n')
    await archive([HELLO], { message: 'Another.' })
    const now = editions()
    expect([now.latest, now.incomplete(), now.changesSince(2, ID)]).toEqual([3, [], ['Another.']])
    expect(now.filesIn(2)[STARTER]).toBe(`# Second.\n${START}`)
    expect(
      Archive.ofLesson(at(HELLO))
        .all('edition')
        .map(({ edition, draft }) => edition ?? draft),
    ).toEqual([1, 2, true])
  })

  it('[AG2] gives no autograder the released folders, which have solutions', async () => {
    const { at } = await released()
    const { files } = await courseCopy(at(QUIZ_FOLDER), await loadLesson(at(QUIZ_FOLDER)), false)
    expect(Object.keys(files).filter((name) => name.includes('editions'))).toEqual([`${QUIZ_FOLDER}/editions.jsonl`])
    expect(files[`${QUIZ_FOLDER}/editions.jsonl`]).not.toContain('"type":"release"')
  })
})
