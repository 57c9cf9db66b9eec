import { PANELS, type LabEvent, type LinkMoment, type RunLink } from '../../shared/stores/contract.ts'
import type { RunLinks } from './ports.ts'
import type { RunState, RunStore } from './run/state.ts'
import type { UiStore } from './ui.ts'

/** How a replayed run compares with the shared one. */
export type ReplayStatus =
  | { kind: 'playing' }
  /** The link holds a project without a run. */
  | { kind: 'no-run' }
  /** The log is the shared one, byte for byte, up to the event that was shared. */
  | { kind: 'same' }
  /**
   * The event has the same position, time and kind, but the logs before it differ. `found`: the event is at another
   * position, because the libraries differ.
   */
  | { kind: 'similar'; found?: LabEvent }
  /** Another event happened there. */
  | { kind: 'differs'; found: LabEvent }
  /** The run ended before it reached that event. */
  | { kind: 'missing' }
  /** The replay reached its end. The link names no event. */
  | { kind: 'end' }

/** The largest difference in time (ns) that counts as the same event when the libraries differ. */
const NEAR = 100e6

/** Watches a replay, shows the shared event as soon as it happens, and reports whether it is the same. */
export function watchReplay(
  link: RunLink,
  run: RunStore,
  ui: UiStore,
  links: Pick<RunLinks, 'hashLog' | 'sandbox'>,
  tell: (arrival: ReplayStatus) => void,
): () => void {
  const { moment } = link
  let log: readonly LabEvent[] | null = null
  let told = false

  const arrive = (arrival: ReplayStatus) => {
    told = true
    tell(arrival)
  }
  const look = (state: RunState) => {
    if (state.events !== log) {
      log = state.events
      told = false
      tell({ kind: 'playing' })
    }
    const event = moment === undefined ? undefined : state.events[moment.seq]
    if (told) return
    if (moment !== undefined && (links.sandbox !== link.sandbox || link.hasStandIns) && !isAt(event, moment)) {
      if (!isOver(state, link) && (state.events.at(-1)?.t ?? 0) <= moment.t + NEAR) return
      const found = nearest(state.events, moment)
      if (found !== undefined) {
        show(found)
        arrive({ kind: 'similar', found })
        return
      }
    }
    if (moment !== undefined && event !== undefined) {
      told = true
      show(event)
      void compare(event, state.events)
    } else if (isOver(state, link)) arrive(moment === undefined ? { kind: 'end' } : { kind: 'missing' })
  }
  const show = ({ seq, t }: LabEvent) => {
    const { panel, isPast = true } = link.project?.view ?? {}
    ui.getState().showPanel(PANELS.find((id) => id === panel) ?? 'events')
    if (isPast) ui.getState().select(seq, t)
  }
  const compare = async (event: LabEvent, events: readonly LabEvent[]) => {
    const { seq, hash } = moment!
    const isThere = isAt(event, moment!)
    const isSame = isThere && (await links.hashLog(events, seq + 1)) === hash
    if (events === log)
      arrive(isSame ? { kind: 'same' } : isThere ? { kind: 'similar' } : { kind: 'differs', found: event })
  }
  const ofFigure = PANELS.find((id) => id === link.figure)
  if (ofFigure) ui.getState().showPanel(ofFigure)
  return run.subscribe(look)
}

const isAt = (event: LabEvent | undefined, { t, kind }: LinkMoment): boolean => event?.t === t && event.kind === kind

/** The event of that kind that is closest to the moment. */
function nearest(events: readonly LabEvent[], { t, kind }: LinkMoment): LabEvent | undefined {
  const away = (event: LabEvent) => Math.abs(event.t - t)
  return events.filter((event) => event.kind === kind && away(event) <= NEAR).sort((a, b) => away(a) - away(b))[0]
}

/** The replay has reached its end, or cannot reach it. */
function isOver({ status, clock, problems }: RunState, { until }: RunLink): boolean {
  if (status === 'ended' || status === 'failed') return true
  return status === 'idle' ? problems.length > 0 : status === 'paused' && clock.now >= until
}
