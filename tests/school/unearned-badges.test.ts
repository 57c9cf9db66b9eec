import { gunzipSync } from 'node:zlib'
import { decodeJwt } from 'jose'
import { sql } from 'kysely'
import { expect, it } from 'vitest'
import type { ClassBadge, ClassOverview, IssuedBadge, Offer } from '../../src/contract/school-teach.ts'
import { readRevokedIndexes, STATUS_LIST_BITS } from '../../src/course/certify/status-list.ts'
import type { ReplayedSitting } from '../../src/grading/replay-sitting.ts'
import { factsChanged } from '../../src/school/grades/changes.ts'
import { LESSON, useSchool } from './fixture.ts'
import { addGraded, smallClass } from './grades.ts'

const EXAM = '08-capstone/04-exam'
const test = useSchool([LESSON, EXAM])

type Class = Awaited<ReturnType<typeof smallClass>>

/** A class whose learner has passed the exam, and knows it. */
async function withExam(): Promise<Class> {
  const made = await smallClass(test)
  await test.json(made.instructor, 'PUT', `${made.path}/scheme`, { lessons: { [EXAM]: { release: 'at-once' } } })
  const skills = [{ name: 'Events', points: 40, pointsMax: 44 }]
  const sitting = { passed: true, needed: 30, minutes: 120, pause: 10, skills } as ReplayedSitting
  await addGraded(test, made.id, made.learner, { lesson: EXAM, points: 40, sitting })
  return made
}

async function ask({ learner, path }: Class, kind: 'part' | 'exam'): Promise<IssuedBadge> {
  const [part, exam] = await test.json<Offer[]>(learner, 'GET', `${path}/offers`)
  await test.json(learner, 'POST', `${path}/badges`, { offer: { part, exam }[kind]!.id })
  return (await test.json<IssuedBadge[]>(learner, 'GET', '/api/account/badges'))[0]!
}

async function withBadge() {
  const made = await withExam()
  return { ...made, badge: await ask(made, 'exam') }
}

/** What the instructor reads beside each badge. The class's first page has to agree. */
async function problemsIn({ instructor, path }: Class): Promise<string[]> {
  const problems = (await test.json<ClassBadge[]>(instructor, 'GET', `${path}/badges`)).map(({ problem }) => problem)
  const { attention } = await test.json<ClassOverview>(instructor, 'GET', `${path}/overview`)
  expect(attention.some(({ kind }) => kind === 'unearned-badges')).toBe(problems.some(Boolean))
  return problems
}

const decide = ({ instructor, learner, path }: Class, lesson: string, points: number | null) =>
  test.json(instructor, 'PUT', `${path}/members/${learner.id}/lessons/${lesson}`, {
    ...{ extension: null, late: null, excused: false, comment: '' },
    points,
  })

it('[SC171] puts a valid badge before the instructor while its grade is no pass', async () => {
  const made = await withBadge()
  await decide(made, LESSON, 0)
  expect(await problemsIn(made)).toEqual([''])
  await decide(made, EXAM, 29)
  expect(await problemsIn(made)).toEqual([expect.stringMatching(/is no longer passed: 29 of \d+ points, 30 needed/)])
  await decide(made, EXAM, 30)
  expect(await problemsIn(made)).toEqual([''])
  await decide(made, EXAM, 0)
  await test.json(made.instructor, 'POST', `${made.path}/badges/${made.badge.id}/revocation`, { reason: 'An error.' })
  expect(await problemsIn(made)).toEqual([''])
})

it('[SC171] notices a grade that has gone, but not a lesson that is newer than the badge', async () => {
  const made = await withExam()
  await decide(made, LESSON, 11)
  await ask(made, 'part')
  await decide(made, LESSON, null)
  expect(await problemsIn(made)).toEqual(['“Your first endpoint” is no longer passed: it has no grade.'])
  const older = test.school.db.updateTable('badges').set({ lessons: JSON.stringify([EXAM]) })
  await older.where('class_id', '=', made.id).execute()
  expect(await problemsIn(made)).toEqual([''])
})

it('[SC171] signs nothing for work in doubt, and reports a badge whose work has come into doubt', async () => {
  const [made, later] = [await withExam(), await withBadge()]
  for (const { id, learner } of [made, later]) {
    const summary = sql<string>`summary::jsonb || '{"doubt": "copied"}'`
    await test.school.db.updateTable('submissions').set({ summary }).where('user_id', '=', learner.id).execute()
    await factsChanged(test.school.db, { classId: id })
  }
  const why = 'because somebody else has handed in the same sitting'
  await expect(ask(made, 'exam')).rejects.toThrow(why)
  expect(await problemsIn(later)).toEqual([expect.stringContaining(why)])
})

it('[SC28] the status list has a place for a valid badge beyond its usual length', async () => {
  const status_index = STATUS_LIST_BITS + 9
  const { badge } = await withBadge()
  await test.school.db.updateTable('badge_statuses').set({ status_index }).where('id', '=', badge.id).execute()
  const list = await (await test.send(null, 'GET', '/certificates/revoked.jwt')).text()
  const { encodedList } = decodeJwt<{ credentialSubject: { encodedList: string } }>(list).credentialSubject
  expect(gunzipSync(Buffer.from(encodedList.slice(1), 'base64url')).length * 8).toBe(2 * STATUS_LIST_BITS)
  expect(readRevokedIndexes(list)).not.toContain(status_index)
})
