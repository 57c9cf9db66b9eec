import type { EventOf, LabEvent } from '../../../src/contract/events.ts'
import { computePeriodBill, ledger, type Bill } from '../../../src/views/cost/index.ts'
import { MS } from '../../../src/lib/time.ts'
import { script } from '../reducers/events.ts'

type Settings = Omit<EventOf<'function.settings'>, 'seq' | 't' | 'process' | 'kind'>

/** Writes the log of one function by hand. Times are in milliseconds. */
export function functionLog(settings: Settings, name = 'hello', log = script()) {
  let ids = 0
  log.start(0, name)
  log.add(0, name, 'function.settings', settings)
  const run = (
    from: number,
    durationMs: number,
    {
      environment = `${name}-1`,
      id = `${name} ${++ids}`,
      ...more
    }: {
      environment?: string
      computedMs?: number
      id?: string
      initMs?: number
      usedMb?: number
      outcome?: 'ok' | 'error'
    } = {},
  ) => {
    const { initMs, usedMb, outcome = 'ok', computedMs } = more
    log.add(from, name, 'function.start', { id, environment, ...(initMs !== undefined && { initMs }) })
    log.add(from + durationMs, name, 'function.end', {
      id,
      environment,
      outcome,
      durationMs,
      billedMs: Math.ceil(durationMs),
      memoryMb: settings.memoryMb,
      ...(usedMb !== undefined && { usedMb }),
      ...(computedMs !== undefined && { aside: { computed: computedMs * MS } }),
    })
  }
  return { log, run }
}

/** The events in the order of their times, as a run writes them. */
export const ordered = (events: readonly LabEvent[]): LabEvent[] => events.toSorted((a, b) => a.t - b.t)

export const billAfter = (events: readonly LabEvent[], ms: number, from = 0): Bill =>
  computePeriodBill(ledger.apply(ledger.create(), ordered(events)), from * MS, ms * MS)
