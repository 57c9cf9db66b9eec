import { lessonProgressSchema } from '../../contract/lesson-progress.ts'
import type { Db } from '../database/tables.ts'

const selectProgress = (db: Db, lesson: string) =>
  db.selectFrom('saved_work').where('kind', '=', 'progress').where('lesson', '=', lesson)

/** The challenges that somebody has practised in a lesson, according to the progress that their page has saved. */
export async function loadPractice(db: Db, user: string, lesson: string): Promise<{ revision: number; ids: string[] }> {
  const own = selectProgress(db, lesson).where('user_id', '=', user)
  const saved = await own.select(['revision', 'value']).executeTakeFirst()
  return { revision: saved?.revision ?? 0, ids: lessonProgressSchema.safeParse(saved?.value).data?.practised ?? [] }
}

/** The revisions of that progress, by user. */
export async function loadPracticeRevisions(db: Db, users: string[], lesson: string): Promise<Map<string, number>> {
  if (users.length === 0) return new Map()
  const saved = await selectProgress(db, lesson).select(['user_id', 'revision']).where('user_id', 'in', users).execute()
  return new Map(saved.map(({ user_id, revision }) => [user_id, revision]))
}

export const countRepeats = (drawn: readonly string[], practised: readonly string[]): number =>
  drawn.filter((id) => practised.includes(id)).length
