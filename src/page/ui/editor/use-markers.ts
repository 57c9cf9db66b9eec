import { useMemo } from 'react'
import {
  createProblemReader,
  serviceFailures,
  buildProblemMarkers,
  useDisplayedLog,
  useRun,
  useWorkspace,
  withPods,
  type ServiceFailure,
  type Marker,
} from '../../stores/index.ts'
import { exceptions, fold, type Exception } from '../../../views/reducers/index.ts'
import { exceptionMarkers } from './exception-markers.ts'
import { useDiagnostics } from './python/diagnostics-store.ts'
import { useKeyedMemo } from '../common/use-keyed-memo.ts'

/**
 * Problems in the learner's files: those of compose.yaml, and those that running services have reported. Lines that
 * Pyright already marks are left out.
 */
export function useMarkers(): readonly Marker[] {
  const compose = useRun((run) => run.problems)
  const lab = useRun(({ lab, events }) => withPods(lab, events))
  const files = useWorkspace((workspace) => workspace.files)
  const held = useRun((run) => run.held)
  const errors = useDiagnostics(({ errors }) => errors)
  const found = useFound()
  const raised = useRaised()
  return useMemo(
    () =>
      onceALine([...buildProblemMarkers(found, compose, files, lab), ...held, ...raised]).filter(
        (marker) => !errors.some((error) => isAtSameLine(error, marker)),
      ),
    [found, compose, files, lab, held, raised, errors],
  )
}

/** Returns the same problems, and Pyright's errors in the open files. */
export function useProblems(): readonly Marker[] {
  const markers = useMarkers()
  const errors = useDiagnostics(({ errors }) => errors)
  return useMemo(() => [...markers, ...errors], [markers, errors])
}

const isAtSameLine = (one: Marker, other: Marker): boolean => one.path === other.path && one.line === other.line

/** Keeps one marker per line. One file may hold back several services, and several may report the same syntax error. */
const onceALine = (markers: readonly Marker[]): Marker[] =>
  markers.filter((marker, i) => markers.findIndex((other) => isAtSameLine(other, marker)) === i)

/** Problems that stopped a service. They are dropped when it starts again. */
export function useServiceFailures(): readonly ServiceFailure[] {
  const lab = useRun(({ lab, events }) => withPods(lab, events))
  const files = useWorkspace((workspace) => workspace.files)
  const found = useFound()
  return useMemo(() => serviceFailures(found, files, lab), [found, files, lab])
}

function useFound() {
  const reader = useMemo(createProblemReader, [])
  const events = useDisplayedLog((log) => log.events)
  const version = useDisplayedLog((log) => log.version)
  return useKeyedMemo(() => reader.read(events), [reader, events, version])
}

/**
 * Returns the same array until a new exception is raised. Otherwise, each event of a busy lab would mark the code
 * again.
 */
function useRaised(): readonly Marker[] {
  const lab = useRun(({ lab, events }) => withPods(lab, events))
  const files = useWorkspace((workspace) => workspace.files)
  const events = useDisplayedLog((log) => log.events)
  useDisplayedLog((log) => log.version)
  const log = useMemo(() => fold(exceptions, events), [events])
  const seen = useMemo(() => new WeakMap<Exception, string>(), [])
  const view = log.at(events.length)
  const { changes } = view
  return useKeyedMemo(() => exceptionMarkers(view, files, lab, seen), [view, changes, files, lab, seen])
}
