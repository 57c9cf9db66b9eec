import { useMemo } from 'react'
import type { LabEvent } from '../../../contract/events.ts'
import type { Ns } from '../../../lib/time.ts'
import { useLessonStores, useRun, useViewedLog, isLive, type LogSource } from '../../lab/index.ts'
import { countAt, fold, createFoldSnapshots } from '../../../views/reducers/index.ts'
import type { Fold, Reducer, View } from '../../../views/reducers/index.ts'
import { useViewPosition } from './InTurn.tsx'

/** The log and the moment that the panels show. */
export interface Moment {
  source: LogSource
  events: readonly LabEvent[]
  version: number
  /** The moment in view, and the end of the log. */
  now: Ns
  end: Ns
  /** The number of events up to that moment. */
  count: number
  /** The moment is before the log's end. */
  past: boolean
  /** True at the end of the live run's log; false for the past and for a check's world. */
  live: boolean
}

/** Returns the same object until the moment or its log changes. */
export function useMoment(): Moment {
  const { source, events, version, end } = useViewedLog()
  const { cursor, selectedSeq } = useViewPosition()
  const count = countEventsUpTo(events, cursor, selectedSeq)
  const past = cursor !== null && (cursor < end || count < events.length)
  const now = past ? cursor : end
  return useMemo(
    () => ({ source, events, version, now, end, count, past, live: !past && source.kind === 'run' }),
    [source, events, version, now, end, count, past],
  )
}

/** Returns a name for the log in view. Another run, or another check, has another one. */
export function useLogName({ source }: Pick<Moment, 'source'>): string {
  const runId = useRun((run) => run.runId)
  return source.kind === 'check' ? `${source.id} ${source.seed}` : `${runId} ${source.kind}`
}

/**
 * Returns the number of events up to a moment. Several events may share it; a selected one then counts as the last that
 * has happened. `seq` counts from 0.
 */
export function countEventsUpTo(events: readonly LabEvent[], cursor: Ns | null, selected: number | null): number {
  if (cursor === null) return events.length
  if (selected !== null && events[selected]?.t === cursor) return selected + 1
  return countAt(events, cursor)
}

/**
 * All panels share the folds of a log. The past has a separate fold, so that looking back does not restart the live
 * view. It begins at states that the live fold has saved on its way.
 */
const folds = new WeakMap<readonly LabEvent[], Map<unknown, Record<'now' | 'past', Fold<View>>>>()

function sharedFold<S extends View>(reducer: Reducer<S>, events: readonly LabEvent[], when: 'now' | 'past'): Fold<S> {
  let ofLog = folds.get(events)
  if (!ofLog) folds.set(events, (ofLog = new Map()))
  let found = ofLog.get(reducer)
  if (!found) {
    const kept = createFoldSnapshots<S>()
    ofLog.set(
      reducer,
      (found = { now: fold(reducer, events, kept), past: fold(reducer, events, kept) } as unknown as Record<
        'now' | 'past',
        Fold<View>
      >),
    )
  }
  return found[when] as unknown as Fold<S>
}

/**
 * Reads the next events of a log into a view model before a panel needs it. Returns false once it has read them all.
 */
export function foldAhead<S extends View>(reducer: Reducer<S>, events: readonly LabEvent[], most: number): boolean {
  const ahead = sharedFold(reducer, events, 'now')
  ahead.at(Math.min(events.length, ahead.taken() + most))
  return ahead.taken() < events.length
}

/**
 * Returns a view model at the moment in view. Its object may stay the same while its content changes; see `version`.
 */
export function useView<S extends View>(reducer: Reducer<S>, moment: Moment): S {
  const when = moment.count < moment.events.length ? 'past' : 'now'
  return sharedFold(reducer, moment.events, when).at(moment.count)
}

/** Returns a view model of the whole log so far, whatever moment is in view. */
export const useWholeView = <S extends View>(reducer: Reducer<S>, { events }: Pick<Moment, 'events'>): S =>
  wholeView(reducer, events)

/** The same outside of a component, or where a component needs it only sometimes. */
export const wholeView = <S extends View>(reducer: Reducer<S>, events: readonly LabEvent[]): S =>
  sharedFold(reducer, events, 'now').at(events.length)

export interface LabStatus {
  /** Commands have an effect: a lab is running, and the panels show its present or a moment to which it can go back. */
  canAct: boolean
  running: boolean
  /** Why a command would have no effect, in words; '' if it would. */
  why: string
}

export function useLabStatus({ live, source }: Pick<Moment, 'live' | 'source'>): LabStatus {
  const { shared } = useLessonStores()
  const status = useRun((run) => run.status)
  const canGoBack = useRun((run) => run.canGoBack)
  const running = isLive({ status })
  const isOfCheck = source.kind === 'check'
  return useMemo(() => {
    const reason = isOfCheck
      ? 'This is a recording of a check, so you cannot act in it.'
      : shared
        ? 'A shared run cannot be changed.'
        : 'A lab outside this page cannot go back in time.'
    const why = !running
      ? 'The lab is not running.'
      : live || (canGoBack && !isOfCheck)
        ? ''
        : `You are viewing an earlier moment. Go back to now first. ${reason}`
    return { canAct: why === '', running, why }
  }, [running, live, canGoBack, isOfCheck, shared])
}
