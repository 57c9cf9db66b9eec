import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import type { Lesson } from '../../src/contract/lesson.ts'
import { getEmbeddedDatabasePath } from '../../src/school/ops/data-folder.ts'
import { addClass, type MadeUpClass } from '../../tools/school/learners.ts'
import { temporaryPostgres, whyNoPostgres } from '../../tools/school/postgres.ts'
import { rounded } from '../kit/line.ts'
import { MissingPeer } from '../peers/missing.ts'
import { builtInEditions } from '../../src/course/lesson/edition-folders.ts'

/** The lesson that the class is working on. */
export const LESSON = '04-resilience/01-timeouts'

export type DatabaseKind = 'embedded' | 'postgres'

export const p95 = (times: number[]): number =>
  rounded(times.toSorted((a, b) => a - b)[Math.floor(times.length * 0.95)]!)

/** `measure` gets an empty folder, and the address of an empty PostgreSQL or ''. */
export async function inNewSchool<T>(
  database: DatabaseKind,
  measure: (folder: string, url: string) => Promise<T>,
): Promise<T> {
  const missing = database === 'postgres' && whyNoPostgres()
  if (missing) throw new MissingPeer(missing)
  await using made = new AsyncDisposableStack()
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-bench-'))
  made.defer(() => fs.rmSync(folder, { recursive: true }))
  const postgres = database === 'postgres' ? made.adopt(await temporaryPostgres(), (one) => one.end()) : undefined
  return await measure(folder, postgres?.url ?? '')
}

/** Writes a course, and a class that has finished the lessons of `term`. */
export function classIn(folder: string, url: string, size: number, term: readonly Lesson[] = []): Promise<MadeUpClass> {
  const lessons = [...term.map(({ id }) => id), LESSON].map((id) => `faultline/${id}`)
  fs.mkdirSync(path.join(folder, 'lessons'))
  fs.writeFileSync(
    path.join(folder, 'lessons/course.yaml'),
    JSON.stringify({ title: 'A course', edition: builtInEditions().latest, parts: [{ title: 'First', lessons }] }),
  )
  return addClass(url === '' ? { folder: getEmbeddedDatabasePath(path.join(folder, 'data')) } : { url }, size, term)
}
