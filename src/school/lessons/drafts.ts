import * as z from 'zod/mini'
import { filesSchema } from '../../contract/files.ts'
import type { SaveResponse } from '../../contract/school-learner.ts'
import {
  LESSON_DRAFT_LIMITS as LIMITS,
  type LessonDraft,
  type ListedDraft,
  type StoredDraft,
} from '../../contract/school-lesson-drafts.ts'
import { lockAccount } from '../database/lock.ts'
import type { Db } from '../database/tables.ts'
import { HttpError, notFound, route, type Call, type Caller } from '../http/route.ts'

/** Beyond so many, the oldest deletions are forgotten. A browser that still has such a draft saves it again. */
const MAX_DELETIONS = 1000

function idIn({ params: { draft = '' } }: Call<'signed-in'>): string {
  if (!/^[\w-]{1,80}$/.test(draft)) throw notFound('draft')
  return draft
}

const draftsOf = (db: Db, { id }: Caller) => db.selectFrom('lesson_drafts').where('user_id', '=', id)

async function refuseUnlessStaff(db: Db, { id, isOwner }: Caller): Promise<void> {
  const roles = db.selectFrom('members').select('role').where('user_id', '=', id)
  if (!isOwner && !(await roles.where('role', '!=', 'learner').executeTakeFirst()))
    throw new HttpError(422, 'Only instructors and assistants can save lesson drafts at the school.')
}

/** Compares and swaps. The browsers settle conflicts. */
async function save(call: Call<'signed-in', { follows: number; draft: LessonDraft | null }>): Promise<SaveResponse> {
  const [{ school, caller, body }, id] = [call, idIn(call)]
  const draft = body.draft && JSON.stringify(body.draft)
  // As for learners' work, a counter would repeat its numbers after a backup was restored.
  const row = { draft, bytes: Buffer.byteLength(draft ?? ''), revision: Math.max(body.follows + 1, school.now()) }
  return school.db.transaction().execute(async (db) => {
    await lockAccount(db, caller.id)
    const all = await draftsOf(db, caller).select(['id', 'revision', 'bytes']).orderBy('revision', 'desc').execute()
    const present = all.find((one) => one.id === id)
    if ((present?.revision ?? 0) !== body.follows)
      throw new HttpError(409, 'Another browser has saved a newer version of this draft.')
    if (draft !== null || present === undefined) await refuseUnlessStaff(db, caller)
    const others = all.filter((one) => one !== present && one.bytes > 0)
    const total = others.reduce((sum, { bytes }) => sum + bytes, row.bytes)
    if (draft !== null && (others.length >= LIMITS.drafts || total > LIMITS.account))
      throw new HttpError(
        413,
        `An account can store up to ${LIMITS.drafts} drafts, with ${LIMITS.account / 2 ** 20} MiB in all. Delete some.`,
      )
    const forgotten = all.filter((one) => one !== present && one.bytes === 0).slice(MAX_DELETIONS)
    for (const one of forgotten)
      await db.deleteFrom('lesson_drafts').where('user_id', '=', caller.id).where('id', '=', one.id).execute()
    await db
      .insertInto('lesson_drafts')
      .values({ user_id: caller.id, id, ...row })
      .onConflict((known) => known.columns(['user_id', 'id']).doUpdateSet(row))
      .execute()
    return { revision: row.revision }
  })
}

/** [SC132] An author's own drafts of lessons. Nobody else can read them. */
export const DRAFT_ROUTES = [
  route({
    method: 'GET',
    path: '/api/account/lesson-drafts',
    access: 'signed-in',
    async handle({ school, caller }): Promise<ListedDraft[]> {
      const rows = await draftsOf(school.db, caller).select(['id', 'revision', 'bytes']).orderBy('revision').execute()
      return rows.map(({ id, revision, bytes }) => ({ id, revision, isDeleted: bytes === 0 }))
    },
  }),
  route({
    method: 'GET',
    path: '/api/account/lesson-drafts/:draft',
    access: 'signed-in',
    async handle(call): Promise<StoredDraft> {
      const own = draftsOf(call.school.db, call.caller).select(['revision', 'draft'])
      const found = await own.where('id', '=', idIn(call)).executeTakeFirst()
      if (found === undefined) throw notFound('draft')
      return found
    },
  }),
  route({
    method: 'PUT',
    path: '/api/account/lesson-drafts/:draft',
    access: 'signed-in',
    limit: LIMITS.draft,
    body: z.object({
      follows: z.int().check(z.minimum(0)),
      draft: z.nullable(z.object({ name: z.string(), files: filesSchema })),
    }),
    handle: save,
  }),
]
