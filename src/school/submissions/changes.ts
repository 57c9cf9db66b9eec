import type { Db } from '../database/tables.ts'
import { queueScores } from '../lti/score-queue.ts'
import type { School } from '../school.ts'

/** Whose grades in a lesson may have changed. Without `user`, those of the whole class. */
export interface Change {
  classId: string
  lesson: string
  user?: string
}

/** Call this in the transaction `db` that changes a grade, a deadline or an override. */
export const standingsChanged = (school: School, db: Db, change: Change): Promise<void> =>
  queueScores(school, db, change)
