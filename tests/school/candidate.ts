import type { TimedCommand } from '../../src/contract/commands.ts'
import type {
  DealtSitting,
  Exam,
  ExamRoll,
  SittingUpdate,
  Receipt,
  SittingDetail,
  SupervisedSitting,
} from '../../src/contract/school-exams.ts'
import type { Decision } from '../../src/contract/school-teach.ts'
import type { LessonStanding } from '../../src/contract/school.ts'
import { NO_REPORT } from '../../src/contract/sitting.ts'
import { planSitting, toTimedCommand } from '../../src/course/sitting/plan.ts'
import { SECOND } from '../../src/lib/time.ts'
import { findCourseExam } from '../../src/school/exams/editions.ts'
import type { Person, TestSchool } from './fixture.ts'
import { EXAM } from './tiny-exam.ts'

/** The steps of sitting the tiny exam through a school's routes. All moments are in seconds. */

export const deploy = (at: number, text = 'x'): TimedCommand =>
  toTimedCommand(at * SECOND, { type: 'restart', process: 'shop', files: { 'shop/hi.txt': text } })
export const crash = (at: number, process = 'shop'): TimedCommand =>
  toTimedCommand(at * SECOND, { type: 'crash', process })

/** A new class, and what its instructor can do about the exam. */
export async function examClass(test: TestSchool, { holdsResults = false } = {}) {
  const classId = await test.addClass()
  if (!holdsResults) await test.releaseAtOnce(classId, EXAM)
  const [instructor, path] = [await test.addPerson('instructor', classId), `/api/classes/${classId}`]
  const blank = { extension: null, points: null, late: null, excused: false, comment: '' }
  return {
    ...{ classId, instructor, path },
    rule: (policy: object) =>
      test.json(instructor, 'PUT', `${path}/policies/${EXAM}`, {
        due: null,
        late: 0,
        penaltyPerDay: 0,
        attempts: 1,
        ...policy,
      }),
    decide: ({ id }: Person, decision: Partial<Decision>) =>
      test.json(instructor, 'PUT', `${path}/members/${id}/lessons/${EXAM}`, { ...blank, ...decision }),
    roll: async () => (await test.json<ExamRoll[]>(instructor, 'GET', `${path}/candidates`))[0]!,
  }
}

/** A learner who has just begun, by default in a new class. */
export async function candidate(test: TestSchool, given?: Awaited<ReturnType<typeof examClass>>, learner?: Person) {
  const inClass = given ?? (await examClass(test))
  const { classId, instructor, path } = inClass
  const who = learner ?? (await test.addPerson('learner', classId))
  const all = `${path}/sittings`
  const { id } = await test.json<{ id: string }>(who, 'POST', all, { lesson: EXAM })
  const take = (device: string) => test.json<DealtSitting>(who, 'PUT', `${all}/${id}/device`, { device })
  const news = (now: number, more: Partial<SittingUpdate> = {}): SittingUpdate => ({
    ...{ device: 'first', from: 0, commands: [], goal: 0, paused: 0, report: NO_REPORT, isHandedIn: false },
    now: now * SECOND,
    ...more,
  })
  const dealt = await take('first')
  return {
    ...{ ...inClass, who, id, dealt, take, news },
    plan: planSitting(findCourseExam(test.school, EXAM)!.lesson, dealt.paper),
    begin: () => test.send(who, 'POST', all, { lesson: EXAM }),
    tell: (now: number, more?: Partial<SittingUpdate>) =>
      test.json<Receipt>(who, 'POST', `${all}/${id}/news`, news(now, more)),
    async refusal(now: number, more?: Partial<SittingUpdate>) {
      const response = await test.send(who, 'POST', `${all}/${id}/news`, news(now, more))
      return `${response.status} ${await response.text()}`
    },
    reopen: (minutes: number, reason = 'The power failed.') =>
      test.json(instructor, 'POST', `${all}/${id}/reopenings`, { minutes, reason }),
    goOn: () => test.json(who, 'POST', `${all}/${id}/continuation`),
    exam: async () => (await test.json<Exam[]>(who, 'GET', `${path}/exams`))[0]!,
    standing: async () =>
      (await test.json<LessonStanding[]>(who, 'GET', `${path}/standings`)).find(({ lesson }) => lesson === EXAM)!,
    detail: () => test.json<SittingDetail>(instructor, 'GET', `${all}/${id}`),
    flags: async () => (await test.json<SupervisedSitting[]>(instructor, 'GET', all))[0]!.flags,
    submissions: () =>
      test.school.db
        .selectFrom('submissions')
        .selectAll()
        .where((is) => is.and({ user_id: who.id, lesson: EXAM }))
        .orderBy('at')
        .execute(),
  }
}
