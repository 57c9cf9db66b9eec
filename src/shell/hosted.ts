import type { Ns } from '../lib/time.ts'
import { execute, firstContext } from './execute.ts'
import { Interpreter } from './interpreter/interpreter.ts'
import { ShellState, type Dialect } from './interpreter/state.ts'
import type { Call, Utility } from './system/call.ts'
import type { Disk } from './system/disk.ts'
import { Unsupported, type Limitation } from './system/errors.ts'
import { SHELL_LIMITS } from './system/limits.ts'
import { Machine } from './system/machine.ts'
import type { Event, ScriptLocation, Request } from './system/messages.ts'
import { PendingWork, type Await } from './system/pending-work.ts'
import { PYTHON_CLIENTS } from './utilities/python-clients.ts'

export type HostCommand = (call: Call, wait: Await) => ReturnType<Utility>

/** A place outside a service's container in which scripts run. It has commands of its own, but no Python or sockets. */
export interface ShellHost {
  disk: Disk
  /** Returns undefined for a name that is left to the shell. */
  command(name: string): HostCommand | undefined
  write(stream: 'stdout' | 'stderr', text: string): void
  /** Called when a step cannot run as it would on a real machine. */
  report(limitation: Limitation, place: ScriptLocation | null): void
  now(): Ns
  /** Resolves once `now` has reached this time, which may be Infinity. */
  sleepUntil(time: Ns): Promise<void>
}

export interface HostedScript {
  text: string
  /** $0 */
  name: string
  dialect: Dialect
  env: Record<string, string>
  cwd: string
}

export interface ScriptResult {
  status: number
  /** The script's variables at its end, except arrays. */
  variables: Record<string, string>
}

/** The number of a host's commands that can run at one instant. They cost far more than the shell's own. */
const MAX_COMMANDS = 2000

/** [P30] Runs a script to its end. Rejects if a command's work does, unless with a Failure, which the script sees. */
export async function runHosted(
  { text, name, dialect, env, cwd }: HostedScript,
  host: ShellHost,
): Promise<ScriptResult> {
  const work = new PendingWork()
  let shell: ShellState | undefined
  const hostCommand = (commandName: string): Utility | undefined => {
    const command = host.command(commandName) ?? (Object.hasOwn(PYTHON_CLIENTS, commandName) ? refuseClient : undefined)
    return (
      command &&
      ((call) => {
        call.machine.charge(SHELL_LIMITS.work / MAX_COMMANDS)
        return command(call, work.wait)
      })
    )
  }
  const machine = new Machine(
    {
      argv: [name],
      env,
      cwd,
      hostname: 'localhost',
      image: 'debian',
      isInit: false,
      epoch: 0,
      startedAt: host.now(),
      entropy: [1, 2, 3, 4],
    },
    (operation) => operation(host.disk),
    (own, task) => {
      shell = Object.assign(new ShellState(firstContext(own, task, hostCommand), dialect, execute), { name })
      const interpreter = new Interpreter(shell)
      return interpreter.main(() => interpreter.evaluate(text, null))
    },
  )
  for (let events: Event[] = []; ;) {
    const requests = machine.advance(Math.max(host.now(), machine.now), events)
    events = requests.flatMap((request) => serve(request, host))
    const exit = requests.find((request) => request.kind === 'exit')
    if (exit) return { status: exit.code, variables: variablesOf(shell!) }
    if (events.length === 0) await work.next(() => host.sleepUntil(machine.deadline))
  }
}

const ANOTHER_WAY = 'Write this step in another way.'

function refuseClient({ name }: Call): never {
  throw new Unsupported(`a lab has no \`${name}\` here`, ANOTHER_WAY, 127)
}

/** Returns the events that answer a request. */
function serve(request: Request, host: ShellHost): Event[] {
  switch (request.kind) {
    case 'stdout':
    case 'stderr':
      host.write(request.kind, request.text)
      return []
    case 'problem':
      host.report(request, request.place)
      return []
    case 'exit':
      if (request.limit !== undefined) host.report({ message: request.limit, help: '' }, null)
      return []
    case 'launch':
      host.report(
        { message: `a lab has no \`${request.launch.argv[0]}\` here`, help: ANOTHER_WAY },
        request.launch.place,
      )
      return [{ kind: 'ended', pid: request.pid, code: 127 }]
    case 'resolve':
      host.report({ message: `a lab cannot connect to ${request.name} from here`, help: ANOTHER_WAY }, null)
      return [{ kind: 'resolved', id: request.id, addresses: [] }]
    default:
      return []
  }
}

const variablesOf = ({ variables }: ShellState): Record<string, string> =>
  Object.fromEntries([...variables].flatMap(([name, { value }]) => (typeof value === 'string' ? [[name, value]] : [])))
