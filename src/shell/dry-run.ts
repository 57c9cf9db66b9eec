import { newMachine } from './execute.ts'
import type { Disk } from './system/disk.ts'
import type { Boot, Event, Launch, ScriptLocation, Request, ScriptText } from './system/messages.ts'
import type { Limitation } from './system/errors.ts'

export interface DryRunResult {
  /** The Python programs, in the order in which they start. */
  programs: Launch[]
  scripts: ScriptText[]
  /** What a lab cannot do as the real commands would. */
  complaints: (Limitation & { place: ScriptLocation | null })[]
  /** How the command has ended; null if it would go on, or wait for ever. */
  exit: Extract<Request, { kind: 'exit' }> | null
  /** The last thing that it wrote to its standard error. */
  lastError: string
}

/** A script may loop for ever, so a rehearsal ends after this many pauses in a row, or characters of paths. */
const DRY_RUN_LIMITS = { pauses: 20, paths: 10_000_000 }

/**
 * Runs a command to see what it starts if all goes well: every Python program succeeds at once, without running, and
 * every server is there. Only `disk` is changed.
 */
export function dryRunCommand(
  boot: Pick<Boot, 'argv' | 'env' | 'cwd'> & Partial<Boot>,
  disk: Disk,
  mostPrograms = 100,
): DryRunResult {
  disk.budget = DRY_RUN_LIMITS.paths
  const machine = newMachine(
    {
      hostname: 'localhost',
      image: 'debian',
      isInit: false,
      epoch: 0,
      startedAt: 0,
      entropy: [1, 2, 3, 4],
      ...boot,
      rehearses: true,
    },
    (operation) => operation(disk),
  )
  const rehearsal: DryRunResult = { programs: [], scripts: [], complaints: [], exit: null, lastError: '' }
  const { programs, scripts, complaints } = rehearsal
  machine.onScript = (script) => {
    if (!scripts.some(({ file, text }) => file === script.file && text === script.text)) scripts.push(script)
  }
  const events: Event[] = []
  let [now, pauses] = [0, 0]
  while (
    rehearsal.exit === null &&
    now < Infinity &&
    programs.length < mostPrograms &&
    pauses < DRY_RUN_LIMITS.pauses
  ) {
    const before = programs.length
    for (const request of machine.advance(now, events.splice(0))) {
      if (request.kind === 'problem') complaints.push(request)
      if (request.kind === 'exit') rehearsal.exit = request
      if (request.kind === 'stderr') rehearsal.lastError = request.text.trim()
      if (request.kind !== 'launch') continue
      programs.push(request.launch)
      events.push({ kind: 'ended', pid: request.pid, code: 0 })
    }
    if (programs.length > before) pauses = 0
    else [now, pauses] = [machine.deadline, pauses + 1]
  }
  return rehearsal
}
