import * as z from 'zod/mini'
import { MAX_GROUP_SIZE, followsByDefault, type ClassGroups, type GroupLesson } from '../../contract/school-scheme.ts'
import { action } from '../actions/action.ts'
import { listClassLearners, type Learner } from '../classes/learners.ts'
import type { Db } from '../database/tables.ts'
import { factsOfSomeChanged } from '../grades/changes.ts'
import { recordEvents } from '../grades/events.ts'
import { nameField } from '../http/fields.ts'
import { HttpError, route, type Call } from '../http/route.ts'
import { LIMITS } from '../limits.ts'
import { queueScores } from '../lti/score-queue.ts'
import { listHeirs, withLeftWork } from './left-work.ts'
import { keepGroups, listGroupLessons, releaseGroups } from './lessons.ts'

type Groups = Record<string, string | null>

/** Names that differ only in case or spacing are one group, under the spelling that came first, or that is `known`. */
function resolveGroups(
  learners: readonly Learner[],
  given: Groups,
  known: readonly string[],
): Map<Learner, string | null> {
  if (Object.keys(given).some((id) => !learners.some((one) => one.id === id)))
    throw new HttpError(409, 'Somebody has left the class. Nothing was saved: reload the page.')
  const spellings = new Map<string, string>()
  const spell = (name: string): string => {
    const key = name.normalize('NFKC').toLowerCase().replaceAll(/\s/g, '')
    return spellings.get(key) ?? spellings.set(key, name).get(key)!
  }
  for (const { id, group } of learners) if (group !== null && !(id in given)) spell(group)
  known.forEach(spell)
  const groupOf = ({ id, group }: Learner): string | null =>
    id in given ? (given[id] ? spell(given[id]) : null) : group
  const groups = new Map(learners.map((one) => [one, groupOf(one)]))
  for (const [name, { length }] of Map.groupBy(groups.values(), (group) => group))
    if (name !== null && length > MAX_GROUP_SIZE)
      throw new HttpError(422, `“${name}” would have ${length} members, and a group can have up to ${MAX_GROUP_SIZE}.`)
  return groups
}

const schema = z.object({
  groups: z.record(z.string(), z.nullable(nameField)),
  lessons: z.optional(z.array(z.string())),
})

type Regrouping = Call<'instructor', z.infer<typeof schema>>

/** [SC153] Sorts the lessons in which work could move into those that get the new groups, and those that keep theirs. */
async function sortLessons({ school, inClass, body: { lessons } }: Regrouping, db: Db) {
  if (lessons?.some((id) => !school.syllabus.has(id)))
    throw new HttpError(422, 'The course has no such lesson. Reload the page.')
  const applies = (one: GroupLesson): boolean => lessons?.includes(one.lesson) ?? followsByDefault(one)
  const all = await listGroupLessons(school, db, inClass.id)
  return { following: all.filter(applies), staying: all.filter((one) => !applies(one)) }
}

/** `db` is a transaction. */
async function recordGroups(call: Regrouping, db: Db): Promise<void> {
  const [{ school, caller }, class_id] = [call, call.inClass.id]
  const learners = (await listClassLearners(db, class_id)).filter(({ deleted }) => deleted === null)
  const known = (await listHeirs(db, class_id)).map(({ left_to }) => left_to)
  const moved = [...resolveGroups(learners, call.body.groups, known)].filter(([one, group]) => one.group !== group)
  const { following, staying } = await sortLessons(call, db)
  const released = following.filter(({ isKept }) => isKept)
  const kept = moved.length === 0 ? [] : staying.filter(({ isKept }) => !isKept)
  await withLeftWork(db, class_id, async () => {
    for (const { lesson } of kept) await keepGroups(db, class_id, lesson)
    for (const { lesson } of released) await releaseGroups(db, class_id, lesson)
    for (const [{ id: user_id }, group_name] of moved)
      await db
        .updateTable('members')
        .set({ group_name })
        .where((is) => is.and({ class_id, user_id }))
        .execute()
  })

  const event = { class_id, kind: 'member', author_id: caller.id } as const
  await recordEvents(db, school.now(), [
    ...moved.map(([{ id }, group]) => ({
      ...event,
      user_id: id,
      text: group === null ? 'No longer in a group.' : `Joined the group “${group}”.`,
    })),
    ...kept.map(({ lesson }) => ({ ...event, lesson, text: 'The lesson keeps its earlier groups.' })),
    ...released.map(({ lesson }) => ({ ...event, lesson, text: 'The lesson uses the class’s current groups.' })),
  ])
  const names = new Set(moved.flatMap(([{ group }, next]) => [group, next]).filter((name) => name !== null))
  const isAffected = (one: Learner): boolean =>
    released.length > 0 || (one.group !== null && names.has(one.group)) || moved.some(([other]) => other === one)
  await factsOfSomeChanged(
    db,
    class_id,
    learners.filter(isAffected).map(({ id }) => id),
  )
  for (const { lesson } of following) await queueScores(school, db, { classId: class_id, lesson })
}

const PATH = '/api/classes/:class/groups'

export const GROUP_ROUTES = [
  route({
    method: 'GET',
    path: PATH,
    access: 'staff',
    handle: async ({ school, inClass }): Promise<ClassGroups> => ({
      lessons: await listGroupLessons(school, school.db, inClass.id),
    }),
  }),
  // [SC120] Puts learners into groups. Those who are left out stay where they are.
  action({
    method: 'PUT',
    path: PATH,
    access: 'instructor',
    limit: LIMITS.submission,
    body: schema,
    what: 'change of groups',
    act: recordGroups,
  }),
]
