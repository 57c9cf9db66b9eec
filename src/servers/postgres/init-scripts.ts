import { getErrorMessage } from '../../lib/error-message.ts'
import { EntryPointError, type Setup } from './entry-point.ts'
import { runPsql, type PsqlInput, type Terminal } from './psql.ts'
import type { PostgresServer } from './server.ts'
import { runShellScript, textAt } from './shell-script.ts'
import { toAbsolutePath, Disk } from '../../shell/system/disk.ts'

const SCRIPTS = '/docker-entrypoint-initdb.d/'

/** The container in which the scripts run. */
interface Container extends Omit<Terminal, 'read' | 'print'> {
  files: ReadonlyMap<string, Uint8Array>
  env: Readonly<Record<string, string>>
  /** Reports where a lab treats a script differently from the image. */
  warn(message: string): void
}

/** What `*` finds in the folder of the scripts: nothing hidden, and nothing inside its folders. */
const entriesOf = (paths: Iterable<string>): string[] =>
  [
    ...new Set(
      [...paths].filter((path) => path.startsWith(SCRIPTS)).map((path) => path.slice(SCRIPTS.length).split('/')[0]!),
    ),
  ]
    .filter((name) => !name.startsWith('.'))
    .sort()
    .map((name) => SCRIPTS + name)

/** Runs the scripts of a new database, as the image's entry point does. */
export async function runInitScripts(server: PostgresServer, setup: Setup, container: Container): Promise<void> {
  const { user, database } = setup
  const env = { ...container.env, POSTGRES_USER: user, POSTGRES_DB: database, POSTGRES_PASSWORD: setup.password }
  const disk = new Disk({}, 0)
  for (const [path, bytes] of container.files) disk.place(toAbsolutePath('/', path), disk.file(bytes))
  const terminal: Terminal = { ...container, read: (path) => textAt(disk, toAbsolutePath('/', path)), print() {} }
  for (const path of entriesOf(container.files.keys())) {
    const bytes = container.files.get(path)
    const isScript = bytes !== undefined && /\.(sh|sql|sql\.gz)$/.test(path)
    container.log(`\n/usr/local/bin/docker-entrypoint.sh: ${isScript ? 'running' : 'ignoring'} ${path}\n`)
    if (/\.sql\.(xz|zst)$/.test(path))
      container.warn(`${path} was not run: a lab unpacks only gzip. Store it as .sql or .sql.gz.`)
    if (!isScript) continue
    if (path.endsWith('.sh')) {
      await runShellScript(path, {
        ...container,
        disk,
        env,
        psql: (call, own) => runPsql(server, call, { ...terminal, ...own }, path),
      })
      continue
    }
    const input: PsqlInput = path.endsWith('.gz') ? { script: await gunzip(path, bytes) } : { file: path }
    const call = { user, database, inputs: [input], variables: { ON_ERROR_STOP: '1' }, env }
    if ((await runPsql(server, call, terminal, path)) !== 0) throw new EntryPointError('')
  }
}

async function gunzip(path: string, bytes: Uint8Array): Promise<string> {
  const stream = new Blob([bytes as Uint8Array<ArrayBuffer>]).stream().pipeThrough(new DecompressionStream('gzip'))
  try {
    return await new Response(stream).text()
  } catch (error) {
    throw new EntryPointError(`gzip: ${path} is damaged, or not in gzip format. ${getErrorMessage(error)}\n`)
  }
}
