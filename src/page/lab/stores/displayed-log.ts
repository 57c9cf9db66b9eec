import { createStore, type StoreApi } from 'zustand/vanilla'
import type { LabEvent, Ns } from '../../shared/stores/contract.ts'
import type { Timers } from '../../shared/stores/ports.ts'
import { isSkipping, type RunState } from './run/state.ts'
import { commonPrefixLength } from './run/time-travel.ts'

/** The run as the panels show it. It lags behind the run itself if drawing takes longer than a frame. */
export interface DisplayedLog {
  /** Append-only, and the same array during a run. */
  events: readonly LabEvent[]
  /** Grows whenever `events` does. */
  version: number
  now: Ns
}

/** The page's animation frames, and its clock (ms of wall time). */
export interface Frames extends Timers {
  next(action: () => void): () => void
  /** Calls back once the browser has drawn the result of an action. */
  soon(action: () => void): void
  now(): number
}

/** For each ms spent on drawing the run, this many are kept free for typing, scrolling and the dots on the map. */
const REST = 2
/**
 * While a sitting skips ahead, the lab needs the processor more than the panels do. They are drawn after so many ms.
 */
const WHILE_SKIPPING = 3000
/**
 * An unattended page is drawn at most once in so many ms. That is just under the second between two reports of an
 * unattended run, so that none of them has to wait.
 */
const WHILE_UNATTENDED = 900
/** The same while the learner waits for checks, which need the processor more than the panels do. */
const WHILE_CHECKING = 250
/**
 * The most that one frame passes on, in characters of output: some thousands of lines, which the panels process in a
 * few ms. A long log comes in many pieces (SPEC L2), so it is spread over several frames and delays none.
 */
const PIECE = 32 * 1024
/** The size, in characters, that any other event counts as. */
const EVENT = 4

type RunLog = Pick<RunState, 'events' | 'clock'>

/**
 * Passes a run on to the panels, at most once a frame. A busy lab sends a batch of events thirty times a second, and
 * each redraws every panel. If that takes long, the next batch waits longer, so the page stays responsive.
 */
export function createDisplayedLog(
  run: StoreApi<RunState>,
  frames: Frames,
  isChecking = (): boolean => false,
): { store: StoreApi<DisplayedLog>; connect(): () => void } {
  let source: readonly LabEvent[] = []
  let taken: LabEvent[] = []
  const take = ({ events, clock }: RunLog): DisplayedLog => {
    if (events !== source) {
      source = events
      // A run that has gone back to an earlier moment keeps the events before that moment.
      taken = taken.slice(0, commonPrefixLength(taken, events))
    }
    for (const end = endOfPiece(events, taken.length); taken.length < end;) taken.push(events[taken.length]!)
    const all = taken.length === events.length
    return { events: taken, version: taken.length, now: all ? clock.now : (taken.at(-1)?.t ?? 0) }
  }

  const store = createStore<DisplayedLog>()(() => take(run.getState()))
  let restUntil = 0
  let drawnAt = -Infinity
  let cancel: (() => void) | null = null
  let cancelWait: (() => void) | null = null

  const beat = () => {
    cancel = null
    const began = frames.now()
    if (began < restUntil) return schedule()
    drawnAt = began
    store.setState(take(run.getState()))
    frames.soon(() => {
      const ended = frames.now()
      restUntil = ended + REST * (ended - began)
    })
    if (taken.length < source.length && !isSkipping(run.getState())) schedule()
  }
  const schedule = () => {
    cancel ??= frames.next(beat)
  }
  const changed = () => {
    const { events, clock, isUnattended } = run.getState()
    if (events !== source && events.length > 0) store.setState(take(run.getState()))
    // No frame is needed to end this wait: a lab that skips ahead keeps sending news.
    if (isSkipping(run.getState()) && frames.now() < drawnAt + WHILE_SKIPPING) return
    if (events === source && events.length === taken.length && clock.now === store.getState().now) return
    const pause = isUnattended ? WHILE_UNATTENDED : isChecking() ? WHILE_CHECKING : 0
    const wait = drawnAt + pause - frames.now()
    if (wait <= 0) return schedule()
    cancelWait ??= frames.after(wait, () => {
      cancelWait = null
      changed()
    })
  }
  return {
    store,
    connect() {
      changed()
      const unsubscribe = run.subscribe(changed)
      return () => {
        unsubscribe()
        cancel?.()
        cancelWait?.()
        cancel = cancelWait = null
      }
    },
  }
}

function endOfPiece(events: readonly LabEvent[], from: number): number {
  let end = from
  for (let room = PIECE; end < events.length && room > 0; end++) room -= weightOf(events[end]!)
  return end
}

const weightOf = (event: LabEvent): number =>
  event.kind === 'stdout' || event.kind === 'stderr' ? Math.max(EVENT, event.text.length) : EVENT
