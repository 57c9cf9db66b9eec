import { servicesTouchedBy } from './affected-services.ts'
import { definesLab, type Lab } from '../../contract/lab.ts'
import { applyEdits, computeFileEdits, type FileEdits, type Files } from '../../contract/files.ts'
import type { LabEvent } from '../../contract/events.ts'
import type { SandboxRuntime } from '../../contract/runtime.ts'
import { findSyntaxErrors, type PythonSyntaxError } from './syntax-errors.ts'

/** A process that keeps running its last working version, because this file does not parse yet. */
export interface BlockedReload extends PythonSyntaxError {
  process: string
}

interface ReloadPlan {
  /** The edits to apply to the lab now. */
  files: FileEdits
  restart: string[]
  held: BlockedReload[]
}

/**
 * Plans how edits reach a running lab. A process whose code does not parse keeps running without any of its edits. If
 * it is already down, it starts with them.
 */
function planReload(
  edits: FileEdits,
  { lab, running, files: now, isDown }: Reloading,
  unfinished: readonly PythonSyntaxError[],
): ReloadPlan {
  const touchedBy = (paths: readonly string[]): string[] => servicesTouchedBy(paths, lab, running, now)
  const held = unfinished.flatMap((one) =>
    touchedBy([one.path])
      .filter((process) => !isDown(process))
      .map((process) => ({ ...one, process })),
  )
  const keep = new Set(held.map(({ process }) => process))
  const restart = touchedBy(Object.keys(edits)).filter((process) => !keep.has(process))
  const isWanted = (path: string): boolean => {
    const readers = touchedBy([path])
    return readers.length === 0 || readers.some((process) => restart.includes(process))
  }
  const files = Object.fromEntries(
    Object.entries(edits).filter(([path]) => isWanted(path) && !held.some((one) => one.path === path)),
  )
  return { files: restart.length === 0 ? {} : files, restart, held }
}

/** Whether a process has ended and has not started again. */
export function isProcessDown(events: readonly LabEvent[], process: string): boolean {
  for (let i = events.length - 1; i >= 0; i--) {
    const event = events[i]!
    if (event.process === process && (event.kind === 'process.exit' || event.kind === 'process.start'))
      return event.kind === 'process.exit'
  }
  return false
}

interface Reloading {
  lab: Lab
  /** The workspace as the running services know it, and as it is now. */
  running: Readonly<Files>
  files: Readonly<Files>
  isDown(process: string): boolean
}

/**
 * Asks Python whether the edited files parse, and plans accordingly. The `running` that it returns is the files as the
 * services know them after the edits.
 */
export async function prepareReload(
  reloading: Reloading,
  runtime: Pick<SandboxRuntime, 'exec'>,
): Promise<ReloadPlan & { running: Readonly<Files> }> {
  const { running, files } = reloading
  const edits = computeFileEdits(running, files)
  const plan = planReload(edits, reloading, await findSyntaxErrors(runtime, running, edits))
  // Files that define the lab take effect only with the next run.
  const taken = Object.fromEntries(Object.entries(plan.files).filter(([path]) => !definesLab(path, running, files)))
  return { ...plan, running: applyEdits(running, taken) }
}
