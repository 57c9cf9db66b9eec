import type { ClockState, LabEvent, RunListener } from '../../../shared/stores/contract.ts'
import type { RunContext } from './context.ts'
import type { Lifecycle } from './lifecycle.ts'
import { divergedFrom } from './time-travel.ts'

interface Handlers {
  clock(clock: ClockState): void
  /** Somebody other than this page has stopped the run. */
  stoppedElsewhere?(): void
}

/** Gives the store an empty log, and returns the listener that fills it until the run is replaced. */
export function createRunListener(
  { get, set, sockets }: RunContext,
  lifecycle: Lifecycle,
  handlers: Handlers,
): RunListener {
  let log: LabEvent[] = []
  set({ events: log, version: get().version + 1 })
  return {
    events(batch) {
      if (lifecycle.isReplaced) return
      for (const event of batch) log.push(event)
      set({ version: get().version + 1 })
    },
    clock(clock) {
      if (!lifecycle.isReplaced) handlers.clock(clock)
    },
    returned(count) {
      const goal = lifecycle.arrive()
      if (goal === null) return
      const { events, clock, left, version } = get()
      log = goal.log.slice(0, count)
      set({
        events: log,
        version: version + 1,
        reload: null,
        clock: { ...clock, now: goal.t },
        left: divergedFrom([...left, { events, now: clock.now, leftFor: goal.t }], log),
      })
    },
    socket(socket, news) {
      if (!lifecycle.isReplaced) sockets.heard(socket, news)
    },
    ended(summary) {
      if (lifecycle.isReplaced) return
      const isUnexpected = lifecycle.run !== null
      lifecycle.end()
      sockets.forget()
      set({ summary, status: 'ended' })
      if (isUnexpected && summary.reason === 'stopped') handlers.stoppedElsewhere?.()
    },
  }
}
