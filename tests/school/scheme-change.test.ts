import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { announceChange } from '../../src/cli/commands/serve-change.ts'
import { applyChange } from '../../src/school/course/change.ts'
import { readSchoolCourse } from '../../src/school/school.ts'
import { LESSON, useSchool } from './fixture.ts'
import { addGraded, smallClass } from './grades.ts'

const test = useSchool([LESSON], { 'grading.yaml': 'lessons: {01-first-endpoint: {release: on-request}}\n' })

/** Returns what a start with this grading.yaml would do. */
async function startWith(yaml: string) {
  const withheld = path.join(test.school.course.folder, 'withheld')
  fs.writeFileSync(path.join(withheld, 'grading.yaml'), yaml)
  test.school.course = await readSchoolCourse(test.school.course.folder, withheld)
  let said = ''
  return { ...(await announceChange(test.school, { seconds: 300 }, (text) => (said += text))), said }
}

it('[SC187] [SC188] a school asks before grading.yaml releases results, and each change has a code of its own', async () => {
  expect((await startWith('')).isSerious).toBe(false)
  const { id, learner } = await smallClass(test)
  await addGraded(test, id, learner)
  const released = await startWith('')
  expect(released).toMatchObject({
    isSerious: true,
    said: expect.stringContaining('release results that are held back'),
  })
  const weighted = await startWith('lessons: {01-first-endpoint: {release: on-request, weight: 2}}\n')
  expect(weighted.isSerious).toBe(true)
  expect(weighted.code).not.toBe(released.code)
  expect((await startWith('')).code).toBe(released.code)
})

it('[SC188] a school asks before grading.yaml drops more grades', async () => {
  const lessons = 'lessons: {01-first-endpoint: {release: on-request}}\n'
  const { id, learner } = await smallClass(test)
  await addGraded(test, id, learner)
  const [same, dropping] = [await startWith(lessons), await startWith(`${lessons}drop_lowest: 1\n`)]
  expect([same.isSerious, dropping.isSerious]).toEqual([false, true])
  expect(dropping.said).toContain('1 lowest grade instead of 0')
  expect(dropping.code).not.toBe(same.code)
  await applyChange(test.school, dropping.change)
  expect((await startWith(`${lessons}drop_lowest: 1\n`)).isSerious).toBe(false)
})
