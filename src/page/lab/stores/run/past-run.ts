import { extractCommands } from '../../../../contract/extract-commands.ts'
import type { LabEvent, Ns, RunRequest, TimedCommand } from '../../../shared/stores/contract.ts'
import { applyEdits, type ProjectFiles } from '../../../shared/stores/files.ts'
import type { AbandonedRun } from './abandoned-run.ts'

/** A run and everything that was done to it. Playing it again gives the same log. */
export interface PastRun {
  request: RunRequest
  commands: TimedCommand[]
  until: Ns
  /** Runs that the learner left by going back to an earlier moment. */
  left: readonly AbandonedRun[]
}

/** Returns null if nothing was done to the run, because a new run would be the same. */
export function capturePastRun({
  began,
  events,
  clock,
  left,
}: {
  began: RunRequest | null
  events: readonly LabEvent[]
  clock: { now: Ns }
  left: readonly AbandonedRun[]
}): PastRun | null {
  const commands = extractCommands(events)
  return began === null || (commands.length === 0 && left.length === 0)
    ? null
    : { request: began, commands, until: Math.max(clock.now, events.at(-1)?.t ?? 0), left }
}

/** Returns the files as the services know them after these commands. Edits during a run are among the commands. */
export const filesAfter = (began: ProjectFiles, commands: readonly TimedCommand[]): ProjectFiles =>
  commands.reduce(
    (files, { command }) => ('files' in command && command.files ? applyEdits(files, command.files) : files),
    began,
  )
