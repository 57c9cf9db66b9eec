import type { School } from '../school.ts'
import type { Db } from './tables.ts'

class Rollback extends Error {}

/** Runs `act` in a transaction that is never committed, so that a preview cannot differ from the action. */
export async function tryOut<T>(school: School, act: (db: Db) => Promise<T>): Promise<T> {
  let result: T
  await school.db
    .transaction()
    .execute(async (db) => {
      result = await act(db)
      throw new Rollback()
    })
    .catch((error: unknown) => {
      if (!(error instanceof Rollback)) throw error
    })
  return result!
}
