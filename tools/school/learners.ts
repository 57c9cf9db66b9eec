import { pino } from 'pino'
import { signIn } from '../../src/school/accounts/sessions.ts'
import { enrol } from '../../src/school/classes/invitations.ts'
import { migrate } from '../../src/school/database/migrate.ts'
import { openDatabase, type DatabaseLocation } from '../../src/school/database/open.ts'

export interface MadeUpClass {
  id: string
  /** The session of each learner. */
  tokens: string[]
}

/** Writes a class of learners who are signed in straight into a database, because they have no passkeys. */
export async function addClass(place: DatabaseLocation, size: number): Promise<MadeUpClass> {
  const database = await openDatabase(place, pino({ level: 'error' }))
  try {
    await migrate(database.db)
    return await database.db.transaction().execute(async (db) => {
      const created_at = new Date()
      const added = db.insertInto('classes').values({ name: 'A class', created_at })
      const { id } = await added.returning('id').executeTakeFirstOrThrow()
      const tokens: string[] = []
      for (let i = 0; i < size; i++) {
        const learner = db.insertInto('users').values({ name: `Learner ${i}`, created_at })
        const user = await learner.returning('id').executeTakeFirstOrThrow()
        await enrol(db, id, user.id, 'learner', +created_at)
        tokens.push((await signIn(db, user.id, +created_at)).token)
      }
      return { id, tokens }
    })
  } finally {
    await database.close()
  }
}
