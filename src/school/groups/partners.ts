import { sql, type RawBuilder } from 'kysely'

/** The groups of a class's learners: the present ones, and those that lessons have kept. */
const membershipsIn = (classId: string) => sql`(
  select user_id, group_name from members where class_id = ${classId} and group_name is not null
  union all select user_id, group_name from lesson_groups where class_id = ${classId})`

/** Selects at least everybody who shares a group with one of `users`, in any lesson. */
export const selectPartners = (classId: string, users: RawBuilder<unknown>) =>
  sql<{ user_id: string }>`select user_id from ${membershipsIn(classId)} other
    where group_name in (select group_name from ${membershipsIn(classId)} own where user_id in (${users}))`

/** [SC150] Selects at least the present members of every group whose work an action has changed, or marked. */
export function selectGroupsReachedBy(classId: string, action: string) {
  const states = sql`(select table_name, state from action_rows, unnest(array[before, after]) state where action_id = ${action})`
  return sql`select user_id from ${membershipsIn(classId)} membership
    where group_name in (
        select state ->> 'group_name' from ${states} one
        union all select left_to from ${states} one join submissions on submissions.id = (state ->> 'submission_id')::uuid
      ) or exists (
        select from ${states} one where table_name = 'kept_lessons' or state ->> 'scheme' like '%isGroupWork%'
      )`
}
