import fs from 'node:fs'
import path from 'node:path'
import * as z from 'zod'
import { readJson } from '../../grading/certify/json-file.ts'
import { writeAtomic } from '../../node/system/files.ts'
import type { Db } from '../database/tables.ts'
import { repeatDeletion } from '../learner/deletion.ts'
import type { Jobs, Queue } from '../pg-boss.ts'
import type { School } from '../school.ts'

/** [SC139] A backup has accounts that were deleted later, so a list of all deletions is kept beside the backups. */

const DELETIONS_FILE = 'deleted-accounts.json'

const listSchema = z.array(z.object({ id: z.uuid(), account: z.uuid(), isErasure: z.boolean() }))

const readList = (folder: string): Promise<Jobs['deletion'][] | null> =>
  readJson(path.join(folder, DELETIONS_FILE), listSchema, 'Replace it with another copy, or delete it.')

/** Adds the school's deletions to the list in the folder. It names accounts only by their random ids. */
export async function saveDeletions({ db }: Pick<School, 'db'>, folder: string): Promise<void> {
  const known = (await readList(folder)) ?? []
  const all = await db
    .selectFrom('deletions')
    .select(['id', 'account', 'is_erasure as isErasure'])
    .orderBy('at')
    .execute()
  const saved = new Set(known.map(({ id }) => id))
  const added = all.filter(({ id }) => !saved.has(id))
  if (added.length === 0) return
  fs.mkdirSync(folder, { recursive: true })
  writeAtomic(path.join(folder, DELETIONS_FILE), JSON.stringify([...known, ...added]))
}

/** A restored database may still need an upgrade, so the deletions wait in the queue. `db` is the restore's transaction. */
export async function queueDeletions(db: Db, queue: Queue, backup: string): Promise<void> {
  const all = (await readList(path.dirname(backup))) ?? []
  await queue.sendAll(
    db,
    'deletion',
    all.map((data) => ({ data })),
  )
}

/** Carries out those that the restored school does not know of, before it serves anybody. Returns how many. */
export async function repeatDeletions(school: School): Promise<number> {
  const { boss } = school.queue
  const fetchSome = () => boss.fetch<Jobs['deletion']>('deletion', { batchSize: 100 })
  const jobs = []
  for (let some = await fetchSome(); some.length > 0; some = await fetchSome()) jobs.push(...some)
  let repeated = 0
  // Jobs of one transaction come in any order, and an account is erased only after it was deleted.
  for (const { id, data } of jobs.sort((a, b) => Number(a.data.isErasure) - Number(b.data.isErasure))) {
    repeated += Number(await repeatDeletion(school, data))
    await boss.complete('deletion', id)
  }
  return repeated
}
