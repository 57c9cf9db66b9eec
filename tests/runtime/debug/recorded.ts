import type { TimedCommand, WorldCommand } from '../../../src/contract/commands.ts'
import type { LabEvent } from '../../../src/contract/events.ts'
import { extractCommands } from '../../../src/contract/extract-commands.ts'
import type { RecordRequest } from '../../../src/contract/recording.ts'
import type { RunRequest } from '../../../src/contract/run.ts'
import type { SandboxRuntime } from '../../../src/contract/runtime.ts'
import type { OutsideWorld } from '../../../src/contract/outside-world.ts'
import { Log } from '../../../src/kernel/log.ts'
import { readLab } from '../../../src/lab/read-lab.ts'
import { runRequest } from '../../../src/runtime/run-request.ts'
import { Timeline } from '../../../src/views/debugger/index.ts'

export const at = (seconds: number, command: WorldCommand): TimedCommand => ({ t: seconds * 1e9, step: 0, command })

export const post = (seconds: number, url: string, id = `at-${seconds}`): TimedCommand =>
  at(seconds, { type: 'http', request: { id, method: 'POST', url, headers: [], body: '' } })

export const runOf = (files: Record<string, string>): RunRequest => runRequest(files, readLab(files).lab!, 1)

/** Runs a lab to its limit of virtual time, and returns its log without the end. */
export async function play(
  runtime: SandboxRuntime,
  base: RunRequest,
  commands: TimedCommand[],
  seconds = 20,
  world?: OutsideWorld,
): Promise<{ run: RunRequest; events: LabEvent[] }> {
  const run = { ...base, commands, limits: { ...base.limits, virtualTime: seconds * 1e9 } }
  const events: LabEvent[] = []
  await new Promise((ended, failed) => {
    runtime
      .start(run, { events: (more) => events.push(...more), clock: () => {}, ended }, world)
      .then((live) => live.pace({ mode: 'finish' }), failed)
  })
  return { run, events: events.filter(({ kind }) => kind !== 'run.end') }
}

export function requestFor(
  run: RunRequest,
  events: readonly LabEvent[],
  more: Partial<RecordRequest> = {},
): RecordRequest {
  const log = new Log()
  for (const event of events.slice(0, more.events)) log.append(event)
  return {
    run: { ...run, commands: extractCommands(events) },
    events: log.length,
    hash: log.hash(),
    since: 0,
    until: events.at(-1)!.t,
    hidden: [],
    ...more,
  }
}

export async function record(
  runtime: SandboxRuntime,
  { run, events }: { run: RunRequest; events: readonly LabEvent[] },
  more: Partial<RecordRequest> = {},
  world?: OutsideWorld,
) {
  const request = requestFor(run, events, more)
  const recording = (await runtime.record!(request, new AbortController().signal, world))!
  const timeline = new Timeline(recording, events.slice(0, request.events))
  /** The process and the code of a step. */
  const where = (step: number | undefined): string => {
    const { call, line, kind } = recording.steps[step!]!
    const { process, source } = recording.calls[call]!
    const code = recording.sources[source]!.text.split('\n')[line - 1]!.trim()
    return `${process}: ${kind === 'line' ? '' : `(${kind}) `}${code}`
  }
  return { request, recording, timeline, where }
}
