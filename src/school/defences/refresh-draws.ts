import { isFailure } from '../../contract/check-outcome.ts'
import { toDefendedId } from '../../contract/school-defences.ts'
import { WITHHELD_CHECKS } from '../../contract/withheld.ts'
import { digest, type Grade } from '../../grading/grader.ts'
import type { Db } from '../database/tables.ts'
import { loadClassPolicies } from '../grades/class-policies.ts'
import { schoolOfClass } from '../lessons/class-view.ts'
import { DAY } from '../limits.ts'
import type { School } from '../school.ts'
import { newSecret } from '../secrets.ts'
import { findReasonNotToDraw, listCandidacies, loadCandidacy, type Candidacy } from './candidates.ts'
import { countRepeats, loadPractice, loadPracticeRevisions } from './practice.ts'
import { updateSitting, type SittingOutline } from './sittings.ts'

/** Learners decide what their progress says, so they may cause only so many draws with it. */
const MAX_REDRAWS = 2

/**
 * [DF21] Queues a draw for each learner, or for one, whose challenges are missing or out of date. `school` has the
 * lessons of the class.
 */
export async function refreshDraws(school: School, class_id: string, lesson: string, user?: string): Promise<void> {
  const { db, course, syllabus } = school
  const defended = toDefendedId(lesson)
  const all =
    user === undefined
      ? (await listCandidacies(school, class_id, lesson)).filter(({ learner }) => learner.deleted === null)
      : [await loadCandidacy(school, class_id, lesson, user)]
  const drawn = all.flatMap((one) => (one.next?.challenge_ids ? one.user : []))
  const revisions = await loadPracticeRevisions(db, drawn, defended)
  const terms = [course.lessons.get(defended)?.digest, syllabus.get(lesson)!.pointsMax]
  for (const one of all) {
    const { next } = one
    if (findReasonNotToDraw(one) !== null) {
      if (next) await discardDraw(db, next)
      continue
    }
    const work = workOf(one)
    const draw = { class_id, user_id: one.user, lesson, work_id: work.id, basis_hash: digest([work, terms]) }
    if (next?.basis_hash !== draw.basis_hash) await replaceDraw(school, next, { ...draw, redraws: 0 })
    else if (await wasPractisedSince(db, next, defended, revisions.get(one.user)))
      await replaceDraw(school, next, { ...draw, redraws: next.redraws + 1 })
  }
}

/** With its result, which a regrade can change. */
function workOf({ lesson: { standing, facts } }: Candidacy) {
  const { id, summary } = facts!.handIns.find((one) => one.id === standing.best)!
  return { id, points: summary!.points, checks: summary!.checks }
}

async function wasPractisedSince(db: Db, next: SittingOutline, lesson: string, saved: number | undefined) {
  if (saved === undefined || saved === next.practice_revision || next.redraws >= MAX_REDRAWS) return false
  const { revision, ids } = await loadPractice(db, next.user_id, lesson)
  if (countRepeats(next.challenge_ids!, ids) > next.repeats) return true
  await updateSitting(db, next).set({ practice_revision: revision }).execute()
  return false
}

/** Does nothing if the sitting has begun meanwhile. */
export const discardDraw = (db: Db, { id }: SittingOutline): Promise<unknown> =>
  db.deleteFrom('defence_sittings').where('id', '=', id).where('begun_at', 'is', null).execute()

/** Withheld checks play no part in a defence, whose candidate would otherwise learn their results. */
const passes = ({ problem, checks }: Grade): boolean =>
  problem === '' && !checks.some((check) => isFailure(check) && !check.id.startsWith(WITHHELD_CHECKS))

type Draw = Record<'class_id' | 'user_id' | 'lesson' | 'work_id' | 'basis_hash', string> & { redraws: number }

const replaceDraw = (school: School, old: SittingOutline | undefined, draw: Draw): Promise<void> =>
  school.db.transaction().execute(async (db) => {
    const found = db.selectFrom('submissions').select(['grade', 'copy_of']).where('id', '=', draw.work_id)
    const work = await found.forKeyShare().executeTakeFirst()
    if (work === undefined) return
    if (old) await discardDraw(db, old)
    const obstacle = passes(work.grade!) ? null : 'failing'
    const added = await db
      .insertInto('defence_sittings')
      .values({ ...draw, seed: newSecret(), obstacle })
      .onConflict((another) => another.doNothing())
      .returning('id')
      .executeTakeFirst()
    if (added === undefined || obstacle !== null) return
    // The members of a group take turns, so that each draw can avoid the challenges of the others.
    const options = { priority: -draw.redraws, group: { id: work.copy_of ?? draw.work_id } }
    await school.queue.send(db, 'defence', { sitting: added.id, task: 'draw' }, options)
  })

/** [DF21] Follows new hand-ins in every class. From a day after a deadline, only the staff's page does. */
export async function refreshAllDraws(school: School): Promise<void> {
  const active = school.db.selectFrom('classes').select('id').where('is_archived', '=', false)
  const all = school.db.selectFrom('defences').select(['class_id', 'lesson']).where('class_id', 'in', active)
  for (const { class_id, lesson } of await all.execute()) {
    const own = await schoolOfClass(school, class_id)
    const entry = own.syllabus.get(lesson)
    if (entry === undefined) continue
    const { due } = (await loadClassPolicies(school.db, class_id))(entry)
    if (school.now() < (due ?? Infinity) + DAY) await refreshDraws(own, class_id, lesson)
  }
}
