import * as z from 'zod/mini'
import type { Db } from '../database/tables.ts'
import { recordEvents } from '../grades/events.ts'
import { textField } from '../http/fields.ts'
import type { Call } from '../http/route.ts'
import type { School } from '../school.ts'
import { lockAttempt, withAttempt, type AttemptKind, type TimedAttempt } from './timed-attempt.ts'

const MINUTES = 'Enter a whole number of minutes, from 1 to 600.'
const reopeningSchema = z.object({
  minutes: z.int(MINUTES).check(z.minimum(1, MINUTES), z.maximum(600, MINUTES)),
  reason: textField('reason', 500).check(z.regex(/\S/, 'Give a reason for reopening the sitting.')),
})
type Reopening = Call<'instructor', z.infer<typeof reopeningSchema>>

/** [SC39, DF25] `reopen` gives a locked attempt so many more minutes, and returns the sentence for the class's history. */
export const reopeningSteps = <T extends TimedAttempt & { class_id: string; user_id: string; lesson: string }>(
  kind: AttemptKind<T>,
  reopen: (school: School, db: Db, attempt: T, minutes: number) => Promise<string>,
) => ({
  access: 'instructor' as const,
  body: reopeningSchema,
  what: `reopening of a ${kind.name}`,
  // The end of a sitting whose time is up is no part of the action, and so is never undone.
  prepare: (call: Reopening) => withAttempt(kind, call, undefined, async () => {}),
  async act(call: Reopening, db: Db) {
    const [{ school, caller, body }, attempt] = [call, await lockAttempt(kind, call, db)]
    const { class_id, user_id, lesson } = attempt
    const event = { text: await reopen(school, db, attempt, body.minutes), author_id: caller.id, reason: body.reason }
    await recordEvents(db, school.now(), [{ class_id, user_id, lesson, kind: 'exam', ...event }])
  },
})
