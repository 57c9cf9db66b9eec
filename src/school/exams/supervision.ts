import type { Candidate, ExamRoll, SittingDetail, SupervisedSitting } from '../../contract/school-exams.ts'
import { minutesText } from '../../course/sitting/action-text.ts'
import { howOften, plural } from '../../lib/plural.ts'
import { findPendingReopening } from '../attempts/reopening.ts'
import { describeMoves } from '../attempts/timed-attempt.ts'
import { byName, type Learner } from '../classes/learners.ts'
import { computeClassGrades } from '../grades/class-grades.ts'
import type { Summary } from '../grades/tables.ts'
import { notFound } from '../http/route.ts'
import type { School } from '../school.ts'
import { redrawSittingPlan } from './draw-exam.ts'
import { findCourseExam, loadSittingExam } from './editions.ts'
import { listExamIds, toOfficialSitting, selectClassSittings, selectSittingsWithGrades } from './overview.ts'
import { listReopenings, stoppedAt } from './reopen.ts'
import type { Sitting } from './tables.ts'
import { buildSittingTimeline } from './timeline.ts'

const FLAGGED = ['late_actions', 'longest_delay', 'moves', 'rollbacks', 'refusals'] as const

const flagsOf = ({
  late_actions,
  longest_delay,
  moves,
  rollbacks,
  refusals,
}: Pick<Sitting, (typeof FLAGGED)[number]>) =>
  [
    late_actions > 0 && `${plural(late_actions, 'action')} arrived late, by up to ${minutesText(longest_delay)}.`,
    describeMoves(moves),
    rollbacks > 0 && `The page rolled back ${plural(rollbacks, 'code change')}.`,
    refusals > 0 && `The school rejected actions ${howOften(refusals)}.`,
  ].filter((flag) => flag !== false)

const asSupervised = (one: Parameters<typeof toOfficialSitting>[0] & { name: string }): SupervisedSitting => ({
  ...toOfficialSitting(one),
  lesson: one.lesson,
  candidate: one.name,
  flags: flagsOf(one),
})

/** [SC36] All sittings of a class with their whole results, the newest first. */
export const listSupervisedSittings = async (school: School, classId: string): Promise<SupervisedSitting[]> =>
  (await selectSittingsWithGrades(school, classId).execute()).map(asSupervised)

const scoreIn = (summary: Summary | null): Candidate['sittings'][number]['score'] =>
  summary === null
    ? null
    : summary.sitting === undefined
      ? 'none'
      : { passed: summary.sitting.passed, points: summary.points, pointsMax: summary.pointsMax }

/** Namesakes who are not on the roster are told apart as in the gradebook, by the ids of their accounts. */
export function identifyCandidates(people: readonly Pick<Learner, 'id' | 'name' | 'entry'>[]): Map<string, string> {
  const namesakes = Map.groupBy(people, ({ name }) => name)
  const fallback = (id: string, name: string) => (namesakes.get(name)!.length > 1 ? `account ${id.slice(0, 8)}` : '')
  return new Map(people.map(({ id, name, entry }) => [id, entry?.studentNumber || entry?.email || fallback(id, name)]))
}

/** [SC36, SC77] For each exam, the class's learners and whoever else has sat it. This reads no whole result. */
export async function listExamRolls(school: School, classId: string): Promise<ExamRoll[]> {
  const { db, syllabus } = school
  const all = await selectClassSittings(school, classId)
    .select(['sittings.id', 'sittings.user_id', 'sittings.lesson', 'submissions.summary'])
    .select(['begun_at', 'ending', 'clock', 'time_limit', ...FLAGGED])
    .execute()
  const ofClass = db.selectFrom('sittings').select('id').where('class_id', '=', classId)
  const reopened = db.selectFrom('reopenings').selectAll().where('sitting_id', 'in', ofClass).orderBy('number')
  const reopenings = Map.groupBy(await reopened.execute(), ({ sitting_id }) => sitting_id)
  const entries = listExamIds(school, all).map((id) => syllabus.get(id)!)
  const { lessons, rows } = await computeClassGrades(db, classId, entries)
  const learners = new Map(rows.map((row) => [row.learner.id, row]))
  return lessons.map(({ entry: { id: lesson, title }, policy }) => {
    const sittings = Map.groupBy(
      all.filter((one) => one.lesson === lesson),
      ({ user_id }) => user_id,
    )
    const others = [...sittings].flatMap(([id, [one]]) =>
      learners.has(id) ? [] : { id, name: one!.name, entry: null },
    )
    const people = [...rows.map(({ learner }) => learner), ...others].sort(byName)
    const identifiers = identifyCandidates(people)
    const candidates = people.map(({ id, name }): Candidate => {
      const row = learners.get(id)
      const { extraMinutes = 0, extraAttempts = 0 } = row?.facts.get(lesson)?.decision ?? {}
      const own = sittings.get(id) ?? []
      return {
        ...{ id, name, extraMinutes, extraAttempts },
        identifier: identifiers.get(id)!,
        status: row === undefined ? 'other' : row.learner.deleted === null ? 'learner' : 'deleted',
        reopened: findPendingReopening(reopenings.get(own[0]?.id ?? '') ?? [], school.now()),
        sittings: own.map((one) => ({
          id: one.id,
          begun: one.begun_at.getTime(),
          ending: one.ending,
          left: Math.max(0, one.time_limit - one.clock),
          score: scoreIn(one.summary),
          flags: flagsOf(one),
        })),
      }
    })
    const { extraMinutes, attempts, opens, due } = policy
    const minutes = findCourseExam(school, lesson)?.lesson.minutes ?? null
    return { lesson, title, minutes, extraMinutes, attempts, opens, due, candidates }
  })
}

/** [SC76] What a candidate has done in a sitting, so far. */
export async function loadSittingDetail(school: School, classId: string, id: string): Promise<SittingDetail> {
  const { db } = school
  const sitting = await selectSittingsWithGrades(school, classId).where('sittings.id', '=', id).executeTakeFirst()
  if (sitting === undefined) throw notFound('sitting')
  const exam = await loadSittingExam(school, sitting)
  const plan = exam ? redrawSittingPlan(exam, sitting) : null
  const [reopenings, until] = [await listReopenings(db, sitting), await stoppedAt(db, sitting)]
  const earlier = reopenings.flatMap(({ submission_id, continued_at }) => (continued_at ? submission_id : []))
  const results = db.selectFrom('submissions').select('summary').where('id', 'in', earlier).orderBy('at')
  return {
    ...asSupervised(sitting),
    reached: until,
    limit: sitting.time_limit,
    extraMinutes: sitting.extra_minutes,
    timeline: await buildSittingTimeline(db, sitting, { plan, reopenings, until }),
    report: plan?.rules.report === false ? null : sitting.report,
    earlierScores: earlier.length === 0 ? [] : (await results.execute()).map(({ summary }) => scoreIn(summary)),
  }
}
