import { getFileText } from '../../contract/files.ts'
import { shellQuote } from '../../lib/shell-quote.ts'
import { getParentFolder, resolvePath } from '../paths.ts'
import type { LabFiles } from './compose-files.ts'

/** The command that runs the migrations of an alembic.ini or a manage.py. `path`: where the container has the file. */
export function formatMigrationCommand(file: string, path: string, cwd: string, files: LabFiles): string {
  const inside = cwd === '/' ? cwd : `${cwd}/`
  const fromCwd = (target: string): string =>
    shellQuote(target.startsWith(inside) ? target.slice(inside.length) : target)
  if (file.endsWith('.py')) return `python ${fromCwd(path)} migrate`
  const folder = getParentFolder(path) || '/'
  const location = /^script_location[ \t]*[=:](.*)/m.exec(getFileText(files, file) ?? '')?.[1]!.trim()
  // Flask-Migrate keeps Alembic's settings beside the migrations, and names their folder itself.
  if (location === undefined && folder.endsWith('/migrations'))
    return `flask db upgrade${fromCwd(folder) === 'migrations' ? '' : ` -d ${fromCwd(folder)}`}`
  if (folder === cwd) return 'alembic upgrade head'
  return needsOwnFolder(getParentFolder(file), location ?? '', files)
    ? `(cd ${fromCwd(folder)} && alembic upgrade head)`
    : `alembic -c ${fromCwd(path)} upgrade head`
}

/** Alembic looks for its scripts, and env.py for its imports, from the working directory. */
function needsOwnFolder(folder: string, location: string, files: LabFiles): boolean {
  const read = (name: string): string | undefined => getFileText(files, resolvePath(folder, name) ?? '') ?? undefined
  const env = read(`${location.replace('%(here)s', '.')}/env.py`)
  if (env === undefined || !location.includes('%(here)s')) return env !== undefined
  return [...env.matchAll(/^(?:from|import) (\w+)/gm)].some(
    ([, name]) => (read(`${name}.py`) ?? read(`${name}/__init__.py`)) !== undefined,
  )
}
