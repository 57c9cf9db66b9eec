import type { TimedCommand } from './commands.ts'
import type { LabEvent } from './events.ts'

/** Every command is an event of the log, with the step and time at which it was applied (SPEC L1). */
export const extractCommands = (events: readonly LabEvent[]): TimedCommand[] =>
  events.flatMap((event) =>
    event.kind === 'command' ? [{ t: event.t, step: event.step, command: event.command }] : [],
  )
