import fs from 'node:fs'
import path from 'node:path'
import { pino } from 'pino'
import { hashFolder, sha256, sha256File } from '../../src/node/system/files.ts'
import { CACHE, ROOT } from '../../src/node/system/paths.ts'
import { migrate } from '../../src/school/database/migrate.ts'
import { openDatabase } from '../../src/school/database/open.ts'
import { openQueue } from '../../src/school/pg-boss.ts'
import { exclusively } from '../../tools/mutex.ts'

/**
 * Copies a template of the embedded database into a new folder, which spares `initdb`. `migrated` has the school's tables
 * and its queue; `empty` has no tables, for restoring a backup. Tests of a first start use neither.
 */
export async function cloneDatabase(
  folder: string,
  template: 'migrated' | 'empty' = 'migrated',
): Promise<{ folder: string }> {
  const templates = path.join(CACHE, 'school-templates', keyOfSources())
  if (!fs.existsSync(templates)) await exclusively('school-template', () => makeTemplates(templates))
  fs.cpSync(path.join(templates, template), folder, { recursive: true, errorOnExist: true, force: false })
  return { folder }
}

/** Covers the migrations, the triggers, the queues, and the versions of PGlite and pg-boss. */
function keyOfSources(): string {
  const files = [
    'src/school/actions/catalogue.ts',
    'src/school/actions/triggers.ts',
    'src/school/pg-boss.ts',
    'tests/school/template.ts',
    'package-lock.json',
  ]
  const hashes = files.map((name) => sha256File(path.join(ROOT, name)))
  return sha256([hashFolder(path.join(ROOT, 'src/school/database')), ...hashes].join()).slice(0, 16)
}

/** The folder gets its name only when it is complete. It replaces the templates of other sources. */
async function makeTemplates(folder: string): Promise<void> {
  // Another process may have made them while this one waited.
  if (fs.existsSync(folder)) return
  fs.rmSync(path.dirname(folder), { recursive: true, force: true })
  const next = `${folder}.next`
  const [empty, migrated] = [path.join(next, 'empty'), path.join(next, 'migrated')]
  const log = pino({ level: 'error' })
  await (await openDatabase({ folder: empty }, log)).close()
  fs.cpSync(empty, migrated, { recursive: true })
  const database = await openDatabase({ folder: migrated }, log)
  try {
    await migrate(database.db)
    await (await openQueue(database, log)).boss.stop({ graceful: false })
  } finally {
    await database.close()
  }
  fs.renameSync(next, folder)
}
