import { shellQuote } from '../../lib/shell-quote.ts'
import { SECOND, type Ns } from '../../lib/time.ts'
import { runHosted, type HostCommand } from '../../shell/hosted.ts'
import type { Disk } from '../../shell/system/disk.ts'
import { Failure, limitationText } from '../../shell/system/errors.ts'
import { EntryPointError } from './entry-point.ts'
import { readPsqlArguments } from './psql-arguments.ts'
import type { PsqlCall, Terminal } from './psql.ts'

export interface ScriptContainer {
  disk: Disk
  env: Record<string, string>
  psql(call: PsqlCall, terminal: Pick<Terminal, 'read' | 'log' | 'print'>): Promise<number>
  log(text: string): void
  /** Reports where a lab treats a script differently from the image. */
  warn(message: string): void
}

/** Init scripts take no virtual time, so their pauses are skipped, up to this total. */
const MAX_SLEEP: Ns = 600 * SECOND
const HAS_FAILED = 'FAULTLINE_COMMAND_FAILED'

/** Returns a file's text, or null. */
export function textAt(disk: Disk, path: string): string | null {
  try {
    return new TextDecoder().decode(disk.read(path))
  } catch (error) {
    if (error instanceof Failure) return null
    throw error
  }
}

/**
 * [J5] The image runs an executable script by itself, and any other inside its entry point, where each failure is the
 * end. A lab's files have no modes, so a script counts as executable if it begins with `#!`.
 */
export async function runShellScript(path: string, container: ScriptContainer): Promise<void> {
  const { disk, env, log, warn } = container
  const script = textAt(disk, path)!
  const [shebang, flags = ''] = /^#!.*?(\s-[a-z]+)?\s*$/m.exec(script.split('\n', 1)[0]!) ?? []
  const options = shebang === undefined ? ' -eo pipefail' : flags
  const commands = new Map<string, HostCommand>([
    ['psql', psqlIn(container)],
    // The server listens on its socket before the first script runs.
    ['pg_isready', () => 0],
  ])
  let now = 0
  let isLimited = false
  const { status, variables } = await runHosted(
    {
      text: `${options === '' ? '' : `set${options}; `}trap ${HAS_FAILED}=1 ERR; . ${shellQuote(path)}`,
      name: shebang === undefined ? '/usr/local/bin/docker-entrypoint.sh' : path,
      dialect: 'bash',
      env,
      cwd: '/',
    },
    {
      disk,
      command: (name) => commands.get(name),
      write: (_stream, text) => log(text),
      report(limitation, place) {
        isLimited = true
        const help = limitation.help === '' ? '' : 'Do this step with psql, or in a .sql file beside the script.'
        warn(`${place?.file ? `${place.file}:${place.line}` : path}: ${limitationText({ ...limitation, help })}`)
      },
      now: () => now,
      async sleepUntil(time) {
        if (time > MAX_SLEEP)
          throw new EntryPointError(`${path} waits for more than 10 minutes. Does a loop never end?\n`)
        now = time
      },
    },
  )
  // What only a lab cannot do is no reason to refuse the server.
  if (status !== 0 && !isLimited) throw new EntryPointError('')
  if (status === 0 && !isLimited && HAS_FAILED in variables && !/\bset\s+\+\w*[eo]/.test(script))
    warn(
      `A command in ${path} has failed, and the script goes on. In Docker it does so only if the file is ` +
        'executable. Write `set -e` at its top to stop in any case.',
    )
}

const psqlIn = ({ disk, psql }: ScriptContainer): HostCommand =>
  function* (call, wait) {
    const asked = readPsqlArguments(call.args, call.context.env)
    if (asked.inputs.length === 0) asked.inputs.push({ script: yield* call.text() })
    const stdout = call.stream(1)
    return yield* wait(() =>
      psql(asked, {
        read: (file) => textAt(disk, call.path(file)),
        log: (text) => call.err(text),
        // A script that tests a result needs its rows. The server's log does not.
        print: (rows) => stdout.route === null && stdout.write(rows.map((row) => `${row.join('|')}\n`).join('')),
      }),
    )
  }
