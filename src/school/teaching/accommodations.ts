import { isDeepStrictEqual } from 'node:util'
import * as z from 'zod/mini'
import { NO_ACCOMMODATION, type Accommodation } from '../../contract/school-teach.ts'
import { plural } from '../../lib/plural.ts'
import { action } from '../actions/action.ts'
import { listMovedDeadlines } from '../actions/conclusions.ts'
import { factsChanged } from '../grades/changes.ts'
import { recordEvents } from '../grades/events.ts'
import { extraMinutesField, reasonField, timeField } from '../http/fields.ts'
import { queueScores } from '../lti/score-queue.ts'
import { requireLearnerParam } from './path-params.ts'

const DAYS = 'Enter from 0 to 365 extra days.'

function describe({ extraDays, extraMinutes, excusedUntil }: Accommodation): string {
  const sentences = [
    extraDays > 0 && `Every deadline is ${plural(extraDays, 'day')} later.`,
    extraMinutes > 0 && `Every exam has ${plural(extraMinutes, 'extra minute')}.`,
    excusedUntil !== null &&
      `Excused from what was due by ${new Date(excusedUntil).toISOString().slice(0, 16).replace('T', ' ')} UTC.`,
  ]
  return sentences.filter(Boolean).join(' ') || 'The standing extension has ended.'
}

/** [SC113] An exception that covers all of a learner's lessons, including those that are added later. */
export const ACCOMMODATION_ROUTE = action({
  method: 'PUT',
  path: '/api/classes/:class/members/:user/accommodation',
  access: 'instructor',
  what: 'change of a standing extension',
  body: z.object({
    extraDays: z.int(DAYS).check(z.minimum(0, DAYS), z.maximum(365, DAYS)),
    extraMinutes: extraMinutesField,
    excusedUntil: timeField,
    reason: reasonField,
  }),
  async act(call, db) {
    const { school, inClass, caller } = call
    const { reason, ...next } = call.body
    const member = { class_id: inClass.id, user_id: (await requireLearnerParam(call)).id }
    const accommodation = isDeepStrictEqual(next, NO_ACCOMMODATION) ? null : JSON.stringify(next)
    await db
      .updateTable('members')
      .set({ accommodation })
      .where((is) => is.and(member))
      .execute()
    await recordEvents(db, school.now(), [
      { ...member, kind: 'member', text: describe(next), reason, author_id: caller.id },
    ])
    const whose = { classId: inClass.id, user: member.user_id }
    await factsChanged(db, whose)
    await queueScores(school, db, whose)
  },
  conclude: listMovedDeadlines,
})
