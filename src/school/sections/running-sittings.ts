import type { Db } from '../database/tables.ts'
import { selectRunningDefences } from '../defences/sittings.ts'
import { HttpError } from '../http/route.ts'

/** [SC121] Nobody changes class in the middle of an exam or a defence. */
export async function refuseWhileSitting(db: Db, user: string, classIds: readonly string[]): Promise<void> {
  const running = db
    .selectFrom('sittings')
    .select('id')
    .where('user_id', '=', user)
    .where('class_id', 'in', classIds)
    .where((is) => is('ending', 'is', null).or('submission_id', 'is', null))
  if (await running.executeTakeFirst())
    throw new HttpError(409, 'This learner is sitting an exam. Move them once the sitting has ended.')
  const defending = selectRunningDefences(db).where('user_id', '=', user).where('class_id', 'in', classIds)
  if (await defending.executeTakeFirst())
    throw new HttpError(409, 'This learner is sitting a defence. Move them once it has ended.')
}
