import { createContext, useContext, useEffect, useMemo, useSyncExternalStore, type ReactNode } from 'react'
import { useStore } from 'zustand/react'
import type { StoreApi } from 'zustand/vanilla'
import { namesOfChecks } from '../../contract/check-names.ts'
import { logKey, type ChecksState } from './stores/checks.ts'
import { selectPytestFiles, selectTextFiles, type LabEvent, type Lesson, type Ns } from '../shared/stores/contract.ts'
import { createDisplayedLog, type DisplayedLog, type Frames } from './stores/displayed-log.ts'
import { isStarting, type RunState } from './stores/run/state.ts'
import { isOwnProject, type LessonStores } from './stores/lesson-stores.ts'
import type { LogSource, UiState } from './stores/ui.ts'
import type { WorkspaceState } from './stores/workspace.ts'
import { pageTimers } from '../shared/hooks.tsx'

const LessonContext = createContext<LessonStores | null>(null)
const DisplayedLogContext = createContext<StoreApi<DisplayedLog> | null>(null)

/** False in a part of the page that is folded away. Its components do not follow the run until it is shown again. */
export const IsShown = createContext(true)

const pageFrames: Frames = {
  ...pageTimers,
  next(action) {
    const frame = requestAnimationFrame(action)
    return () => cancelAnimationFrame(frame)
  },
  // React renders before the next task, so this runs after it.
  soon: (action) => void setTimeout(action, 0),
  now: () => performance.now(),
}

export function LessonStoresProvider({ stores, children }: { stores: LessonStores; children: ReactNode }) {
  const displayed = useMemo(
    () => createDisplayedLog(stores.run, pageFrames, () => stores.checks.getState().status === 'running'),
    [stores],
  )
  useEffect(() => displayed.connect(), [displayed])
  return (
    <LessonContext value={stores}>
      <DisplayedLogContext value={displayed.store}>{children}</DisplayedLogContext>
    </LessonContext>
  )
}

/** The vanilla stores of the open lesson, for event handlers that only want to read or act once. */
export function useLessonStores<Stores extends LessonStores = LessonStores>(): Stores {
  const stores = useContext(LessonContext)
  if (stores === null) throw new Error('Lesson hooks need a <LessonStoresProvider> above them')
  return stores as Stores
}

export const useWorkspace = <T,>(select: (state: WorkspaceState) => T): T =>
  useStore(useLessonStores().workspace, select)
export const useRun = <T,>(select: (state: RunState) => T): T => useStore(useLessonStores().run, select)
export const useChecks = <T,>(select: (state: ChecksState) => T): T => useStore(useLessonStores().checks, select)
export const useUi = <T,>(select: (state: UiState) => T): T => useStore(useLessonStores().ui, select)
/** The number of checks before any has run: those of the lesson, or those that the project contains now. */
export function useCheckCount(): number {
  const stores = useLessonStores()
  const isOwn = isOwnProject(stores)
  return useWorkspace(
    (workspace) =>
      namesOfChecks(isOwn ? selectTextFiles(selectPytestFiles(workspace.files)) : stores.lesson.checks).length,
  )
}

export const useLesson = (): Lesson => useLessonStores().lesson

interface ViewedLog {
  source: LogSource
  /** Append-only. It stays the same array while `version` only grows. */
  events: readonly LabEvent[]
  version: number
  /** Virtual time at the log's end. */
  end: Ns
}

const NONE: readonly LabEvent[] = []

/** The run's log and clock, updated only as fast as the page can draw them. */
export function useDisplayedLog<T>(select: (log: DisplayedLog) => T): T {
  const store = useContext(DisplayedLogContext)
  if (store === null) throw new Error('Lesson hooks need a <LessonStoresProvider> above them')
  const read = () => select(store.getState())
  return useSyncExternalStore(useContext(IsShown) ? store.subscribe : ignoreChanges, read, read)
}

const ignoreChanges = () => () => {}

/**
 * True if Run was pressed but the panels have no event of the lab yet. All parts of the page use this, so that they
 * change in the same frame.
 */
export function useStarting(): boolean {
  const starting = useRun(isStarting)
  const isRunning = useRun((run) => run.status === 'running')
  const isHeardOf = useDisplayedLog((log) => log.events.length > 0)
  return starting || (isRunning && !isHeardOf)
}

/** The log that the panels show: the run's, or that of a failed check that the learner has opened. */
export function useViewedLog(): ViewedLog {
  const source = useUi((ui) => ui.source)
  const events = useDisplayedLog((log) => log.events)
  const version = useDisplayedLog((log) => log.version)
  const now = useDisplayedLog((log) => log.now)
  const other = useOtherLog()
  if (other === null) return { source, events, version, end: now }
  const end = source.kind === 'left' ? source.run.now : (other.at(-1)?.t ?? 0)
  return { source, events: other, version: other.length, end }
}

/** Answers a question about the log in view. The component renders again only when the answer changes. */
export function useViewedLogHas(test: (events: readonly LabEvent[]) => boolean): boolean {
  const other = useOtherLog()
  return useDisplayedLog((log) => test(other ?? log.events))
}

/** The log in view; null if it is the run's. */
function useOtherLog(): readonly LabEvent[] | null {
  const source = useUi((ui) => ui.source)
  const logs = useChecks((checks) => checks.logs)
  if (source.kind === 'run') return null
  return source.kind === 'left' ? source.run.events : (logs.get(logKey(source.id, source.seed)) ?? NONE)
}

/** Virtual time at the end of the log that is viewed, for handlers that need it once. */
export const getLogEndTime = (source: LogSource, run: Pick<RunState, 'clock'>, checks: Pick<ChecksState, 'logs'>): Ns =>
  source.kind === 'run'
    ? run.clock.now
    : source.kind === 'left'
      ? source.run.now
      : (checks.logs.get(logKey(source.id, source.seed))?.at(-1)?.t ?? 0)
