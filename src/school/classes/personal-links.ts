import type { Cell } from '../../grading/csv.ts'
import { csvResponse } from '../http/csv-response.ts'
import { route } from '../http/route.ts'
import { invite } from './invitations.ts'
import { listFreeEntries } from './roster.ts'

/** [SC177] A table for a mail merge. The school keeps only the links' hashes, so each table has new ones. */
export const PERSONAL_LINKS_ROUTE = route({
  method: 'POST',
  path: '/api/classes/:class/invitations.csv',
  access: 'instructor',
  async handle({ school: { db: database, now }, origin, inClass }) {
    const table: Cell[][] = [['Name', 'Student number', 'Email', 'Link']]
    await database.transaction().execute(async (db) => {
      for (const { id, name, studentNumber, email } of await listFreeEntries(db, inClass.id))
        table.push([name, studentNumber, email, (await invite({ db, now }, origin, inClass.id, 'learner', id)).link])
    })
    return csvResponse(table)
  },
})
