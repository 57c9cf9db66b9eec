import { formatThousands, SERVER_LIMITS } from '../../../contract/limits.ts'
import { seriesLine, timeLine, valueLine } from '../../../contract/prometheus-samples.ts'
import { isEnd, Store } from '../../../protocols/promql/store.ts'
import { explainOnce } from '../../explain-once.ts'
import type { ServerIo } from '../../server.ts'
import type { State } from './state.ts'

const TOO_MANY = `Prometheus has reached the ${formatThousands(SERVER_LIMITS.samples)} samples that it keeps in a lab. From now on it drops the older half of each series whenever it is full, and the Metrics panel gets no new values. Scrape fewer series, or less often.`

/** Passes new samples on to the event log, and keeps both the log and the store within the lab's limit. */
export function logSamples(io: ServerIo, state: State): void {
  if (!state.isPastLimit) logNew(io, state)
  let count = 0
  for (const { times } of state.series.values()) count += times.length
  if (count <= SERVER_LIMITS.samples) return
  new Store(state.series).dropOldest()
  state.isPastLimit = true
  explainOnce(io, state, 'limit', TOO_MANY)
}

/** Adds what was stored since the last time to the event log. A series is numbered by its place in the store. */
function logNew(io: ServerIo, { series, told }: State): void {
  const lines = new Map<number, string[]>()
  const say = (time: number, line: string): void => {
    const others = lines.get(time)
    if (others) others.push(line)
    else lines.set(time, [line])
  }
  let number = 0
  for (const stored of series.values()) {
    const { labels, times, values } = stored
    const from = told[number] ?? 0
    if (from === 0 && times.length > 0) say(times[0]!, seriesLine(number, labels))
    for (let i = from; i < times.length; i++) say(times[i]!, valueLine(number, isEnd(stored, i) ? null : values[i]!))
    told[number++] = times.length
  }
  if (lines.size > 0) io.recorded([...lines].flatMap(([time, of]) => [timeLine(time), ...of]).join('\n'))
}

/** What the process before this one has told already. */
export const countLoggedSamples = (series: State['series']): number[] =>
  [...series.values()].map(({ times }) => times.length)
