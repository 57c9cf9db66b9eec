import type { WorldCommand } from '../../../contract/commands.ts'
import type { LabEvent } from '../../../contract/events.ts'
import type { SourceLine } from '../../../contract/process.ts'
import type { ProjectFiles } from '../../shared/stores/files.ts'
import { onChange } from './follow-runs.ts'
import type { RunStore } from './run/state.ts'
import type { UiStore } from './ui.ts'

/** Returns null if there is nothing to stop at. Such a run gets no command, so its log is the same as without a debugger. */
export function collectBreakpoints(ui: UiStore, files: ProjectFiles): SourceLine[] | null {
  const places = ui.getState().breakpoints.filter(({ file }) => file in files)
  const hasCall = Object.entries(files).some(
    ([path, text]) => path.endsWith('.py') && typeof text === 'string' && /\bbreakpoint\(/.test(text),
  )
  return places.length > 0 || hasCall ? places : null
}

/** Returns a function that finds a log's last command for breakpoints. It reads each event of a growing log once. */
export function lastBreakpoints(): (events: readonly LabEvent[]) => WorldCommand | undefined {
  let log: readonly LabEvent[] = []
  let read = 0
  let last: WorldCommand | undefined
  return (events) => {
    if (events !== log) [log, read, last] = [events, 0, undefined]
    for (; read < log.length; read++) {
      const event = log[read]!
      if (event.kind === 'command' && event.command.type === 'breakpoints') last = event.command
    }
    return last
  }
}

/** [DB6] Keeps the running lab's breakpoints up to date, and opens the debugger at one. Returns functions that end this. */
export function followBreakpoints(run: RunStore, ui: UiStore, files: () => ProjectFiles): (() => void)[] {
  const lastSent = lastBreakpoints()
  const send = (): void => {
    const { events, status } = run.getState()
    // A command would take a learner who looks at the past back there.
    if ((status !== 'running' && status !== 'paused') || ui.getState().cursor !== null) return
    const last = lastSent(events)
    const places = collectBreakpoints(ui, files()) ?? (last ? [] : null)
    const command = places && ({ type: 'breakpoints', places } as const)
    if (command && JSON.stringify(command) !== JSON.stringify(last)) run.getState().send(command)
  }
  /** The lab is paused because of a breakpoint. New code or a new run ends that, or it would never start. */
  let isStopped = false
  const resume = (): void => {
    if (isStopped) run.getState().setPace(run.getState().speed)
  }
  return [
    onChange(
      run,
      (state) => state.pace.mode === 'paused',
      (isPaused) => (isStopped &&= isPaused),
    ),
    onChange(run, (state) => state.runId, resume),
    onChange(ui, (state) => state.breakpoints, send),
    onChange(ui, (state) => state.cursor === null, send),
    onChange(
      run,
      (state) => state.reload,
      (reload) => {
        send()
        if (reload) resume()
      },
    ),
    onChange(
      run,
      (state) => state.clock.stoppedAt,
      (seq = -1) => {
        if (run.getState().events[seq]?.kind !== 'process.breakpoint') return
        isStopped = true
        ui.getState().backToNow()
        ui.getState().debug(seq)
      },
    ),
  ]
}
