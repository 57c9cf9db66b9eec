import { containerPath, getCopyRules, listMountRules } from '../contract/container.ts'
import type { SourceLine } from '../contract/process.ts'
import { runsPython } from './faults/thread-switches.ts'
import { enqueueInput } from './inbox.ts'
import { processAt, getProcessService, type Kernel } from './kernel.ts'

/** [DB6] Breakpoints are a logged command, because watching a line costs a process time that a replay must repeat. */
export function setBreakpoints(k: Kernel, places: SourceLine[]): void {
  k.state.breakpoints = places
  for (const [p, { phase }] of k.state.processes.entries()) if (phase === 'running') sendBreakpoints(k, p)
}

/** Sends a process the breakpoints in its own files, if any were ever set. */
export function sendBreakpoints(k: Kernel, p: number): void {
  const { breakpoints } = k.state
  if (breakpoints === undefined || !runsPython(k, p)) return
  const service = getProcessService(k, processAt(k, p))
  const mounted = listMountRules(service.volumes)
  const places = breakpoints.flatMap(({ file, line }) =>
    [...getCopyRules(service), ...mounted].flatMap((copied) => {
      const path = containerPath(copied, file)
      return path === null ? [] : [{ file: path, line }]
    }),
  )
  enqueueInput(k, p, { kind: 'breakpoints', places })
}
