import { listProcessNames, type Lab, type LabEvent, type SourceProblem } from '../../shared/stores/contract.ts'
import type { LabWithPods } from './cluster/with-pods.ts'
import type { ProjectFiles } from '../../shared/stores/files.ts'
import { contextFolder } from '../../../lab/reload/affected-services.ts'

/** A problem at a place in the workspace, for the editor's margin. */
export interface Marker {
  path: string
  line: number
  message: string
  /** The event that has reported it, if a run has. */
  seq?: number
}

/** A problem as its process reported it; `file` is '' if the process named none. */
export interface ReportedProblem {
  process: string
  seq: number
  code: string
  file: string
  line: number
  message: string
  /** Set if the process has ended without giving a reason. */
  exitCode?: number
}

/**
 * A problem that stopped a service, so the learner must not overlook it. `place` is its line in the workspace, if
 * known.
 */
export interface ServiceFailure {
  process: string
  seq: number
  what: FailureKind
  message: string
  place: { path: string; line: number } | null
}
type FailureKind = 'was ended' | 'ended by itself' | 'cannot be reached'

/** Tracks the problems that a log reports. When a process restarts, its old ones are dropped. */
export function createProblemReader() {
  let log: readonly LabEvent[] = []
  let read = 0
  let found: ReportedProblem[] = []

  return {
    /** Continues after the last event it has read, or starts again if given another log. */
    read(events: readonly LabEvent[]): readonly ReportedProblem[] {
      if (events !== log) {
        log = events
        read = 0
        found = []
      }
      for (; read < events.length; read++) found = withEvent(found, events[read]!)
      return found
    },
  }
}

function withEvent(found: ReportedProblem[], event: LabEvent): ReportedProblem[] {
  // A Job that has completed is well, whatever became of its earlier pods.
  if (event.kind === 'cluster.pod' && event.status === 'Completed' && event.revision === 0)
    return found.filter(({ process }) => process.replace(/-\w{5}$/, '') !== event.workload)
  if (
    (event.kind === 'process.start' || (event.kind === 'cluster.pod' && event.status === 'Deleted')) &&
    found.length > 0
  )
    return found.filter((problem) => problem.process !== event.process)
  if (event.kind === 'process.exit' && (event.cause === 'exit' || event.cause === 'error')) {
    const { process, seq, detail } = event
    return [
      ...found,
      {
        process,
        seq,
        code: EXIT,
        file: '',
        line: 1,
        ...(detail === '' && { exitCode: event.code }),
        message: `exit code ${event.code}${detail === '' ? '' : `, ${detail}`}`,
      },
    ]
  }
  if (event.kind === 'stderr') {
    const message = NOT_LOADED.exec(event.text)?.[1]
    return message === undefined
      ? found
      : [...found, { process: event.process, seq: event.seq, code: LOAD, file: '', line: 1, message }]
  }
  if (event.kind !== 'problem') return found
  const { process, seq, code, file = '', line = 1, message } = event
  return [...found, { process, seq, code, file, line, message }]
}

/** Finds the places of problems in the workspace. Problems without one appear only in the log. */
export function buildProblemMarkers(
  found: readonly ReportedProblem[],
  compose: readonly SourceProblem[],
  files: ProjectFiles,
  lab: Lab | null,
): Marker[] {
  const fromRun = found.flatMap(({ process, seq, file, line, message }) => {
    const path = resolveWorkspacePath(process, file, files, lab)
    return path === undefined ? [] : [{ path, line, message, seq }]
  })
  const fromCompose = compose.map(({ file, line, message, help }) => ({
    path: file,
    line,
    message: `${message}. ${help}`,
  }))
  return [...fromCompose, ...fromRun]
}

/** Marks a process that exited on its own. It reported no problem, so its exit may be the only sign of one. */
export const EXIT = 'exit'

/** The message that uvicorn prints before it exits because it cannot find the app that its command names. */
const NOT_LOADED = /Error loading ASGI app\. (.+)/
const LOAD = 'load'

/** If the module's file is missing, the message names the file, because it was probably deleted or renamed. */
function whyNotLoaded({ process, message }: ReportedProblem, files: ProjectFiles, lab: Lab | null): string {
  const module = /^Could not import module "([\w.]+)"/.exec(message)?.[1]?.replaceAll('.', '/')
  if (
    module === undefined ||
    [`${module}.py`, `${module}/__init__.py`].some(
      (file) => resolveWorkspacePath(process, file, files, lab) !== undefined,
    )
  )
    return message
  const folder = contextOf(process, lab)
  return `${folder === '' ? '' : `${folder}/`}${module}.py is missing.`
}

/** The pods of one workload fail alike, so their failures count as one. */
export function serviceFailures(
  found: readonly ReportedProblem[],
  files: ProjectFiles,
  lab: LabWithPods | null,
): ServiceFailure[] {
  return found.flatMap((problem) => {
    const what = kindOf(problem, found, lab)
    if (what === null) return []
    const { process, seq, file, line, message } = problem
    const path = resolveWorkspacePath(process, file, files, lab)
    const words =
      problem.code === EXIT
        ? `${message}. Its output is in the logs.`
        : problem.code === LOAD
          ? whyNotLoaded(problem, files, lab)
          : message
    const { pod } = lab?.services.find(({ name }) => name === process) ?? {}
    return [
      {
        process: pod ? `A pod of ${pod.workload}` : process,
        seq,
        what,
        message: words,
        place: path === undefined ? null : { path, line },
      },
    ]
  })
}

function kindOf(
  { process, code, message, exitCode }: ReportedProblem,
  found: readonly ReportedProblem[],
  lab: Lab | null,
): FailureKind | null {
  if (code === 'port' || code === 'host') return 'cannot be reached'
  // The program never returned to its event loop, or ran out of memory.
  if (
    code === 'stuck' ||
    code === 'livelock' ||
    code === 'memory' ||
    code === 'interpreter' ||
    /^(MemoryError|RecursionError)\b/.test(message)
  )
    return 'was ended'
  if (code === LOAD) return 'ended by itself'
  if (code !== EXIT) return null
  const service = lab?.services.find((one) => listProcessNames(one).includes(process))
  // A pod with ports may be a Job, or have an init container. If it should have stayed, its status says so.
  const isJob =
    service?.ports.length === 0 || (lab?.cluster !== undefined && (!service || service.workload !== undefined))
  const hasSucceeded = isJob && exitCode === 0
  // If an error is already marked in the code, it explains the exit.
  return hasSucceeded || found.some((problem) => problem.process === process && problem.code !== EXIT)
    ? null
    : 'ended by itself'
}

/** Returns the workspace file that a process calls by this name; undefined if there is none. */
export const resolveWorkspacePath = (
  process: string,
  file: string,
  files: ProjectFiles,
  lab: Lab | null,
): string | undefined => pathOf(file, contextOf(process, lab), files)

function contextOf(process: string, lab: Lab | null): string {
  const service = lab?.services.find((service) => listProcessNames(service).includes(process))
  return service === undefined ? '' : contextFolder(service)
}

/**
 * Resolves a file name as the process sees it, which is absolute or relative to its working directory. Takes the
 * longest tail of the name that is a file in the folder of the process's service, or else in the workspace. The
 * service's folder comes first because two services may each have a main.py.
 */
function pathOf(file: string, context: string, files: ProjectFiles): string | undefined {
  if (/\/(site-packages|lib\/python[\d.]*)\//.test(file)) return undefined
  const parts = file.split('/').filter((part) => part !== '' && part !== '.')
  const tails = parts.map((_, i) => parts.slice(i).join('/'))
  const candidates = tails.flatMap((tail) => (context === '' ? [tail] : [`${context}/${tail}`, tail]))
  return candidates.find((path) => files[path] !== undefined)
}
