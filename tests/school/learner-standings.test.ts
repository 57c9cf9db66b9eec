import { randomUUID } from 'node:crypto'
import { expect, it, vi } from 'vitest'
import type { OwnStanding } from '../../src/contract/school-learner.ts'
import type { Account, Role } from '../../src/contract/school.ts'
import { createSchoolClient, getCurrentClass } from '../../src/page/shared/stores/school/client.ts'
import { fingerprintSubmission, isHandedIn } from '../../src/page/school/stores/hand-in.ts'
import { reportCheckRun } from '../../src/page/lesson/stores/report-check-run.ts'
import { createStandings, isPassedButNotHandedIn } from '../../src/page/school/stores/standings.ts'
import { explainGrade, rulesText, warningText } from '../../src/page/school/grade-text.ts'
import { enrol } from '../../src/school/classes/invitations.ts'
import { fakeBrowser } from '../page/fakes.ts'
import { LESSON, useSchool, type Person } from './fixture.ts'
import { addGraded, smallClass } from './grades.ts'

const test = useSchool()
const [MINUTE, DAY] = [60_000, 86_400_000]

/** A class whose lesson has these rules. The clock is put on a whole minute first. */
async function classWith(rulesAt: (now: number) => object = () => ({})) {
  test.time = Math.ceil(test.time / MINUTE) * MINUTE
  const small = await smallClass(test)
  const { instructor, learner, path } = small
  const rules = { due: null, late: 0, penaltyPerDay: 0, attempts: null, ...rulesAt(test.time) }
  await test.json(instructor, 'PUT', `${path}/policies/${LESSON}`, rules)
  const undecided = { extension: null, points: null, late: null, excused: false, comment: '' }
  return {
    ...small,
    standing: async () => (await test.json<OwnStanding[]>(learner, 'GET', `${path}/standings`))[0]!,
    decide: (decision: object) =>
      test.json(instructor, 'PUT', `${path}/members/${learner.id}/lessons/${LESSON}`, { ...undecided, ...decision }),
  }
}

async function clientOf(who: Person) {
  const account = await test.json<Account>(who, 'GET', '/api/account')
  return createSchoolClient({
    fetch: (path, { method, body }) => test.send(who, method!, path, JSON.parse(body as string) ?? undefined),
    session: { read: () => ({ token: who.token, account }), write() {} },
    restartAt() {},
  })
}

it('[SC15] [SC78] late work is told its price beforehand, and its grade is explained with the same figures', async () => {
  const { id, learner, standing, decide } = await classWith((due) => ({
    due,
    late: 0.5,
    penaltyPerDay: 0.1,
    attempts: 2,
  }))
  test.time += MINUTE - 1
  expect(rulesText(await standing())).toMatch(
    /^Due .* Late work loses 10% a day, but keeps at least 50%. 2 of 2 attempts left.$/,
  )
  expect(warningText(await standing())).toBe('')

  test.time += DAY + 1
  expect(warningText(await standing())).toBe(
    'Work handed in now is 2 days late and keeps 80%: at most 8.8 of 11 points.',
  )
  await addGraded(test, id, learner, { points: 10 })
  expect(explainGrade(await standing())).toMatch(
    /^The submission that counts was handed in on .*, 2 days late, and earned 10 of 11 points. The late penalty of 2 points leaves 8.$/,
  )
  expect(explainGrade({ ...(await standing()), extraMinutes: 30 })).toContain('extra time has been subtracted')
  expect(warningText(await standing())).toMatch(/Handing in again cannot lower your grade. This is your last attempt.$/)

  await decide({ late: false })
  expect(warningText(await standing())).toBe('This is your last attempt.')
  await decide({ points: 3 })
  expect(explainGrade(await standing())).toMatch(
    /^An instructor has set the grade to 3 of 11 points. The best submission .* 10 of 11 points.$/,
  )
  await decide({ excused: true })
  expect(explainGrade(await standing())).toMatch(/^Excused/)
})

it('[SC15] the page recognises the files that a class has, in any order and with any tests', async () => {
  const { learner, path, standing } = await classWith()
  const files = { 'orders/main.py': 'naïve = "\u{1F600}"\n', 'compose.yaml': '', 'checks/test_own.py': 'one' }
  await test.json(learner, 'PUT', `${path}/submissions/${randomUUID()}`, { lesson: LESSON, files })
  const own = await standing()
  const reordered = Object.fromEntries(Object.entries({ ...files, 'checks/test_own.py': 'two' }).reverse())
  expect(isHandedIn(own, fingerprintSubmission(reordered))).toBe(true)
  expect(isHandedIn(own, fingerprintSubmission({ ...files, 'compose.yaml': '#' }))).toBe(false)
})

it('[SC19] a pass is not handed in until the class has work from after it that could be graded', async () => {
  const { id, learner, standing } = await classWith()
  await addGraded(test, id, learner, { points: 4 })
  const progress = { lessonId: LESSON, passed: ['a'], total: 1, points: 11, pointsMax: 11, finished: ++test.time }
  expect(isPassedButNotHandedIn(await standing(), progress)).toBe(true)
  expect(isPassedButNotHandedIn(await standing(), { ...progress, passed: [] })).toBe(false)
  await addGraded(test, id, learner, { points: 0, isUngraded: true })
  expect(isPassedButNotHandedIn(await standing(), progress)).toBe(true)
  await addGraded(test, id, learner, { points: 9 })
  expect(isPassedButNotHandedIn(await standing(), progress)).toBe(false)
  expect(await standing()).toMatchObject({ points: 9, isPassed: false })
})

it('[SC19] a page that stays open notices by itself that a lesson has opened', async () => {
  const { id, learner } = await classWith((now) => ({ opens: now + 2 * MINUTE }))
  const { timers } = fakeBrowser().tab()
  const store = createStandings(await clientOf(learner), id, { timers, now: () => test.time })
  await store.getState().reload()
  expect(store.getState().standings).toMatchObject([{ isOpen: false }])
  test.time += 2 * MINUTE
  timers.pass(2 * MINUTE)
  await vi.waitFor(() => expect(store.getState().standings).toMatchObject([{ isOpen: true }]), { timeout: 60_000 })
})

it('[SC18] [SC22] Check is reported to the present class alone, and only by a learner', async () => {
  const { id: autumn, learner } = await classWith()
  const join = async (role: Role) => {
    const id = await test.addClass()
    await enrol(test.school.db, id, learner.id, role, test.time)
    return id
  }
  const assisted = await join('assistant')
  expect(getCurrentClass((await clientOf(learner)).store.getState())?.id).toBe(autumn)

  const spring = await join('learner')
  const school = await clientOf(learner)
  const { lesson } = test.school.course.lessons.get(LESSON)!
  const verdict = { points: 0, pointsMax: 11, results: [] } as unknown as Parameters<
    typeof reportCheckRun
  >[1]['verdict']
  const reported = async () => {
    await reportCheckRun(school, { lesson, verdict, files: lesson.start }, fakeBrowser().tab().ports)
    return test.school.db.selectFrom('check_runs').select('class_id').where('user_id', '=', learner.id).execute()
  }
  expect(await reported()).toEqual([])
  school.chooseClass(assisted)
  expect(await reported()).toEqual([])
  school.chooseClass(spring)
  expect(await reported()).toEqual([{ class_id: spring }])
})
