import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import type { ClassOverview, HistoryEntry, Regrade } from '../../src/contract/school-teach.ts'
import type { LessonStanding } from '../../src/contract/school.ts'
import { applyChange, planChange } from '../../src/school/course/change.ts'
import { formatCourseChange } from '../../src/school/course/change-report.ts'
import { DAY } from '../../src/school/limits.ts'
import { readSchoolCourse } from '../../src/school/school.ts'
import { startGrading } from '../../src/school/submissions/grading.ts'
import { finishUpgrades } from '../../src/school/upgrades/run.ts'
import { LESSON, useSchool } from './fixture.ts'
import { addGraded, smallClass } from './grades.ts'

const CHECK = '01-first-endpoint/checks/test_more.py'
const checkFor = (status: number): string => `import pytest

@pytest.mark.points(3)
def test_unknown(lab):
    assert lab.get("http://orders:8001/nowhere").status == ${status}
`

const test = useSchool([LESSON], { [CHECK]: checkFor(400) })
const plan = () => planChange(test.school, { seconds: 300 })

/** Returns what it says. */
async function upgrade(): Promise<string> {
  let said = ''
  await finishUpgrades(test.school, (text) => (said += text))
  return said.trim()
}

async function upgradeFromFirstRelease(): Promise<string> {
  await test.school.db.insertInto('pending_upgrades').values({ name: 'from-0.1' }).execute()
  return upgrade()
}

it(
  '[SC6] [SC7] [SC8] reports a wrong withheld check, and its correction is regraded within the same attempt',
  { timeout: 400_000 },
  async () => {
    const { instructor, learner, path: inClass } = await smallClass(test)
    const overview = () => test.json<ClassOverview>(instructor, 'GET', `${inClass}/overview`)
    const standing = async () => (await test.json<LessonStanding[]>(learner, 'GET', `${inClass}/standings`))[0]!
    const whileGrading = async (isDone: () => Promise<boolean>): Promise<void> => {
      const stop = await startGrading(test.school, { jobs: 1, seconds: 300 })
      await expect.poll(isDone, { timeout: 180_000, interval: 500 }).toBe(true).finally(stop)
    }
    expect(formatCourseChange(await plan())).toMatch(
      /withheld checks of .* may be wrong, so the school gives no grades for it.\n  The solution fails .*test_unknown/,
    )
    expect((await overview()).attention).toMatchObject([{ kind: 'faulty-checks' }])

    await test.json(instructor, 'PUT', `${inClass}/policies/${LESSON}`, {
      due: test.time,
      late: 0,
      penaltyPerDay: 0,
      attempts: 1,
    })
    const { start, solution } = test.school.course.lessons.get(LESSON)!.lesson
    await test.json(learner, 'PUT', `${inClass}/submissions/${randomUUID()}`, {
      lesson: LESSON,
      files: { ...start, ...solution },
    })
    await whileGrading(async () => (await standing()).waiting === 0)
    test.time += DAY
    const before = await standing()
    expect(before).toMatchObject({ points: null, doubt: 'checks', pointsMax: 14, attempts: 1 })

    const { folder } = test.school.course
    fs.writeFileSync(path.join(folder, 'withheld', CHECK), checkFor(404))
    test.school.course = await readSchoolCourse(folder, path.join(folder, 'withheld'))
    const change = await plan()
    expect(formatCourseChange(change)).toBe(`The course has changed:
  ${LESSON}
    The checks have changed.
    Results do not change until an instructor regrades (1 submission).

No grade changes.`)
    await applyChange(test.school, change)
    expect((await overview()).attention.map(({ kind }) => kind)).toEqual(['course-changed', 'regrade', 'doubt'])

    const address = `${inClass}/regrades/${LESSON}`
    const preview = () => test.json<Regrade>(instructor, 'GET', address)
    await test.json(instructor, 'PUT', address)
    const { id } = await preview()
    expect((await test.send(instructor, 'POST', `${address}/application`, { id })).status).toBe(409)
    await whileGrading(async () => (await preview()).done === 1)
    expect(await test.json(instructor, 'POST', `${address}/application`, { id, isPreview: true })).toMatchObject({
      learners: [{ lessons: [{ before: null, after: { points: 14 } }] }],
    })
    expect((await standing()).points).toBeNull()
    await test.json(instructor, 'POST', `${address}/application`, { id, reason: 'The check was wrong.' })
    expect(await standing()).toEqual({
      ...before,
      points: 14,
      checked: 14,
      earned: 14,
      doubt: '',
      best: expect.any(String),
      handedIn: test.time - DAY,
      hasPassingWork: true,
      isPassed: true,
      news: expect.any(String),
      lateNow: { days: 1, credit: 0 },
      regrade: { at: test.time, text: 'A regrade changed the grade from no grade to 14 of 14.' },
    })
    const history = await test.json<HistoryEntry[]>(instructor, 'GET', `${inClass}/history?user=${learner.id}`)
    expect(history).toContainEqual(
      expect.objectContaining({ text: 'A submission went from 11 of 14 to 14 of 14.', reason: 'The check was wrong.' }),
    )
    expect(history).toContainEqual(expect.objectContaining({ text: 'Handed in: 11 of 14.' }))
  },
)

it(
  '[SC61] the first start lists the grades that release 0.1 got wrong, and no others',
  { timeout: 200_000 },
  async () => {
    const { id, instructor, path: inClass } = await smallClass(test, 'Nothing')
    const { db } = test.school
    const add = async (name: string, pointsMax = 14) => {
      const learner = await test.addPerson('learner', id, name)
      await addGraded(test, id, learner, { points: pointsMax, pointsMax })
      return learner
    }
    const due = test.time + 60_000 - (test.time % 60_000)
    await add('Right')
    await add('Earlier maximum', 11)
    const extension = {
      class_id: id,
      user_id: (await add('Short extension')).id,
      lesson: LESSON,
      extension: new Date(due - DAY),
    }
    test.time = due + 30_000
    await add('Last minute')
    test.time = due + 60_000
    await add('Really late')
    await db.insertInto('decisions').values(extension).execute()
    await db
      .insertInto('policies')
      .values({ class_id: id, lesson: LESSON, due: new Date(due), late: 0, penalty_per_day: 0 })
      .execute()

    expect((await upgradeFromFirstRelease()).split('\n')).toEqual([
      'This version of Faultline corrects 3 grades:',
      `  A class, Earlier maximum, ${LESSON}: from 11 of 11 to 14 of 14. The lesson’s maximum points were inconsistent.`,
      `  A class, Last minute, ${LESSON}: from 0 of 14 to 14 of 14. A deadline now includes its whole minute, and late days allow for daylight saving time.`,
      `  A class, Short extension, ${LESSON}: from 0 of 14 to 14 of 14. An extension had shortened the deadline.`,
    ])
    expect(await upgrade()).toBe('')
    const history = await test.json<HistoryEntry[]>(instructor, 'GET', `${inClass}/history`)
    expect(history.filter(({ kind }) => kind === 'correction')).toHaveLength(3)
  },
)

it('[SC6] [SC61] points that 0.1 gave by hand stay, although the first proof of the maximum fails', async () => {
  const { id, learner, path: inClass } = await smallClass(test)
  const { db } = test.school
  await db.insertInto('decisions').values({ class_id: id, user_id: learner.id, lesson: LESSON, points: 7 }).execute()
  const proved = await plan()
  const unproved = proved.entries.map((entry) => ({ ...entry, digest: '', pointsMax: 11 }))
  await applyChange(test.school, { ...proved, entries: unproved })
  await upgradeFromFirstRelease()
  await applyChange(test.school, { ...proved, before: unproved })
  await upgrade()
  const standings = () => test.json(learner, 'GET', `${inClass}/standings`)
  expect(await standings()).toMatchObject([{ points: 7, pointsMax: 14 }])
  await applyChange(test.school, { ...proved, entries: proved.entries.map((entry) => ({ ...entry, pointsMax: 28 })) })
  expect(await standings()).toMatchObject([{ points: 14, pointsMax: 28 }])
  await applyChange(test.school, proved)
})

it('[SC7] [SC61] a result of 0.1 wants a regrade once the checks change, although the maximum stays', async () => {
  const { id, instructor, learner, path: inClass } = await smallClass(test)
  const attention = async () =>
    (await test.json<ClassOverview>(instructor, 'GET', `${inClass}/overview`)).attention.map(({ kind }) => kind)
  await addGraded(test, id, learner, { points: 9, pointsMax: 14 })
  expect(await attention()).toEqual([])
  const proved = await plan()
  await upgradeFromFirstRelease()
  expect(await attention()).toEqual([])
  await applyChange(test.school, { ...proved, entries: proved.entries.map((entry) => ({ ...entry, checks: 'other' })) })
  expect(await attention()).toEqual(['regrade'])
})

it('[SC61] the upgrade from 0.1 names a lesson that has submissions, but is not in the course', async () => {
  const { id, instructor, learner, path: inClass } = await smallClass(test)
  const submission = await addGraded(test, id, learner)
  await test.school.db.updateTable('submissions').set({ lesson: 'part/gone' }).where('id', '=', submission).execute()
  const text = 'The course does not have this lesson, so no gradebook shows its 1 submission.'
  expect(await upgradeFromFirstRelease()).toContain(
    `part/gone: ${text} If the lesson was renamed, start the school with`,
  )
  expect(await test.json(instructor, 'GET', `${inClass}/history`)).toContainEqual(expect.objectContaining({ text }))
})
