import { useEffect, useRef, useState } from 'react'
import type { LabEvent } from '../../../contract/events.ts'
import type { TableChoice } from '../../../contract/table-inspection.ts'
import { databaseWrites } from '../../../views/reducers/index.ts'
import { isSkipping, useLessonStores, useRun, isLive } from '../../lab/index.ts'
import { useWholeView, type Moment } from '../../workbench/time/moment.ts'
import { nextReading, NO_READING, tableKey, type Reading, type Source } from './readings.ts'

/** The lab stands still during an inspection. So the next one waits `factor` times as long, within limits (ms). */
const REST = { factor: 5, least: 250, most: 3000 }

/** What an inspection is made for. It is repeated only if one of these changes. */
interface Occasion {
  server: string
  runId: string
  /** The event after which the tables may be different. SQLite logs nothing, so for it this names the latest step. */
  write: LabEvent | string
  /** What the learner has asked for. */
  wish: string
}

type Entry = Occasion & { reading: Reading; endedAt: number }

/**
 * Keeps the tables of the running lab's sources up to date, one inspection at a time. It does so in an effect, so a
 * hidden panel does nothing. Changing `refreshes` reads them again.
 */
export function useReadings(
  sources: readonly Source[],
  choiceOf: (server: string) => TableChoice,
  refreshes: number,
  moment: Moment,
): (server: string) => Reading {
  const { run } = useLessonStores()
  const runId = useRun((state) => state.runId)
  const live = useRun((state) => isLive(state) && !isSkipping(state))
  const steps = useRun((state) => state.clock.steps)
  const { latest } = useWholeView(databaseWrites, moment)
  const [entries, setEntries] = useState<ReadonlyMap<string, Entry>>(new Map())
  const entryOf = (server: string) => (entries.get(server)?.runId === runId ? entries.get(server) : undefined)

  const [due] = (live && moment.source.kind === 'run' ? sources : [])
    .flatMap(({ name: server, system }): Occasion[] => {
      const write = system === 'sqlite' ? `${steps} ${moment.events.length}` : moment.events[latest.get(server) ?? -1]
      const wish = `${refreshes} ${tableKey(choiceOf(server))}`
      const last = entryOf(server)
      return write === undefined || (last?.write === write && last.wish === wish)
        ? []
        : [{ server, runId, write, wish }]
    })
    .sort((a, b) => (entryOf(a.server)?.endedAt ?? 0) - (entryOf(b.server)?.endedAt ?? 0))
  const isAwaited = due !== undefined && entryOf(due.server)?.wish !== due.wish

  const work = useRef({ isBusy: false, restUntil: 0 }).current
  const inspect = useRef(async () => {})
  inspect.current = async () => {
    if (due === undefined) return
    const began = performance.now()
    work.isBusy = true
    const inspection = await run.getState().inspect(due.server, choiceOf(due.server))
    const endedAt = performance.now()
    work.isBusy = false
    // The sources take turns, so they share the least rest.
    work.restUntil =
      endedAt + Math.min(REST.most, Math.max(REST.least / sources.length, (endedAt - began) * REST.factor))
    // After Run again, rows count as new if the previous run did not have them.
    const { seen } = entries.get(due.server)?.reading ?? NO_READING
    const reading = nextReading(entryOf(due.server)?.reading ?? { ...NO_READING, seen }, inspection)
    setEntries((before) => new Map(before).set(due.server, { ...due, reading, endedAt }))
  }
  const isDue = due !== undefined
  useEffect(() => {
    if (!isDue || work.isBusy) return
    const timer = setTimeout(() => void inspect.current(), isAwaited ? 0 : work.restUntil - performance.now())
    return () => clearTimeout(timer)
  }, [isDue, isAwaited, entries, work])

  return (server) => (moment.source.kind === 'run' ? entryOf(server)?.reading : undefined) ?? NO_READING
}
