import fs from 'node:fs'
import path from 'node:path'
import { expect, it, vi } from 'vitest'
import type { ClassCard, ClassLessons, EditionFolder } from '../../src/contract/school-lessons.ts'
import type { HistoryEntry, Offer } from '../../src/contract/school-teach.ts'
import type { LessonStanding } from '../../src/contract/school.ts'
import { applyChange, planChange } from '../../src/school/course/change.ts'
import { schoolOfClass } from '../../src/school/lessons/class-view.ts'
import { readSchoolCourse } from '../../src/school/school.ts'
import { addEdition } from './editions.ts'
import { useSchool } from './fixture.ts'
import { addGraded, smallClass } from './grades.ts'
import { HELLO, helloFolder } from './lesson-folders.ts'

/** How a class's lessons get on with the course beneath them. */

vi.setConfig({ testTimeout: 120_000 })

const [FIRST, BANK] = ['01-own/01-first', '01-own/02-bank']
const WORLD = { 'world.ts': 'export const handlers = []\n' }
const onDisk = (id: string, more = {}) =>
  Object.entries(helloFolder(more).files).map(([file, text]) => [`lessons/${id}/${file}`, text as string] as const)
const test = useSchool(
  [],
  {},
  {
    'lessons/course.yaml': 'title: A course\n',
    'lessons/01-own/module.yaml': 'title: Own\n',
    ...Object.fromEntries([...onDisk(FIRST), ...onDisk(BANK, WORLD)]),
  },
)

const at = (file: string): string => path.join(test.school.course.folder, 'lessons', file)

async function restart(renamed: string[] = []) {
  test.school.course = await readSchoolCourse(test.school.course.folder)
  const change = await planChange(test.school, { seconds: 1, renamed })
  await applyChange(test.school, change)
  return change
}

it('[SC103] badges require the course’s lessons, whatever a class adds or withdraws', async () => {
  const { id, instructor, learner, path: inClass } = await smallClass(test)
  const missing = async () =>
    (await test.json<Offer[]>(learner, 'GET', `${inClass}/offers`)).map((offer) => offer.missing.length)
  const before = await missing()
  await addEdition(test, instructor, inClass, helloFolder())
  await test.json(instructor, 'PUT', `${inClass}/lessons/${BANK}/withdrawal`, {})
  expect(await missing()).toEqual(before)
  for (const lesson of [FIRST, BANK]) await addGraded(test, id, learner, { lesson })
  expect([before[0], await missing()]).toEqual([2, before.map(() => 0)])
})

it('[SC105] a class keeps its correction when the course’s lesson changes or is renamed', async () => {
  const { id, instructor, learner, path: inClass } = await smallClass(test)
  const { folder } = await test.json<EditionFolder>(instructor, 'GET', `${inClass}/lessons/${FIRST}/folder`)
  await addEdition(test, instructor, inClass, folder)
  await addGraded(test, id, learner, { lesson: FIRST })
  const text = at(`${FIRST}/lesson.md`)
  fs.writeFileSync(text, fs.readFileSync(text, 'utf8').replace('points: 2', 'points: 4'))
  fs.renameSync(at(FIRST), at('01-own/01-new'))
  const { grades } = await restart([`${FIRST}=01-own/01-new`])

  expect(grades.map(({ classId }) => classId === id)).toEqual([false])
  const [standing] = await test.json<LessonStanding[]>(learner, 'GET', `${inClass}/standings`)
  expect(standing).toMatchObject({ lesson: '01-own/01-new', points: 2, pointsMax: 2 })
  expect(await test.json(learner, 'GET', `${inClass}/lessons/01-own/01-new`)).toMatchObject({ id: '01-own/01-new' })
  expect(await test.json<HistoryEntry[]>(instructor, 'GET', `${inClass}/history`)).toContainEqual(
    expect.objectContaining({ kind: 'course', text: expect.stringContaining('keeps its own edition') }),
  )
})

it('[SC107] an unchanged world.ts is the course’s own, and its lesson is withdrawn if that goes', async () => {
  const { id, instructor, learner, path: inClass } = await smallClass(test)
  const cards = () => test.json<ClassCard[]>(learner, 'GET', `${inClass}/cards`)
  await addEdition(test, instructor, inClass, helloFolder(WORLD))
  expect((await cards()).at(-1)).toMatchObject({ id: HELLO, worldOf: BANK })
  const { lessons } = (await schoolOfClass(test.school, id)).course
  expect(lessons.get(HELLO)!.world).toBe(lessons.get(BANK)!.world)

  fs.rmSync(at(`${BANK}/world.ts`))
  await restart()
  expect((await cards()).map((card) => card.id)).not.toContain(HELLO)
  expect((await test.json<ClassLessons>(instructor, 'GET', `${inClass}/lessons`)).lessons.at(-1)).toMatchObject({
    isWithdrawn: true,
    problem: expect.stringContaining('world.ts'),
  })
})
