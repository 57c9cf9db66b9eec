import { randomUUID } from 'node:crypto'
import { expect, it } from 'vitest'
import type { Offer } from '../../src/contract/school-teach.ts'
import type { Grade } from '../../src/grading/grader.ts'
import { signIn } from '../../src/school/accounts/sessions.ts'
import { toResultColumns } from '../../src/school/grades/result-summary.ts'
import { createApp } from '../../src/school/http/app.ts'
import type { Route } from '../../src/school/http/route.ts'
import { DAY } from '../../src/school/limits.ts'
import { ROUTES } from '../../src/school/routes.ts'
import { recordGrade } from '../../src/school/submissions/record-grade.ts'
import { candidate } from './candidate.ts'
import { LESSON, ORIGIN, useSchool, type Person } from './fixture.ts'
import { addGraded } from './grades.ts'
import { EXAM, examCourse } from './tiny-exam.ts'

const test = useSchool([], {}, examCourse([LESSON]))

/** The results, the mark, the bonus, the points by hand, and the sums of these. */
const SECRETS = ['SECRET', '1.37', '2.19', '0.11', '3.67', '6.43', '8.29', '11.96']
const findSecrets = (text: string): string[] =>
  SECRETS.filter((one) => new RegExp(`(?<!\\d)${one.replace('.', '[.]')}(?!\\d)`).test(text))

function homeworkGrade(points: number, withheld: 'passed' | 'failed'): Grade {
  const check = { seed: 1, points: 1, hidden: false, hash: '', message: '', hint: '' }
  const words = { title: 'SECRET', message: 'SECRET', hint: 'SECRET' }
  const checks: Grade['checks'] = [
    { ...check, id: 'checks/test_a.py::test_a', title: 'Visible', outcome: 'passed' },
    { ...check, ...words, id: 'checks/withheld/test_more.py::test_SECRET', outcome: withheld },
  ]
  return { points, pointsMax: test.school.syllabus.get(LESSON)!.pointsMax, problem: '', checks }
}

function examGrade(points: number): Grade {
  const score = { points, pointsMax: 14 }
  const sitting = { ...score, passed: points >= 12, needed: 12, reason: 'SECRET', skills: [], marks: [] }
  return { ...score, problem: '', checks: [], sitting: sitting as unknown as Grade['sitting'] }
}

const nameOf = ({ method, path }: Route): string => `${method} ${path.replace('/api/classes/:class', '')}`

/** A learner with marked homework, whose result waits for the deadline, and an exam, whose result waits for a request. */
async function heldLearner() {
  const sitting = await candidate(test)
  const { classId, path, instructor, who } = sitting
  const set = (address: string, body: object) => test.json(instructor, 'PUT', `${path}/${address}`, body)
  await set(`policies/${LESSON}`, { due: test.time + DAY, late: 1, penaltyPerDay: 0, attempts: null })
  await sitting.rule({ attempts: 2 })
  await set('scheme', { lessons: { [LESSON]: { release: 'deadline' }, [EXAM]: { release: 'on-request' } } })
  await sitting.tell(1, { isHandedIn: true })
  const exam = (await sitting.submissions())[0]!.id
  await recordGrade(test.school, exam, exam, examGrade(6.43))
  await sitting.decide(who, { points: 8.29, comment: 'SECRET' })

  const homework = await addGraded(test, classId, who, homeworkGrade(1.37, 'failed'))
  const rubric = { pointsMax: 5, startsFull: false, items: [{ id: 'a', text: 'SECRET', points: 2.19 }] }
  await set(`rubrics/${LESSON}`, { rubric, follows: 0 })
  const comments = [{ path: 'orders/notes.txt', line: 1, text: 'SECRET' }]
  const mark = { submission: homework, items: ['a'], adjustment: 0, text: 'SECRET', comments, follows: 0 }
  await set(`members/${who.id}/marks/${LESSON}`, mark)
  const decision = { extension: null, points: null, late: null, excused: false, comment: 'SECRET', bonus: 0.11 }
  await set(`members/${who.id}/lessons/${LESSON}`, { ...decision, reason: 'SECRET' })

  const offers = await test.json<Offer[]>(who, 'GET', `${path}/offers`)
  const bodiesFor = (lesson: string): Record<string, object> => ({
    'PUT /submissions/:submission': { lesson, files: {} },
    'POST /check-runs': { lesson, points: 0, pointsMax: 1, failed: [], code: null },
    'POST /step-times': { lesson, seconds: 1, done: [] },
    'POST /questions/:part/:name': { text: 'How did I do?' },
    'POST /seen-news': { news: [] },
    'POST /sittings': { lesson },
    'PUT /sittings/:sitting/device': { device: 'first' },
    'POST /sittings/:sitting/news': sitting.news(1),
    'POST /badges': { offer: offers.at(lesson === EXAM ? -1 : 0)!.id },
    'POST /api/account/changes': { drafts: {}, progress: {} },
  })

  /** Calls each route about each lesson. `as`: who calls next. */
  async function walk(routes: readonly Route[], as: () => Promise<Person>) {
    // The limit on requests counts real minutes.
    test.app = createApp(test.school, ORIGIN, ROUTES)
    const responses: { route: string; ok: boolean; text: string }[] = []
    for (const [lesson, submission] of Object.entries({ [LESSON]: homework, [EXAM]: exam })) {
      const [part, name] = lesson.split('/')
      const ids = { class: classId, user: who.id, submission, work: submission, sitting: sitting.id }
      const values: Record<string, string | undefined> = { ...ids, part, name, lesson: name }
      for (const route of routes) {
        const address = route.path.replace(/:(\w+)(\{.*?\})?/g, (_, key: string) => values[key] ?? randomUUID())
        const body = route.method === 'GET' ? undefined : (bodiesFor(lesson)[nameOf(route)] ?? {})
        const response = await test.send(await as(), route.method, address, body)
        responses.push({ route: nameOf(route), ok: response.ok, text: await response.text() })
      }
    }
    return responses
  }
  return { who, homework, exam, set, walk }
}

it('[SC111] no route gives a learner anything that is held back, until its release', async () => {
  const { who, set, walk } = await heldLearner()
  // Some routes end the session.
  const signedIn = async () => ({ id: who.id, token: (await signIn(test.school.db, who.id, test.time)).token })
  const held = await walk(ROUTES, signedIn)
  expect(held.filter(({ text }) => findSecrets(text).length > 0)).toEqual([])
  expect(held.some(({ text }) => text.includes('Visible'))).toBe(true)

  // A refusal proves little, so a new route for members needs a body above, or a place here. The routes of
  // defences have their own walk.
  const refused = ROUTES.filter(({ access, path }) => access === 'member' && !path.includes('/defence'))
    .map(nameOf)
    .filter((name) => !held.some(({ route, ok }) => route === name && ok))
  expect(refused.sort()).toEqual(['GET /lessons/:part/:name', 'POST /badges', 'POST /sittings/:sitting/continuation'])

  test.time += 2 * DAY
  await set('scheme', { lessons: { [EXAM]: { release: 'at-once' } } })
  expect(findSecrets((await walk(ROUTES, signedIn)).map(({ text }) => text).join())).toEqual(SECRETS)
})

it('[SC111] what a learner can read is the same, whether their held results are poor or perfect', async () => {
  const { who, homework, exam, walk } = await heldLearner()
  const own = ROUTES.filter(({ method, access }) => method === 'GET' && ['member', 'signed-in'].includes(access))
  const read = () => walk(own, async () => who)
  // The first visit records what they have seen.
  await read()
  const poor = await read()

  const { db, syllabus } = test.school
  const perfect = { [homework]: homeworkGrade(syllabus.get(LESSON)!.pointsMax, 'passed'), [exam]: examGrade(14) }
  for (const [id, grade] of Object.entries(perfect))
    await db
      .updateTable('submissions')
      .set(toResultColumns(id, grade, { checks: '' }))
      .where('id', '=', id)
      .execute()
  await db.updateTable('decisions').set({ points: null, bonus: 0, comment: '' }).where('user_id', '=', who.id).execute()
  const choice = JSON.stringify({ items: [], adjustment: 5 })
  await db
    .updateTable('marks')
    .set({ choice })
    .where('submission_id', 'in', db.selectFrom('submissions').select('id').where('user_id', '=', who.id))
    .execute()
  expect(await read()).toEqual(poor)
})
