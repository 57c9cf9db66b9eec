import * as z from 'zod/mini'
import { MAX_GROUP_SIZE, type GroupChange } from '../../contract/school-scheme.ts'
import { listClassLearners, toNumberedPerson, type Learner } from '../classes/learners.ts'
import { lockClass } from '../classes/roster.ts'
import type { Db } from '../database/tables.ts'
import { loadClassRules } from '../grades/class-policies.ts'
import { tryOut } from '../grades/effects.ts'
import { recordEvents } from '../grades/events.ts'
import { loadExplainedStanding } from '../grades/standings.ts'
import { nameField } from '../http/fields.ts'
import { HttpError, route, type Call } from '../http/route.ts'
import { LIMITS } from '../limits.ts'
import { copyHandIn, copyMark } from './hand-in.ts'

type Groups = Record<string, string | null>

/** Names that differ only in case or spacing are one group, under the spelling that came first. */
function resolveGroups(learners: readonly Learner[], given: Groups): Map<Learner, string | null> {
  if (Object.keys(given).some((id) => !learners.some((one) => one.id === id)))
    throw new HttpError(409, 'Somebody has left the class. Nothing was saved: reload the page.')
  const spellings = new Map<string, string>()
  const spell = (name: string): string => {
    const key = name.normalize('NFKC').toLowerCase().replaceAll(/\s/g, '')
    return spellings.get(key) ?? spellings.set(key, name).get(key)!
  }
  for (const { id, group } of learners) if (group !== null && !(id in given)) spell(group)
  const groupOf = ({ id, group }: Learner): string | null =>
    id in given ? (given[id] ? spell(given[id]) : null) : group
  const groups = new Map(learners.map((one) => [one, groupOf(one)]))
  for (const [name, { length }] of Map.groupBy(groups.values(), (group) => group))
    if (name !== null && length > MAX_GROUP_SIZE)
      throw new HttpError(422, `“${name}” would have ${length} members, and a group can have up to ${MAX_GROUP_SIZE}.`)
  return groups
}

/** Whoever has handed in nothing for a piece of group work gets their new group's work and mark. `db` is a transaction. */
async function catchUp(
  { school, inClass }: Call<'instructor'>,
  db: Db,
  learner: Learner,
  partners: string[],
  lesson: string,
): Promise<GroupChange['gains']> {
  const all = await db
    .selectFrom('submissions')
    .select(['id', 'user_id', 'group_hand_in'])
    .where((is) => is.and({ class_id: inClass.id, lesson }))
    .where('user_id', 'in', [learner.id, ...partners])
    .orderBy('at')
    .execute()
  if (all.some(({ user_id }) => user_id === learner.id)) return []
  // A partner may hold copies from a group that they have left, which are not for their new one to see.
  const originals = new Set(all.map(({ id }) => id))
  const own = all.filter(({ id, group_hand_in }) => originals.has(group_hand_in ?? id))
  if (own.length === 0) return []
  // One partner's hand-ins are the group's. Those of several could exceed the limit on attempts.
  for (const { id, user_id } of own) if (user_id === own[0]!.user_id) await copyHandIn(school, db, id, learner.id)
  await copyMark(school, db, { class_id: inClass.id, lesson }, own[0]!.user_id, learner.id)
  const { standing } = await loadExplainedStanding({ ...school, db }, inClass.id, learner.id, lesson)
  const { title, points, pointsMax } = standing
  return [{ learner: toNumberedPerson(learner), title, points, pointsMax }]
}

/** `db` is a transaction. */
async function recordGroups(call: Call<'instructor'>, db: Db, given: Groups): Promise<GroupChange> {
  const [{ school, caller }, class_id] = [call, call.inClass.id]
  await lockClass(db, class_id)
  const groups = resolveGroups(await listClassLearners(db, class_id), given)
  const rulesFor = await loadClassRules(db, class_id)
  const lessons = [...school.syllabus.values()].filter(
    (entry) => !entry.isRetired && rulesFor(entry).scheme.isGroupWork,
  )
  const moved = [...groups].filter(([learner, group]) => learner.group !== group)
  for (const [learner, group] of moved) {
    const member = { class_id, user_id: learner.id }
    await db
      .updateTable('members')
      .set({ group_name: group })
      .where((is) => is.and(member))
      .execute()
    const text = group === null ? 'No longer in a group.' : `Joined the group “${group}”.`
    await recordEvents(db, school.now(), [{ ...member, kind: 'member', text, author_id: caller.id }])
  }
  const gains: GroupChange['gains'] = []
  for (const [learner, group] of moved) {
    const partners = [...groups].filter(([one, name]) => one !== learner && name === group).map(([one]) => one.id)
    for (const { id } of group === null ? [] : lessons) gains.push(...(await catchUp(call, db, learner, partners, id)))
  }
  return { moved: moved.length, gains }
}

/** [SC120] Puts learners into groups. Those who are left out stay where they are, and nobody loses a grade. */
export const GROUP_ROUTE = route({
  method: 'PUT',
  path: '/api/classes/:class/groups',
  access: 'instructor',
  limit: LIMITS.submission,
  body: z.object({ groups: z.record(z.string(), z.nullable(nameField)), isPreview: z._default(z.boolean(), false) }),
  handle(call): Promise<GroupChange> {
    const record = (db: Db) => recordGroups(call, db, call.body.groups)
    return call.body.isPreview ? tryOut(call.school, record) : call.school.db.transaction().execute(record)
  },
})
