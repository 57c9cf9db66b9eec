import { useMemo } from 'react'
import { buildProblemMarkers, useDisplayedLog, useLessonStores, useRun, useWorkspace, withPods } from '../lab/index.ts'
import type { Marker } from '../lab/index.ts'
import { followMarkers } from '../lab/stores/follow-line.ts'
import { exceptions, fold } from '../../views/reducers/index.ts'
import { exceptionMarkers } from './exception-markers.ts'
import { useDiagnostics } from './python/diagnostics-store.ts'
import { useFound } from './use-service-failures.ts'
import { useKeyedMemo } from '../shared/use-keyed-memo.ts'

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
  const stores = useLessonStores()
  const events = useDisplayedLog((log) => log.events)
  return useMemo(
    () =>
      onceALine(
        followMarkers(stores, events, [...buildProblemMarkers(found, compose, files, lab), ...held, ...raised]),
      ).filter((marker) => !errors.some((error) => isAtSameLine(error, marker))),
    [stores, events, found, compose, files, lab, held, raised, errors],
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
  const view = log.at(events.length)
  const { changes } = view
  return useKeyedMemo(() => exceptionMarkers(view, files, lab), [view, changes, files, lab])
}
