import { containerPath, getCopyRules, HOME, listMountRules } from '../../contract/container.ts'
import { getServerSystem, type LabService } from '../../contract/lab.ts'
import { stripStringsAndComments } from '../python-source.ts'
import type { LabFiles } from './compose-files.ts'
import { formatMigrationCommand } from './migration-command.ts'

const INI = /(^|\/)alembic\.ini$/
const MANAGE = /(^|\/)manage\.py$/
/** A program that makes its tables by itself. */
const MAKES_TABLES = /\bcreate_all\b|\bcommand\.upgrade\(|\balembic(\.config)?\.main\(|\bmigrate\.upgrade\(/
const MIGRATES = /\balembic\b|\bdb upgrade\b/

/** As SQLite and PostgreSQL word it. */
export const NO_TABLE = /no such table|relation .* does not exist/

/** A service that has an alembic.ini or a manage.py. The higher its `rank`, the likelier the file is its own. */
interface Claim {
  service: LabService
  file: string
  command: string
  rank: number
}

/** [P35] A note for each set of migrations that people run by hand: without them, their database has no tables. */
export function migrationsNotes(services: readonly LabService[], files: LabFiles): string[] {
  if (!services.some((one) => getServerSystem(one) === 'postgres')) return []
  const inis = Object.keys(files).filter((file) => INI.test(file))
  const claims = listClaims(inis, services, files)
  const run = services.filter(migrates).flatMap((service) => {
    const own = claims.filter((claim) => claim.service === service)
    return own.length === 0 ? inis : own.flatMap(({ file, rank }) => (rank === own[0]!.rank ? file : []))
  })
  return inis.flatMap((ini) => {
    const owner = claims.find(({ file }) => file === ini)
    if (!owner || run.includes(ini) || isMadeInCode(ini, inis, files)) return []
    return `${ini}: no service runs these migrations, so the database may lack its tables. Run them before the service starts: faultline run DIR ${formatBefore(owner)}, or in its command: sh -c "${owner.command} && ..."`
  })
}

/** The option that makes the tables of a service, if the files show which tool it uses. */
export function suggestMigration(
  service: LabService,
  services: readonly LabService[],
  files: LabFiles,
): string | undefined {
  // A project with both has Flask's manage.py, not Django's.
  const [inis, scripts] = [INI, MANAGE].map((name) => Object.keys(files).filter((file) => name.test(file)))
  const claims = listClaims([...inis!, ...scripts!], services, files)
  const own = claims.find((claim) => claim.service === service)
  const owner = claims.find(({ file }) => file === own?.file)
  return own && formatBefore(own.rank === owner!.rank ? own : owner!)
}

const formatBefore = ({ service, command }: Claim): string => `--before "${service.name} ${command}"`

const migrates = ({ command, programs = [] }: LabService): boolean =>
  [command, ...programs.map(({ argv }) => argv)].some((argv) => MIGRATES.test(argv.join(' ')))

/** The best first. Of services with the same image, a server comes before a worker. */
function listClaims(paths: readonly string[], services: readonly LabService[], files: LabFiles): Claim[] {
  const isServer = ({ service }: Claim): number => Math.sign(service.ports.length)
  return services
    .filter((service) => getServerSystem(service) === undefined)
    .flatMap((service) => paths.flatMap((file) => claimOf(service, file, files) ?? []))
    .sort((a, b) => b.rank - a.rank || isServer(b) - isServer(a))
}

/** A service ranks higher the more narrowly it copies a file, and if it names the file's folders. */
function claimOf(service: LabService, file: string, files: LabFiles): Claim | null {
  const { name, context, command, cwd = HOME, installs = [] } = service
  const rules = [...getCopyRules(service), ...listMountRules(service.volumes)]
  // With `--before`, a service that is built sees its whole folder.
  const whole = service.copies?.length === 0 ? [] : [{ from: context, to: cwd }]
  const [rule] = [...rules.toReversed(), ...whole]
    .filter((one) => containerPath(one, file) !== null)
    .sort((a, b) => b.from.length - a.from.length)
  if (!rule) return null
  const folders = file.split('/').slice(0, -1)
  const depth = Math.min(rule.from.split('/').filter(Boolean).length, folders.length)
  const words = [name, cwd, ...command, ...installs.map((one) => one.file)].flatMap((word) => word.split(/[^\w-]+/))
  const isNamed = folders.slice(depth).some((folder) => !/^(app|src)$/.test(folder) && words.includes(folder))
  const run = formatMigrationCommand(file, containerPath(rule, file)!, cwd, files)
  return { service, file, command: run, rank: 2 * depth + Number(isNamed) }
}

/** Whether a program makes the tables. Code that is nearer to other migrations does not count. */
const isMadeInCode = (ini: string, inis: readonly string[], files: LabFiles): boolean =>
  Object.entries(files).some(
    ([path, text]) =>
      path.endsWith('.py') &&
      !/(^|\/)(tests?|versions)\//.test(path) &&
      typeof text === 'string' &&
      inis.every((other) => countSharedFolders(path, other) <= countSharedFolders(path, ini)) &&
      MAKES_TABLES.test(stripStringsAndComments(text)),
  )

function countSharedFolders(one: string, other: string): number {
  const folders = other.split('/')
  return one.split('/').findIndex((folder, i) => folder !== folders[i])
}
