import { isDeepStrictEqual } from 'node:util'
import type { Db } from '../database/tables.ts'

/** The groups to which somebody has left work, in each lesson. */
export const listHeirs = (db: Db, classId: string) =>
  db
    .selectFrom('submissions')
    .select(['lesson', 'left_to'])
    .distinct()
    .where('class_id', '=', classId)
    .where('left_to', 'is not', null)
    .$narrowType<{ left_to: string }>()
    .execute()

/** The members of each group in a lesson, by its name. */
async function loadGroups(db: Db, class_id: string, lesson: string): Promise<Map<string, string[]>> {
  const memberships = await db
    .selectFrom('group_members')
    .select(['group_name', 'user_id'])
    .where((is) => is.and({ class_id, lesson }))
    .orderBy('user_id')
    .execute()
  const groups = Map.groupBy(memberships, ({ group_name }) => group_name)
  return new Map([...groups].map(([name, members]) => [name, members.map(({ user_id }) => user_id)]))
}

/** [SC154] Runs `regroup`. A group that only gets a new name keeps the work of its former members. `db` is a transaction. */
export async function withLeftWork(db: Db, class_id: string, regroup: () => Promise<void>): Promise<void> {
  const heirs = Map.groupBy(await listHeirs(db, class_id), ({ lesson }) => lesson)
  const earlier = new Map<string, Map<string, string[]>>()
  for (const lesson of heirs.keys()) earlier.set(lesson, await loadGroups(db, class_id, lesson))
  await regroup()
  for (const [lesson, before] of earlier) {
    const after = await loadGroups(db, class_id, lesson)
    for (const { left_to } of heirs.get(lesson)!) {
      const [renamed] = [...after].find(([, members]) => isDeepStrictEqual(members, before.get(left_to))) ?? []
      if (renamed === undefined || before.has(renamed) || after.has(left_to)) continue
      await db
        .updateTable('submissions')
        .set({ left_to: renamed })
        .where((is) => is.and({ class_id, lesson, left_to }))
        .execute()
    }
  }
}
