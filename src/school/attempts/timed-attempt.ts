import { howOften } from '../../lib/plural.ts'
import type { Db } from '../database/tables.ts'
import { notFound, requireUuid, type Call } from '../http/route.ts'
import type { School } from '../school.ts'
import { grantExtraTime, type Whose } from './extra-time.ts'

/** What the sittings of exams and of defences have in common. `ends_at` is set when they begin. */
export type TimedAttempt = { ends_at: Date | null; ended_at: Date | null; submission_id: string | null }
type AboutAttempt = Pick<Call<'member'>, 'school' | 'params' | 'inClass' | 'arrivedAt'>

/** What differs between them. */
export interface AttemptKind<T> {
  name: string
  table: 'sittings' | 'defence_sittings'
  /** For how long after `ends_at` a request still counts. */
  graceMs: number
  /** The moment at which a request counts as made. */
  timeOf(call: AboutAttempt): number
  lock(db: Db, sought: Whose & { id: string }): Promise<T | undefined>
  /** Ends a locked attempt unless it has ended, and submits it unless the queue is busy. */
  close(school: School, db: Db, attempt: T): Promise<T>
}

/** Locks the attempt that the path names, in the transaction `db`. With `user`, it must be theirs. */
export async function lockAttempt<T>(kind: AttemptKind<T>, call: AboutAttempt, db: Db, user?: string): Promise<T> {
  const id = requireUuid(call.params['sitting'], kind.name)
  const found = await kind.lock(db, { id, class_id: call.inClass.id, ...(user && { user_id: user }) })
  if (found === undefined) throw notFound(kind.name)
  return found
}

/** Locks it, ends it if its time is up, and acts on it. */
export const withAttempt = <T extends TimedAttempt, R>(
  kind: AttemptKind<T>,
  call: AboutAttempt,
  user: string | undefined,
  act: (db: Db, attempt: T) => Promise<R>,
): Promise<R> =>
  call.school.db.transaction().execute(async (db) => {
    const found = await lockAttempt(kind, call, db, user)
    return act(db, isDue(kind, found, kind.timeOf(call)) ? await kind.close(call.school, db, found) : found)
  })

const isDue = ({ graceMs }: { graceMs: number }, { ends_at, ended_at, submission_id }: TimedAttempt, at: number) =>
  submission_id === null && (ended_at !== null || at >= ends_at!.getTime() + graceMs)

/** [SC34, DF25] Ends the attempts whose time is up, and submits those that could not be submitted when they ended. */
export async function settleAttempts<T extends TimedAttempt>(kind: AttemptKind<T>, school: School, whose: Whose = {}) {
  // A crash may have come between a decision and its effect.
  await grantExtraTime(school, whose)
  const due = await school.db
    .selectFrom(kind.table)
    .select('id')
    .where((is) => is.and(whose))
    .where('submission_id', 'is', null)
    .where((is) => is('ends_at', '<=', new Date(school.now() - kind.graceMs)).or('ended_at', 'is not', null))
    .execute()
  for (const sought of due)
    await school.db.transaction().execute(async (db) => {
      const found = await kind.lock(db, sought)
      if (found && isDue(kind, found, school.now())) await kind.close(school, db, found)
    })
}

export const describeMoves = (moves: number): string | false =>
  moves > 0 && `The sitting moved to another device ${howOften(moves)}.`
