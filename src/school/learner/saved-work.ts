import { sql } from 'kysely'
import {
  WORK_LIMITS,
  type KnownRevisions,
  type Save,
  type SaveResponse,
  type WorkChanges,
  type WorkKind,
} from '../../contract/school-learner.ts'
import type { Db } from '../database/tables.ts'
import { HttpError } from '../http/route.ts'
import type { School } from '../school.ts'

interface Place {
  user_id: string
  kind: WorkKind
  lesson: string
}

/** [SC11] Compares and swaps, in one statement. The browsers do the merging. */
export async function saveWork(
  { db, now }: School,
  place: Place,
  { follows, value }: Save<WorkKind>,
): Promise<SaveResponse> {
  const { user_id, kind, lesson } = place
  const json = JSON.stringify(value)
  const bytes = Buffer.byteLength(json)
  // A counter would repeat its numbers after a backup was restored, and a browser would take them for those it knows.
  const revision = Math.max(follows + 1, now())
  const fits = sql<boolean>`(
    select coalesce(sum(bytes), 0) from saved_work
    where user_id = ${user_id} and (kind <> ${kind} or lesson <> ${lesson})
  ) <= ${WORK_LIMITS.account - bytes}`
  const isHere = sql`user_id = ${user_id} and kind = ${kind} and lesson = ${lesson}`
  const swap =
    follows === 0
      ? sql`insert into saved_work (user_id, kind, lesson, revision, bytes, value)
          select ${user_id}::uuid, ${kind}, ${lesson}, ${revision}::float8, ${bytes}::integer, ${json}::text::json
          where ${fits} on conflict do nothing`
      : sql`update saved_work set revision = ${revision}, bytes = ${bytes}, value = ${json}::text::json
          where ${isHere} and revision = ${follows} and ${fits}`
  if ((await sql`${swap} returning revision`.execute(db)).rows.length > 0) return { revision }

  if ((await db.selectNoFrom(fits.as('fits')).executeTakeFirstOrThrow()).fits)
    throw new HttpError(409, 'Another device has saved a newer version of this lesson. Merge it first.')
  const limit = WORK_LIMITS.account / 2 ** 20
  throw new HttpError(413, `Your account is full: the limit is ${limit} MiB.`)
}

/** Returns the work whose revision is not the one that a browser knows. */
export async function changesSince(db: Db, user: string, known: KnownRevisions): Promise<WorkChanges> {
  const own = db.selectFrom('saved_work').select(['kind', 'lesson', 'revision']).where('user_id', '=', user)
  const stored = await own.execute()
  const changesOf = async (kind: WorkKind) => {
    const revisions = new Map(stored.filter((one) => one.kind === kind).map((one) => [one.lesson, one.revision]))
    const changed = [...revisions.keys()].filter((lesson) => known[kind][lesson] !== revisions.get(lesson))
    const withValues = own.select('value').where('kind', '=', kind).where('lesson', 'in', changed)
    const found = changed.length === 0 ? [] : await withValues.execute()
    const missing = Object.keys(known[kind]).filter((lesson) => !revisions.has(lesson))
    return [
      ...found.map(({ lesson, revision, value }) => ({ lesson, revision, value })),
      ...missing.map((lesson) => ({ lesson, revision: 0, value: null })),
    ]
  }
  return { drafts: await changesOf('drafts'), progress: await changesOf('progress') } as WorkChanges
}
