import { randomUUID } from 'node:crypto'
import type { BeforeAndAfter, Effect, LearnerEffect } from '../../contract/school-actions.ts'
import { grantExtraTime } from '../attempts/extra-time.ts'
import { lockClass } from '../classes/roster.ts'
import { LATEST_MIGRATION } from '../database/migrate.ts'
import type { Db } from '../database/tables.ts'
import { cachedFacts } from '../grades/class-grades.ts'
import { HttpError, type Call } from '../http/route.ts'
import { schoolOfClass } from '../lessons/class-view.ts'
import { recordArrivals } from './arrivals.ts'
import { compareSnapshots, takeSnapshot, type Snapshot } from './effect.ts'
import { findConcerned, lockLearners, recordLearners, warmFacts, withPartners, type Scope } from './scope.ts'
import { startRecording } from './triggers.ts'

/** What an action has done to grades. `before` and `after` have a snapshot of each class in its scope. */
export interface Outcome extends BeforeAndAfter<Snapshot[]> {
  learners: LearnerEffect[]
}

/** What a route adds to its effect. */
export type Details = (object & { notes?: readonly string[] }) | void

/** In both steps, `db` is the transaction, and so is `call.school.db`. Its classes are locked. */
export interface Steps<Own, Acted extends Details, Concluded extends Details> {
  /** Names it in the history and in messages, after “the”: such as `change of dates`. */
  what: string
  /** Makes the change, and adds to the history. It calls `standingsChanged` or `factsChanged`, as any change must. */
  act(call: Own, db: Db, action: string): Promise<Acted>
  /** For what depends on the effect, such as an entry in the history that quotes it. It may change no grade. */
  conclude?(call: Own, db: Db, outcome: Outcome, acted: Acted): Promise<Concluded>
}

export interface Plan {
  /** Its `users` are only a guess, which saves time if it is right. */
  scope: Scope
  isPreview: boolean
  /** For an undo. */
  follows?: { original_id: string; step: number }
}

type OfStaff = Pick<Call<'staff'>, 'school' | 'inClass' | 'caller'>

/** Ends a transaction without its changes. `effect` is null if the action has reached beyond its scope. */
class Rollback extends Error {
  readonly effect: Effect | null
  constructor(effect: Effect | null) {
    super()
    this.effect = effect
  }
}

async function begin({ school, inClass, caller }: OfStaff, db: Db, what: string, plan: Plan): Promise<string> {
  const [id, { classIds }, { follows }] = [randomUUID(), plan.scope, plan]
  const added = await db
    .insertInto('actions')
    .values({
      ...{ id, what, class_id: classIds[0]!, other_class_id: classIds[1] ?? null, migration: LATEST_MIGRATION },
      ...{ original_id: follows?.original_id ?? id, step: follows ? follows.step + 1 : 0 },
      ...{ at: new Date(school.now()), author_id: caller.id, is_by_assistant: inClass.role === 'assistant' },
    })
    .onConflict((taken) => taken.doNothing())
    .returning('id')
    .executeTakeFirst()
  if (added === undefined) throw new HttpError(409, 'Somebody has just undone this action. Reload the page.')
  await startRecording(db, id)
  return id
}

async function attempt<Own extends OfStaff>(
  given: Own,
  db: Db,
  steps: Steps<Own, Details, Details>,
  plan: Plan,
): Promise<Effect> {
  for (const id of plan.scope.classIds.toSorted()) await lockClass(db, id)
  const scope = await withPartners(db, plan.scope)
  const { classIds, users } = scope
  await lockLearners(db, scope)
  for (const id of classIds) cachedFacts.lend(given.school.db, db, id)
  // A deadline that passes meanwhile is no effect of the action.
  const now = given.school.now()
  const school = { ...(await schoolOfClass(given.school, given.inClass.id, db)), db, now: () => now }
  const call = { ...given, school }
  const takeSnapshots = async (): Promise<Snapshot[]> => {
    const all = []
    for (const id of classIds) all.push(await takeSnapshot(given.school, db, id, users))
    return all
  }

  const before = await takeSnapshots()
  const id = await begin(call, db, steps.what, plan)
  const acted = await steps.act(call, db, id)
  await recordLearners(db, id, scope)
  if (users && !(await findConcerned(db, id))?.every((user) => users.includes(user))) throw new Rollback(null)
  const after = await takeSnapshots()
  const learners = classIds.flatMap((one, i) => compareSnapshots(one, { before: before[i]!, after: after[i]! }, now))
  const concluded = await steps.conclude?.(call, db, { before, after, learners }, acted)

  const notes = [acted, concluded].flatMap((details) => details?.notes ?? [])
  const effect = { ...acted, ...concluded, learners, notes, action: null }
  const changes = db.selectFrom('action_rows').select('id').where('action_id', '=', id).limit(1)
  if (plan.isPreview || !(await changes.executeTakeFirst())) throw new Rollback(effect)
  await recordArrivals(db, id)
  return { ...effect, action: id }
}

const DEADLOCK = '40P01'

/**
 * [SC144] Carries out an action in one transaction, and returns its effect. A preview runs the same steps and is rolled
 * back, so the two cannot differ.
 */
export async function perform<Own extends OfStaff>(
  call: Own,
  steps: Steps<Own, Details, Details>,
  plan: Plan,
  retries = 2,
): Promise<Effect> {
  const { school } = call
  const { classIds, users } = plan.scope
  const forEverybody = () => perform(call, steps, { ...plan, scope: { classIds } }, retries)
  // Whom a name in grading.yaml means depends on all the others in the class.
  if (users && [...school.syllabus.values()].some(({ named }) => named.length > 0)) return forEverybody()
  for (const id of users ? [] : classIds) await warmFacts(school.db, id)
  let committed: readonly [Effect, Db]
  try {
    committed = await school.db.transaction().execute(async (db) => [await attempt(call, db, steps, plan), db] as const)
  } catch (error) {
    if (error instanceof Rollback) return error.effect ?? forEverybody()
    if ((error as { code?: string }).code !== DEADLOCK || retries === 0) throw error
    return perform(call, steps, plan, retries - 1)
  }
  const [effect, transaction] = committed
  for (const class_id of classIds) {
    if (users === undefined) cachedFacts.takeBack(school.db, transaction, class_id)
    await grantExtraTime(school, { class_id })
  }
  return effect
}
