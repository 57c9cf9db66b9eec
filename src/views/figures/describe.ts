import type { Arrow, Drawing, DrawingOf, DrawnCall, Level, Ms, TimeMark } from '../../contract/figure.ts'
import { groupBy } from '../../lib/group-by.ts'
import { countText, msText, whoText } from '../reducers/units.ts'
import { countInProgress } from './levels.ts'

/** [D94] A drawing in words: a summary, and a table with its numbers. */
export interface Description {
  summary: string
  columns: string[]
  rows: string[][]
}

/** The calls that begin in one interval. */
export interface Bin {
  at: Ms
  calls: DrawnCall[]
}

export const listBins = (calls: readonly DrawnCall[], width: Ms): Bin[] =>
  [...groupBy(calls, ({ start }) => Math.floor(start / width))]
    .map(([i, own]) => ({ at: i * width, calls: own }))
    .sort((a, b) => a.at - b.at)

export const listLevels = (drawing: DrawingOf<'backlog' | 'calls in progress'>): Level[] =>
  drawing.is === 'backlog' ? drawing.levels : countInProgress(drawing.calls)

export const timeText = (ms: Ms): string => (ms < 1 ? `${Number(ms.toFixed(1))} ms` : msText(ms))

/** Such as "503", or "20 × 201, 40 × 503". */
export const resultsText = (calls: readonly DrawnCall[]): string =>
  [...groupBy(calls, ({ result }) => result)]
    .map(([result, { length }]) => (calls.length === 1 ? result : `${length} × ${result}`))
    .join(', ')

/** Such as "300 ms", or "300 ms to 3 s". */
export function durationsText(calls: readonly DrawnCall[]): string {
  const all = calls.map(({ start, end }) => end - start)
  const [least, most] = [Math.min(...all), Math.max(...all)]
  return most - least <= Math.max(0.02 * most, 0.5) ? timeText(most) : `${timeText(least)} to ${timeText(most)}`
}

/** `bin`: the width of a bar, in a chart of calls. */
export function describeDrawing(drawing: Drawing, bin: Ms): Description {
  const described = describeData(drawing, bin)
  return { ...described, summary: [described.summary, ...drawing.marks.map(markText)].join(' ') }
}

const markText = ({ at, until, label }: TimeMark): string =>
  until === undefined
    ? `At ${timeText(at)}: ${label}.`
    : `The fault “${label}” is active from ${timeText(at)} to ${timeText(until)}.`

function describeData(drawing: Drawing, bin: Ms): Description {
  switch (drawing.is) {
    case 'calls': {
      const bins = listBins(drawing.calls, bin)
      const most = Math.max(0, ...bins.map(({ calls }) => calls.length))
      const spread = ` They begin between ${timeText(bins[0]?.at ?? 0)} and ${timeText((bins.at(-1)?.at ?? 0) + bin)}, at most ${most} in ${timeText(bin)}.`
      return {
        summary: `${callsText(drawing)}${most === 0 ? '' : spread}`,
        columns: ['From', `Calls in ${timeText(bin)}`, 'Results'],
        rows: bins.map(({ at, calls }) => [timeText(at), String(calls.length), resultsText(calls)]),
      }
    }
    case 'response times':
      return {
        summary: `${callsText(drawing)}${drawing.calls.length === 0 ? '' : ` Response time: ${durationsText(drawing.calls)}.`}`,
        columns: ['Sent at', 'Took', 'Results'],
        rows: [...groupBy(drawing.calls, (call) => `${timeText(call.start)} ${durationsText([call])}`).values()].map(
          (calls) => [timeText(calls[0]!.start), durationsText(calls), resultsText(calls)],
        ),
      }
    case 'calls in progress':
      return describeLevels(countInProgress(drawing.calls), 'In progress', `${callsText(drawing)} Calls in progress`)
    case 'backlog':
      return describeLevels(drawing.levels, 'Messages', `Unsettled messages in ${drawing.channel}`)
    case 'sequence':
      return {
        summary: `${drawing.arrows.map(arrowText).join('; ') || 'Nothing is sent'}.`,
        columns: ['At', 'From', 'To', 'What'],
        rows: drawing.arrows.map((one) => [timeText(one.at), whoText(one.from), whoText(one.to), arrowLabel(one)]),
      }
    case 'trace':
      return {
        summary: drawing.rows
          .map(
            ({ service, name, calls }) => `${name} at ${service}: ${resultsText(calls)}, in ${durationsText(calls)}.`,
          )
          .join(' '),
        columns: ['Call', 'From', 'Took', 'Result'],
        rows: drawing.rows.flatMap(({ service, name, calls }) =>
          calls.map((call) => [`${service}: ${name}`, timeText(call.start), tookText(call), call.result]),
        ),
      }
  }
}

const tookText = (call: DrawnCall): string =>
  `${durationsText([call])}${call.taken === undefined ? '' : `, ${timeText(call.taken - call.start)} of it queued`}`

const callsText = ({ service, calls }: { service: string; calls: DrawnCall[] }): string =>
  `${countText(calls.length, 'call')} to ${service}${calls.length === 0 ? '' : `: ${resultsText(calls)}`}.`

export const arrowLabel = ({ label, is }: Arrow): string => (is === 'missing' ? `no response: ${label}` : label)

const arrowText = (arrow: Arrow): string =>
  `${timeText(arrow.at)}, ${whoText(arrow.from)} to ${whoText(arrow.to)}: ${arrowLabel(arrow)}`

function describeLevels(levels: Level[], column: string, subject: string): Description {
  const [peakAt, peak] = levels.reduce((most, level) => (level[1] > most[1] ? level : most))
  const [lastAt, last] = levels.at(-1)!
  return {
    summary: `${subject}: at most ${peak}, at ${timeText(peakAt)}, and ${last} from ${timeText(lastAt)} on.`,
    columns: ['From', column],
    rows: levels.map(([at, count]) => [timeText(at), String(count)]),
  }
}
