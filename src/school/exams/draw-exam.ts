import { randomInt } from 'node:crypto'
import { HEADROOM_MINUTES, type DealtSitting, type Receipt } from '../../contract/school-exams.ts'
import { MAX_SITTING_SEED, NO_REPORT } from '../../contract/sitting.ts'
import { withExtraTime } from '../../course/sitting/extra-time.ts'
import { planSitting, type Plan } from '../../course/sitting/plan.ts'
import { computeSittingEdition } from '../../course/sitting/rules.ts'
import { plural } from '../../lib/plural.ts'
import { courseVersion, faultlineVersion } from '../../node/versions.ts'
import { worldScript } from '../../publish/site/world-script.ts'
import { grantExtraTime } from '../attempts/extra-time.ts'
import { lockAccount } from '../database/lock.ts'
import { loadExplainedStanding } from '../grades/standings.ts'
import { HttpError, type Call } from '../http/route.ts'
import { getBaseSchool } from '../lessons/class-view.ts'
import type { SchoolCourse } from '../course/school-course.ts'
import { newClock } from './clock.ts'
import { toSittingLesson, findCourseExam, keepExamEdition, snapshotOf } from './editions.ts'
import type { ExamSnapshot, Sitting } from './tables.ts'

/** It takes a digest of all the course's files, and a whole class may begin in one minute. */
const courseVersions = new WeakMap<SchoolCourse, Promise<string>>()
function versionOf(course: SchoolCourse): Promise<string> {
  if (!courseVersions.has(course)) courseVersions.set(course, courseVersion(course.folder))
  return courseVersions.get(course)!
}

/** [SC38] The staff may try an exam before it opens. */
export const isExamOpen = ({ inClass, arrivedAt }: Call<'member'>, opens: number | null): boolean =>
  inClass.role !== 'learner' || arrivedAt >= (opens ?? 0)

/** [SC30] Begins a sitting for the caller, unless one is running. Returns its id. */
export async function beginExamSitting(call: Call<'member'>, lesson: string): Promise<string> {
  const { school, inClass, caller } = call
  const who = { class_id: inClass.id, user_id: caller.id, lesson }
  const graded = findCourseExam(school, lesson)
  if (graded === undefined) throw new HttpError(422, 'The course has no such exam. Reload the page.')
  const { course } = getBaseSchool(school)
  const exam = snapshotOf(graded)
  const { standing, written } = await loadExplainedStanding(school, inClass.id, caller.id, lesson)
  const attempts = standing.attemptsAllowed ?? Infinity
  const versions = { faultline: await faultlineVersion(), course: await versionOf(course), edition: exam.edition.id }
  return school.db.transaction().execute(async (db) => {
    // One candidate's requests take turns here, so that none of them can slip past the limit.
    await lockAccount(db, who.user_id)
    const earlier = await db
      .selectFrom('sittings')
      .select(['id', 'ending'])
      .where((where) => where.and(who))
      .execute()
    const running = earlier.find(({ ending }) => ending === null)
    if (running) return running.id
    if (!isExamOpen(call, standing.opens))
      throw new HttpError(409, 'This exam has not opened yet in your class. Reload the page to see when it does.')
    if (earlier.length >= attempts)
      throw new HttpError(
        409,
        `This class allows ${plural(attempts, 'attempt')}. Ask your instructor if you need more.`,
      )
    await keepExamEdition(db, exam)
    const plan = planSitting(toSittingLesson(exam), { seed: written.seed ?? randomInt(MAX_SITTING_SEED + 1) })
    const now = school.now()
    const added = db.insertInto('sittings').values({
      ...who,
      ...newClock(0, plan.limit, plan.rules, now),
      attempt: earlier.length + 1,
      seed: plan.seed,
      edition: computeSittingEdition(plan),
      kept_edition: exam.edition.id,
      versions: JSON.stringify(versions),
      report: JSON.stringify(NO_REPORT),
      time_limit: plan.limit,
      begun_at: new Date(now),
    })
    const { id } = await added.returning('id').executeTakeFirstOrThrow()
    await grantExtraTime({ ...school, db }, { id })
    return id
  })
}

/** Draws a sitting again, without its extra time. */
export const redrawSittingPlan = (exam: ExamSnapshot, { seed }: Sitting): Plan =>
  planSitting(toSittingLesson(exam), { seed })

/** [SC31] A lab gets all of its files and recorded commands when it starts, so these cannot be dealt later. */
export function buildExamPaper(
  exam: ExamSnapshot,
  plan: Plan,
  sitting: Sitting,
): Pick<DealtSitting, 'paper' | 'lesson' | 'world'> {
  const { seed, machinesDiffer, tasks, platform, files } = plan
  const { tasks: _pool, ...rules } = plan.rules
  const { world } = exam.edition
  return {
    paper: {
      seed,
      rules,
      machinesDiffer,
      limit: sitting.time_limit,
      tasks: tasks.map(({ begins, mailed }) => ({ begins, mailed })),
      platform,
      probes: Object.fromEntries(Object.entries(files).filter(([path, file]) => platform[path] !== file)),
      script: withExtraTime(plan, sitting.extra_minutes + HEADROOM_MINUTES).script,
    },
    lesson: exam.lesson,
    world: world ? worldScript(world, 'world.ts') : null,
  }
}

/** [SC31] A mail is dealt when its task begins, which is a little before the page shows it. */
export const buildSittingReceipt = ({ ending, clock, reached, time_limit }: Sitting, plan: Plan | null): Receipt => ({
  isOver: ending !== null,
  clock: Math.min(clock, time_limit),
  limit: time_limit,
  mails: (plan?.tasks ?? []).filter(({ begins }) => begins <= reached).map(({ mail }) => mail),
})
