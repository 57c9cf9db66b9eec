import { extractCommands } from '../../../contract/extract-commands.ts'
import type { SourceLine } from '../../../contract/process.ts'
import { logKey } from './checks.ts'
import { getFileText, type LabEvent } from '../../shared/stores/contract.ts'
import type { ProjectFiles } from '../../shared/stores/files.ts'
import { onChange } from './follow-runs.ts'
import type { LessonStores } from './lesson-stores.ts'
import type { Marker } from './problems.ts'
import { filesAfter } from './run/past-run.ts'
import { linesOf, trackLine } from './track-lines.ts'

/**
 * The code whose lines a message counts: the editor's, that of the last Check, that which was running at an event of a
 * log or of the log in view, or the given files.
 */
export type LineOrigin =
  | 'editor'
  | 'check'
  | { log: readonly LabEvent[]; seq: number }
  | { viewed: number }
  | { files: ProjectFiles }

type Stores = Pick<LessonStores, 'workspace' | 'run' | 'checks' | 'ui'>

/** The editor's markers ask at every keystroke, and a log can be long. */
const filesAtEvent = new WeakMap<LabEvent, ProjectFiles>()

function getViewedLog({ ui, run, checks }: Stores): readonly LabEvent[] {
  const { source } = ui.getState()
  if (source.kind === 'check') return checks.getState().logs.get(logKey(source.id, source.seed)) ?? []
  return (source.kind === 'left' ? source.run : run.getState()).events
}

/** Undefined for the editor's code, and for a run that this page has joined, whose files it does not know. */
function findFiles(stores: Stores, origin: LineOrigin): ProjectFiles | undefined {
  const { run, checks } = stores
  const { request, logs } = checks.getState()
  if (origin === 'editor') return undefined
  if (origin === 'check') return request?.run.files
  if ('files' in origin) return origin.files
  const { log, seq } = 'log' in origin ? origin : { log: getViewedLog(stores), seq: origin.viewed }
  const [began, event] = [[...logs.values()].includes(log) ? request?.run : run.getState().began, log[seq]]
  if (!began || !event) return undefined
  if (!filesAtEvent.has(event)) filesAtEvent.set(event, filesAfter(began.files, extractCommands(log.slice(0, seq))))
  return filesAtEvent.get(event)
}

interface FollowedLine {
  line: number
  /** The most that the learner has changed since. */
  edited: 'nothing' | 'file' | 'line'
}

/** [U107] Returns where a line is in the editor now. */
export function followLine(stores: Stores, origin: LineOrigin, { file, line }: SourceLine): FollowedLine {
  const before = getFileText(findFiles(stores, origin) ?? {}, file)
  const after = getFileText(stores.workspace.getState().files, file)
  if (before === undefined || after === undefined || before === after) return { line, edited: 'nothing' }
  const [was, is, now] = [linesOf(before), linesOf(after), trackLine(before, after, line)]
  if (was[line - 1] !== is[now - 1]) return { line: now, edited: 'line' }
  return { line: now, edited: was.join('\n') === is.join('\n') ? 'nothing' : 'file' }
}

/** Opens a line in the editor, wherever the learner's edits have moved it. */
export const openLine = (stores: Stores, origin: LineOrigin, place: SourceLine): void =>
  stores.ui.getState().revealCode(place.file, followLine(stores, origin, place).line)

/**
 * Moves the markers that a run has reported along with their lines. One ends when its line is edited. Python may report
 * a syntax error far from its cause, so that ends with any edit of the file.
 */
export function followMarkers(stores: Stores, log: readonly LabEvent[], markers: readonly Marker[]): Marker[] {
  return markers.flatMap((marker) => {
    const { seq, path: file } = marker
    if (seq === undefined) return [marker]
    const { line, edited } = followLine(stores, { log, seq }, { file, line: marker.line })
    const event = log[seq]
    const isSyntax = event?.kind === 'problem' && event.code === 'syntax-error'
    return edited === 'line' || (edited === 'file' && isSyntax) ? [] : [{ ...marker, line }]
  })
}

const followed = new WeakSet<object>()

/** From now on, breakpoints move with their lines, whatever edits the files. Further calls do nothing. */
export function moveBreakpointsWithEdits(stores: LessonStores): void {
  const { workspace, ui } = stores
  if (followed.has(workspace)) return
  followed.add(workspace)
  let { files } = workspace.getState()
  const move = (now: ProjectFiles): void => {
    const { breakpoints } = ui.getState()
    const moved = breakpoints.map((one) => ({ ...one, line: followLine(stores, { files }, one).line }))
    files = now
    if (moved.every(({ line }, i) => line === breakpoints[i]!.line)) return
    ui.setState({ breakpoints: [...new Map(moved.map((one) => [`${one.file}:${one.line}`, one])).values()] })
  }
  onChange(workspace, (state) => state.files, move)
}
