import { randomUUID } from 'node:crypto'
import { expect, it } from 'vitest'
import type { ExplainedTotal } from '../../src/contract/scheme.ts'
import type { Effect } from '../../src/contract/school-actions.ts'
import type { OwnStanding } from '../../src/contract/school-learner.ts'
import { COUNTS_FOR } from '../../src/contract/school-lessons.ts'
import type { ClassOverview, GradePage } from '../../src/contract/school-teach.ts'
import { DAY } from '../../src/school/limits.ts'
import { LESSON, useSchool, type Person } from './fixture.ts'
import { addGraded, smallClass } from './grades.ts'

const SECOND = '01-rest-apis/02-errors'
const test = useSchool([LESSON, SECOND])

const NO_DECISION = { extension: null, points: null, late: null, excused: false, comment: '' }
const maxOf = (lesson: string): number => test.school.syllabus.get(lesson)!.pointsMax

async function classWithRules(rules: Record<string, object>) {
  const made = await smallClass(test)
  const { path, instructor } = made
  const closed = { opens: test.time + 1000 * DAY }
  for (const [lesson, own] of Object.entries({ [LESSON]: closed, [SECOND]: closed, ...rules }))
    await test.json(instructor, 'PUT', `${path}/policies/${lesson}`, {
      due: null,
      late: 1,
      penaltyPerDay: 0,
      attempts: null,
      ...own,
    })
  /** The learner and the gradebook have to agree. */
  const totalOf = async (who: Person): Promise<number[]> => {
    const own = await test.json<ExplainedTotal>(who, 'GET', `${path}/total`)
    const { rows } = await test.json<GradePage>(instructor, 'GET', `${path}/grades`)
    expect(rows.find(({ id }) => id === who.id)).toMatchObject(own)
    return [own.total, own.outOf]
  }
  const standingOf = async (who: Person) => (await test.json<OwnStanding[]>(who, 'GET', `${path}/standings`))[0]!
  return { ...made, totalOf, standingOf }
}

it('[SC110] an early hand-in changes nobody’s total, and missing work counts from the deadline', async () => {
  const { id, learner, totalOf } = await classWithRules({ [LESSON]: { due: test.time + DAY } })
  const other = await test.addPerson('learner', id)
  await addGraded(test, id, learner)
  expect([await totalOf(learner), await totalOf(other)]).toEqual([
    [0, 0],
    [0, 0],
  ])
  test.time += 2 * DAY
  expect([await totalOf(learner), await totalOf(other)]).toEqual([
    [maxOf(LESSON), maxOf(LESSON)],
    [0, maxOf(LESSON)],
  ])
})

it('[SC110] a bonus does not bring in a lesson whose only hand-in waits for the grader', async () => {
  const { path, instructor, learner, totalOf } = await classWithRules({ [LESSON]: {} })
  await test.json(learner, 'PUT', `${path}/submissions/${randomUUID()}`, { lesson: LESSON, files: {} })
  await test.json(instructor, 'PUT', `${path}/members/${learner.id}/lessons/${LESSON}`, { ...NO_DECISION, bonus: 1 })
  expect(await totalOf(learner)).toEqual([0, 0])
})

it('[SC110] a lesson without a deadline counts for everybody once it opens, so skipping it does not pay', async () => {
  const { id, learner, totalOf } = await classWithRules({ [LESSON]: {}, [SECOND]: { opens: test.time + DAY } })
  const [other, first] = [await test.addPerson('learner', id), maxOf(LESSON)]
  for (const who of [learner, other]) await addGraded(test, id, who)
  expect(await totalOf(other)).toEqual([first, first])
  test.time += DAY
  await addGraded(test, id, learner, { lesson: SECOND, points: 1 })
  expect([await totalOf(learner), await totalOf(other)]).toEqual([
    [first + 1, first + maxOf(SECOND)],
    [first, first + maxOf(SECOND)],
  ])
})

it('[SC115] says that lessons which seem never to have been assigned count as 0', async () => {
  const { id, path, instructor, learner } = await classWithRules({ [LESSON]: { due: test.time + DAY }, [SECOND]: {} })
  const attention = async () => (await test.json<ClassOverview>(instructor, 'GET', `${path}/overview`)).attention
  expect(await attention()).toMatchObject([{ kind: 'no-deadline', text: expect.stringContaining('0 in totals') }])
  await addGraded(test, id, learner, { lesson: SECOND })
  expect(await attention()).toEqual([])
})

it('[SC106] [SC114] withdrawing a lesson shows what each choice does, and does that', async () => {
  const { id, path, instructor, learner, totalOf } = await classWithRules({ [SECOND]: { due: test.time - DAY } })
  const [other, max] = [await test.addPerson('learner', id, 'Other'), maxOf(SECOND)]
  await addGraded(test, id, learner, { lesson: SECOND })
  const address = `${path}/lessons/${SECOND}/withdrawal`
  const changed = []
  for (const countsFor of COUNTS_FOR)
    changed.push((await test.json<Effect>(instructor, 'PUT', address, { countsFor, isPreview: true })).learners.length)
  expect(changed).toEqual([2, 1, 0])
  for (const [countsFor, expected] of [
    [
      undefined,
      [
        [max, max],
        [0, 0],
      ],
    ],
    [
      'everybody',
      [
        [max, max],
        [0, max],
      ],
    ],
    [
      'nobody',
      [
        [0, 0],
        [0, 0],
      ],
    ],
  ] as const) {
    await test.json(instructor, 'PUT', address, { countsFor })
    expect([await totalOf(learner), await totalOf(other)]).toEqual(expected)
  }
})

it('[SC110] [SC114] [SC64] a scheme is previewed, applied and copied', async () => {
  const past = { due: test.time - DAY }
  const { id, path, instructor, learner, totalOf } = await classWithRules({ [LESSON]: past, [SECOND]: past })
  await addGraded(test, id, learner, { points: 1 })
  const [first, second] = [maxOf(LESSON), maxOf(SECOND)]
  for (const [change, expected] of [
    [{ lessons: { [LESSON]: { weight: 3 } } }, [3, 3 * first + second]],
    [{ dropLowest: 5 }, [3, 3 * first]],
    [{ lessons: { [LESSON]: { counts: 'bonus' } } }, [3, second]],
    [{ lessons: { [LESSON]: { counts: 'practice' } } }, [0, second]],
  ] as const) {
    const before = await totalOf(learner)
    const { learners } = await test.json<Effect>(instructor, 'PUT', `${path}/scheme`, { ...change, isPreview: true })
    expect([Object.values(learners[0]!.total.after!), await totalOf(learner)]).toEqual([expected, before])
    await test.json(instructor, 'PUT', `${path}/scheme`, change)
    expect(await totalOf(learner)).toEqual(expected)
  }
  const copy = await test.json<{ id: string }>(instructor, 'POST', `${path}/copies`, { name: 'Copy', days: 0 })
  expect(await test.json(instructor, 'GET', `/api/classes/${copy.id}/scheme`)).toMatchObject({
    dropLowest: 5,
    lessons: [{ weight: 3, counts: 'practice' }, { weight: 1 }],
  })
})

it('[SC112] [SC114] an extra attempt is for new work, unless the instructor gives it to earlier work', async () => {
  const { id, path, instructor, learner, standingOf } = await classWithRules({ [LESSON]: { attempts: 1 } })
  for (const points of [1, 2]) await addGraded(test, id, learner, { points })
  test.time++
  const grant = (more: object) =>
    test.json<Effect>(instructor, 'PUT', `${path}/members/${learner.id}/lessons/${LESSON}`, {
      ...NO_DECISION,
      extraAttempts: 1,
      ...more,
    })
  expect((await grant({ isPreview: true, countsEarlierWork: true })).learners[0]!.lessons[0]!.after!.points).toBe(2)
  expect(await standingOf(learner)).toMatchObject({ points: 1, attemptsAllowed: 1 })
  await grant({})
  expect(await standingOf(learner)).toMatchObject({ points: 1, attempts: 1, attemptsAllowed: 2 })
  await addGraded(test, id, learner, { points: 3 })
  expect(await standingOf(learner)).toMatchObject({ points: 3, attempts: 2 })
})

it('[SC113] a standing extension moves every deadline, and excuses what a late joiner has missed', async () => {
  const rules = { [LESSON]: { due: test.time - DAY, late: 0 }, [SECOND]: { due: test.time - 5 * DAY } }
  const { id, path, instructor, learner, totalOf } = await classWithRules(rules)
  await addGraded(test, id, learner)
  expect(await totalOf(learner)).toEqual([0, maxOf(LESSON) + maxOf(SECOND)])
  const extension = { extraDays: 2, extraMinutes: 0, excusedUntil: test.time - 3 * DAY }
  await test.json(instructor, 'PUT', `${path}/members/${learner.id}/accommodation`, extension)
  test.time += 2 * DAY
  expect(await totalOf(learner)).toEqual([maxOf(LESSON), maxOf(LESSON)])
})
