import type { WorldCommand } from '../../contract/commands.ts'
import type { Ns } from '../../lib/time.ts'
import { toScheduleCommands, type Injected } from '../scenario/schedule.ts'

/** About when Linux gives up a connection on which nothing is acknowledged (tcp_retries2). */
const GIVES_UP_MS = 15 * 60_000

/** [E1] The commands for a swarm's faults, without side effects that only a lab has and a project cannot be blamed for. */
export const toRealisticCommands = (injected: Injected[], end: Ns): ReturnType<typeof toScheduleCommands> =>
  toScheduleCommands(injected, end).map(({ at, command }) => ({ at, command: real(command) }))

function real(command: WorldCommand): WorldCommand {
  // A crash does not replace the container, so a database without a volume keeps its data.
  if (command.type === 'crash' || command.type === 'restart') return { ...command, keep: true }
  // Otherwise the stream would go on after the fault with bytes missing from its middle, which TCP never allows.
  if (command.type === 'arm' && command.spec.type === 'timeout' && !command.spec.timeout)
    return { ...command, spec: { ...command.spec, timeout: GIVES_UP_MS } }
  return command
}
