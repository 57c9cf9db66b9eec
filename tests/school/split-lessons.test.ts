import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import type { LessonStanding } from '../../src/contract/school.ts'
import type { GradedCheck } from '../../src/grading/grader.ts'
import { applyChange, planChange } from '../../src/school/course/change.ts'
import { formatCourseChange } from '../../src/school/course/change-report.ts'
import { readSchoolCourse } from '../../src/school/school.ts'
import { finishUpgrades } from '../../src/school/upgrades/run.ts'
import { course, lesson, splitCourse } from '../cli/course.ts'
import { useSchool, type Person } from './fixture.ts'
import { addGraded, smallClass } from './grades.ts'

const FIRST = '01-part/01-hello'
const test = useSchool([], {}, { ...course(lesson()), 'lessons/course.yaml': 'title: A course\n' })
const checks = (...names: string[]) =>
  names.map((name) => ({ id: `checks/test_hello.py::${name}`, outcome: 'passed' }) as GradedCheck)

/** Returns what the school announces. */
async function restart(): Promise<string> {
  test.school.course = await readSchoolCourse(test.school.course.folder)
  const change = await planChange(test.school, { seconds: 300 })
  await applyChange(test.school, change)
  return formatCourseChange(change)
}

it('[D24] [SC8] a pass of the whole lesson counts for both halves, and a later one only for the first', async () => {
  const { id, instructor, learner: early, path: inClass } = await smallClass(test)
  const [partly, late] = [await test.addPerson('learner', id, 'Partly'), await test.addPerson('learner', id, 'Late')]
  const whole = { lesson: FIRST, checks: checks('test_says_hello', 'test_status') }
  await addGraded(test, id, early, { ...whole, points: 5, pointsMax: 5 })
  await addGraded(test, id, early, { ...whole, points: 5, pointsMax: 5 })
  await addGraded(test, id, partly, { ...whole, points: 1.5 })
  await addGraded(test, id, late, { lesson: FIRST, checks: checks('test_says_hello') })
  const [excused, byHand] = [await test.addPerson('learner', id, 'Ill'), await test.addPerson('learner', id, 'Oral')]
  const undecided = { extension: null, points: null, late: null, excused: false, comment: '' }
  const decide = (who: Person, decision: object) =>
    test.json(instructor, 'PUT', `${inClass}/members/${who.id}/lessons/${FIRST}`, { ...undecided, ...decision })
  await decide(excused, { excused: true })
  await decide(byHand, { points: 3 })
  await decide(early, { late: true })
  await test.json(instructor, 'PUT', `${inClass}/policies/${FIRST}`, {
    due: test.time,
    late: 0.5,
    penaltyPerDay: 0,
    attempts: null,
  })
  for (const who of [partly, late]) await decide(who, { late: false })

  for (const [name, text] of Object.entries(splitCourse())) {
    const file = path.join(test.school.course.folder, name)
    fs.mkdirSync(path.dirname(file), { recursive: true })
    fs.writeFileSync(file, text)
  }
  fs.rmSync(path.join(test.school.course.folder, 'lessons', FIRST, 'mutants'), { recursive: true })
  const report = await restart()
  expect(report).toContain(`This new lesson is the second half of ${FIRST}.`)
  expect(report.match(/\w+, \S+: from no grade .*?\./g)).toEqual([
    'Learner, 01-part/02-hello: from no grade to 3 of 3.',
  ])
  expect(report).toMatch(/Learner, \S+02-hello: .* counts here too. The late penalty does not carry over/)
  expect(report).toMatch(
    /Ill, \S+02-hello: from excused to no grade. The excuse in \S+01-hello, .* does not carry over/,
  )
  expect(report).toMatch(/Oral, \S+02-hello: from 2 of 2 to no grade. The override in/)
  expect(await restart()).toBe('')
  // If the same start upgrades a school of release 0.1, the copied submissions are not among its errors.
  await test.school.db.insertInto('pending_upgrades').values({ name: 'from-0.1' }).execute()
  let corrections = ''
  await finishUpgrades(test.school, (text) => (corrections += text))
  expect(corrections).toContain(FIRST)
  expect(corrections).not.toContain('02-hello')
  const standings = (who: Person) => test.json<LessonStanding[]>(who, 'GET', `${inClass}/standings`)
  expect(await standings(early)).toMatchObject([{ points: 1 }, { points: 3, attempts: 1 }])
  expect(await standings(partly)).toMatchObject([{ points: 1 }, { points: null }])
  expect(await standings(late)).toMatchObject([{ points: 2 }, { points: null }])
})
