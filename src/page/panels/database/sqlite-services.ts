import { copiesFile, mountsFile } from '../../../contract/container.ts'
import type { FileContent, Files } from '../../../contract/files.ts'
import { getServerSystem, type LabService } from '../../../contract/lab.ts'

/** An import of sqlite3 or aiosqlite, a URL, Django's backend or peewee's class, but not the word in a comment. */
const USE = /^[^#\n]*?(\bsqlite3\b|\baiosqlite\b|\bsqlite(\+\w+)?:\/\/|\bSqlite\w*Database\b)/m
const CODE_OR_SETTINGS = /\.(py|ini)$|(^|\/)\.env$/
const MANIFEST = /\.ya?ml$/
/** Tests often have a database of their own, which the service never opens. */
const TEST = /(^|\/)(tests?\/|test_[^/]*$|conftest\.py$)/
/** "SQLite format 3" */
const HEADER_IN_BASE64 = 'U1FMaXRlIGZvcm1hdCAz'

/**
 * [J45] The services whose code, settings or files show that they use SQLite. The log says nothing about that, and the
 * tab has to be there before the first run. `witness`: a sitting's hidden service, which is left out.
 */
export function findSqliteServices(services: readonly LabService[], files: Files, witness?: string): LabService[] {
  const telling = listTellingFiles(files)
  const usesSqlite = (service: LabService): boolean =>
    [...Object.values(service.environment), ...service.command].some((text) => USE.test(text)) ||
    // In a cluster, a variable may come from any manifest.
    telling.some((path) =>
      MANIFEST.test(path) ? service.workload !== undefined : copiesFile(service, path) || mountsFile(service, path),
    )
  return services.filter((one) => one.name !== witness && getServerSystem(one) === undefined && usesSqlite(one))
}

const known = new WeakMap<Files, string[]>()

function listTellingFiles(files: Files): string[] {
  if (!known.has(files))
    known.set(
      files,
      Object.keys(files).filter((path) => !TEST.test(path) && tellsOfSqlite(path, files[path]!)),
    )
  return known.get(files)!
}

function tellsOfSqlite(path: string, file: FileContent): boolean {
  if (typeof file !== 'string') return file.base64.startsWith(HEADER_IN_BASE64)
  return (CODE_OR_SETTINGS.test(path) || MANIFEST.test(path)) && /sqlite/i.test(file) && USE.test(file)
}
