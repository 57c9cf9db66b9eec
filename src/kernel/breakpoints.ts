import { containerPath, copiesOf, mountedIn } from '../contract/container.ts'
import type { SourceLine } from '../contract/process.ts'
import { runsPython } from './faults/thread-switches.ts'
import { give } from './inbox.ts'
import { processAt, serviceFor, type Kernel } from './kernel.ts'

/** [DB6] Breakpoints are a logged command, because watching a line costs a process time that a replay must repeat. */
export function setBreakpoints(k: Kernel, places: SourceLine[]): void {
  k.state.breakpoints = places
  for (const [p, { phase }] of k.state.processes.entries()) if (phase === 'running') giveBreakpoints(k, p)
}

/** Sends a process the breakpoints in its own files, if any were ever set. */
export function giveBreakpoints(k: Kernel, p: number): void {
  const { breakpoints } = k.state
  if (breakpoints === undefined || !runsPython(k, p)) return
  const service = serviceFor(k, processAt(k, p))
  const mounted = mountedIn(service.volumes)
  const places = breakpoints.flatMap(({ file, line }) =>
    [...copiesOf(service), ...mounted].flatMap((copied) => {
      const path = containerPath(copied, file)
      return path === null ? [] : [{ file: path, line }]
    }),
  )
  give(k, p, { kind: 'breakpoints', places })
}
