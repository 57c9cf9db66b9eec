import type { School } from '../school.ts'

/** The sittings of a class whose clocks are running. They have used an attempt, but have no submission yet. */
export const runningSittings = ({ db, now }: School, classId: string): Promise<{ user_id: string; lesson: string }[]> =>
  db
    .selectFrom('sittings')
    .select(['user_id', 'lesson'])
    .where('class_id', '=', classId)
    .where('ending', 'is', null)
    .where('ends_at', '>', new Date(now()))
    .execute()
