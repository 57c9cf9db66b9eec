import { route } from '../http/route.ts'
import { CHOICE_ROUTE } from './deep-linking.ts'
import { publicKeys } from './key.ts'
import { LAUNCH_ROUTES } from './launch.ts'
import { linkedClass } from './linked-class.ts'
import { PLATFORM_ROUTES } from './platforms.ts'
import { syncRoster } from './roster.ts'
import { queueScores } from './score-queue.ts'
import { PENDING, UNKNOWN } from './tables.ts'

/** The school as an LTI 1.3 tool. */
export const LTI_ROUTES = [
  ...PLATFORM_ROUTES,
  ...LAUNCH_ROUTES,
  CHOICE_ROUTE,
  route({ method: 'GET', path: '/lti/keys', access: 'anyone', handle: ({ school }) => publicKeys(school) }),
  route({
    method: 'GET',
    path: '/api/classes/:class/lti',
    access: 'staff',
    handle: ({ school, inClass }) => linkedClass(school, inClass.id),
  }),
  route({
    method: 'POST',
    path: '/api/classes/:class/lti/roster',
    access: 'instructor',
    handle: ({ school, inClass, caller }) => syncRoster(school, inClass.id, caller.id),
  }),
  route({
    method: 'POST',
    path: '/api/classes/:class/lti/scores',
    access: 'instructor',
    handle: ({ school, inClass: { id } }) =>
      school.db.transaction().execute(async (db) => {
        // Somebody may have changed a grade in the platform.
        const columns = db.selectFrom('lti_columns').select('id').where('class_id', '=', id)
        await db
          .updateTable('lti_scores')
          .set({ sent: UNKNOWN })
          .where('column_id', 'in', columns)
          .where((is) => is('sent', '!=', PENDING).or('mismatch', 'is not', null))
          .execute()
        await queueScores(school, db, { classId: id })
      }),
  }),
]
