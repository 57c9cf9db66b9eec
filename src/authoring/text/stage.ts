import type { WorldCommand } from '../../contract/commands.ts'
import type { LabEvent } from '../../contract/events.ts'
import type { Files } from '../../contract/files.ts'
import type { Lab } from '../../contract/lab.ts'
import type { TextLink } from '../../contract/lesson-script.ts'
import type { Ns } from '../../lib/time.ts'

/** A lab whose time passes only on request, so that each act happens at the same moment on every machine. */
export interface Stage {
  /** The log of the present run. Each run has an array of its own. */
  readonly events: readonly LabEvent[]
  readonly now: Ns
  /** Starts a run, which stands at its first moment. */
  start(files: Files): Promise<Lab>
  /** Brings edits into the run, as typing them would. */
  edit(files: Files): Promise<void>
  /** `link`: the link of the text that sends these commands, if there is one. */
  send(commands: WorldCommand[], link?: TextLink): Promise<void>
  pass(time: Ns): Promise<void>
}
