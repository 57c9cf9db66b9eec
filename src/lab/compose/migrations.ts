import type { LabService } from '../../contract/lab.ts'
import { getServerSystem } from '../../contract/lab.ts'
import { stripStringsAndComments } from '../python-source.ts'
import type { LabFiles } from './compose-files.ts'

const INI = /(^|\/)alembic\.ini$/
/** A program that makes its tables by itself. */
const MAKES_TABLES = /\bcreate_all\b|\bcommand\.upgrade\(|\balembic(\.config)?\.main\(|\bmigrate\.upgrade\(/

/**
 * A note for projects whose README asks for `docker compose exec SERVICE alembic upgrade head`: without it, their
 * database has no tables.
 */
export function migrationsNote(services: readonly LabService[], files: LabFiles): string[] {
  const ini = Object.keys(files).find((path) => INI.test(path))
  const programs = services.filter((service) => getServerSystem(service) === undefined)
  const service =
    ini === undefined ? undefined : programs.find(({ context }) => context === '' || ini.startsWith(`${context}/`))
  if (!service || !services.some((one) => getServerSystem(one) === 'postgres')) return []
  const commands = programs
    .flatMap(({ command, programs: started = [] }) => [command, ...started.map(({ argv }) => argv)])
    .map((argv) => argv.join(' '))
  const isMade =
    commands.some((command) => /\balembic\b/.test(command)) ||
    Object.entries(files).some(
      ([path, text]) =>
        path.endsWith('.py') &&
        !/(^|\/)(tests?|versions)\//.test(path) &&
        typeof text === 'string' &&
        MAKES_TABLES.test(stripStringsAndComments(text)),
    )
  return isMade
    ? []
    : [
        `${ini}: no service runs these migrations, so the database may lack its tables. Run them before the service starts: faultline run --before "${service.name} alembic upgrade head", or in its command: sh -c "alembic upgrade head && ..."`,
      ]
}
