import path from 'node:path'
import type { Files } from '../../contract/files.ts'
import { UsageError } from '../../contract/usage-error.ts'

/** A project's checks, or with --checks the tests in another of its folders, such as tests/. */
export function selectCheckFiles(
  dir: string,
  { files, checks }: { files: Files; checks: Files },
  folder?: string,
): Files {
  if (folder === undefined) return checks
  const prefix = `${path.posix.normalize(folder.replaceAll('\\', '/')).replace(/\/$/, '')}/`
  const found = Object.entries({ ...files, ...checks }).flatMap(([name, content]) =>
    name.startsWith(prefix) ? [[`checks/${name.slice(prefix.length)}`, content] as const] : [],
  )
  if (found.some(([name]) => name.endsWith('.py'))) return Object.fromEntries(found)
  throw new UsageError(
    `--checks ${folder}: ${path.join(dir, folder)} has no Python files. Pass a folder inside the project, such as tests`,
  )
}
