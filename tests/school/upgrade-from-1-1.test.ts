import { expect, it } from 'vitest'
import type { ClassOverview, HistoryEntry } from '../../src/contract/school-teach.ts'
import type { Grade } from '../../src/grading/grader.ts'
import { planChange } from '../../src/school/course/change.ts'
import { DAY } from '../../src/school/limits.ts'
import { ungraded } from '../../src/school/submissions/record-grade.ts'
import { applyUpgrade, formatUpgrade, planUpgrade } from '../../src/school/upgrades/from-1-1.ts'
import { LESSON, useSchool } from './fixture.ts'
import { addGraded, smallClass } from './grades.ts'

const SECOND = '01-rest-apis/02-errors'
const test = useSchool([LESSON, SECOND], {
  'grading.yaml': 'lessons: {01-first-endpoint: {overrides: {Self-named: {points: 7}}}}',
})

const plan = async () => planUpgrade(test.school, await planChange(test.school, { seconds: 300 }))

it('[SC137] lists every grade and total that changes, with its cause, before it records them once', async () => {
  const { id, path, instructor, learner } = await smallClass(test, 'Unchanged')
  const { db } = test.school
  const join = (name: string) => test.addPerson('learner', id, name)
  const rules = { due: test.time + DAY, late: 1, penaltyPerDay: 0, attempts: null }
  await test.json(instructor, 'PUT', `${path}/policies/${LESSON}`, rules)
  const [edited, failed, named, skipper] = await Promise.all(['Edited', 'Failed', 'Self-named', 'Skipper'].map(join))
  for (const who of [learner, edited!, failed!, named!]) await addGraded(test, id, who, { lesson: SECOND })
  for (const who of [learner, skipper!]) await addGraded(test, id, who)
  await addGraded(test, id, edited!, { points: 0, uncounted: ['orders/notes.txt'] })
  await addGraded(test, id, failed!, ungraded('the grader failed'))
  await db.updateTable('users').set({ is_name_confirmed: false }).where('id', '=', named!.id).execute()

  const past = await smallClass(test, 'Graduate')
  await addGraded(test, past.id, past.learner)
  await test.json(past.instructor, 'PUT', `${past.path}/archive`, { isArchived: true })
  test.time += 2 * DAY
  expect(await plan()).toBeNull()

  await db.insertInto('pending_upgrades').values({ name: 'from-1.1' }).execute()
  const upgrade = (await plan())!
  expect(formatUpgrade(upgrade).split('\n')).toEqual([
    'This version of Faultline changes 2 grades:',
    `  A class, Edited, ${LESSON}: from 0 of 11 to no grade. The grade is in doubt, because the work lost points, and it changes files that are not graded.`,
    `  A class, Self-named, ${LESSON}: from 7 of 11 to no grade. grading.yaml no longer matches a name that a learner has chosen.`,
    'This version of Faultline changes 4 totals:',
    '  A class, Edited, total: from 19 of 30 to 19 of 19. Work that is in doubt is left out.',
    '  A class, Failed, total: from 19 of 30 to 19 of 19. Work that is in doubt is left out.',
    '  A class, Self-named, total: from 26 of 30 to 19 of 30. A grade has changed.',
    '  A class, Skipper, total: from 11 of 11 to 11 of 30. Lessons without a deadline now count for everybody.',
  ])
  const corrections = async () =>
    (await test.json<HistoryEntry[]>(instructor, 'GET', `${path}/history`)).filter(({ kind }) => kind === 'correction')
  expect([await corrections(), await plan()]).toMatchObject([[], { totals: { length: 4 }, grades: { length: 2 } }])
  for (let server = 0; server < 2; server++) await applyUpgrade(test.school, upgrade)
  expect([await corrections(), await plan()]).toMatchObject([{ length: 6 }, null])
})

it('[SC137] puts in doubt the sittings that release 1.1 had from two learners', async () => {
  const { id, path, instructor, learner } = await smallClass(test)
  const copier = await test.addPerson('learner', id, 'Copier')
  const { db } = test.school
  for (const who of [learner, copier]) {
    const submission = await addGraded(test, id, who, { sitting: { passed: true, needed: 5 } as Grade['sitting'] })
    const { grade } = await db
      .selectFrom('submissions')
      .select('grade')
      .where('id', '=', submission)
      .executeTakeFirstOrThrow()
    const stored = JSON.stringify({ ...grade, sitting: { ...grade!.sitting, hash: 'same' } })
    await db.updateTable('submissions').set({ grade: stored }).where('id', '=', submission).execute()
  }
  await db.insertInto('pending_upgrades').values({ name: 'from-1.1' }).execute()
  await applyUpgrade(test.school, (await plan())!)
  const { attention } = await test.json<ClassOverview>(instructor, 'GET', `${path}/overview`)
  expect(attention).toContainEqual(
    expect.objectContaining({ text: expect.stringMatching(/^2 learners.*same sitting/) }),
  )
})
