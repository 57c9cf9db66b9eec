import os from 'node:os'
import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'
import type { Bench, Line } from './bench.ts'
import { extrasOf, number, shown } from './table.ts'

/** The page that holds the figures. */
export const FIGURES = path.join(ROOT, 'docs/contributing/BENCHMARKS.md')

export interface Measured {
  bench: Bench
  line: Line
}

/**
 * Describes the date and how busy the machine was. The load of the last minute comes mostly from the benchmark itself.
 */
export const conditions = (now: Date, load = os.loadavg()[0]!): string =>
  `${now.toISOString().slice(0, 10)}, load ${number(load)}`

/**
 * Writes new figures into docs/contributing/BENCHMARKS.md. The rows of other benchmarks stay, each with the day of its measurement.
 * `order`: the names of all benchmarks.
 */
export function recordIn(page: string, measured: readonly Measured[], when: string, order: readonly string[]): string {
  const own = Map.groupBy(
    measured.filter(({ bench }) => bench.table !== undefined),
    ({ bench }) => bench.table!,
  )
  const shared = between(page, 'figures', (rows) => {
    const known = new Map(
      rows.split('\n').flatMap((row) => {
        const name = /^\| `([^`]+)` \|/.exec(row)?.[1]
        return name === undefined ? [] : [[name, row] as const]
      }),
    )
    for (const one of measured) if (one.bench.table === undefined) known.set(one.line.name, rowOf(one, when))
    return [HEAD, ...order.flatMap((name) => known.get(name) ?? [])].join('\n')
  })
  return [...own].reduce(
    (text, [table, ofIt]) =>
      between(text, 'limits', () => `${table(ofIt.map(({ line }) => line))}\n\nMeasured on ${when}.`),
    shared,
  )
}

const HEAD = '| name | ours | peer | ratio | budget | also | measured on |\n|---|---|---|---|---|---|---|'

function rowOf({ bench, line }: Measured, when: string): string {
  const budget = bench.budget === null ? '' : `${bench.budget.text}: ${bench.budget.met(line) ? 'met' : 'missed'}`
  const cells = [
    `\`${line.name}\``,
    shown(line.ours, line.unit),
    line.peer === null ? '' : shown(line.peer, line.unit),
    line.ratio === null ? '' : number(line.ratio),
    budget,
    extrasOf(line),
    when,
  ]
  return `| ${cells.join(' | ')} |`
}

/** Changes the text between `<!-- NAME -->` and `<!-- end -->`. */
function between(page: string, name: string, change: (text: string) => string): string {
  const mark = `<!-- ${name} -->`
  const begin = page.indexOf(mark) + mark.length
  const end = page.indexOf('<!-- end -->', begin)
  if (begin < mark.length || end < 0)
    throw new Error(`docs/contributing/BENCHMARKS.md has no place for the figures: <!-- ${name} --> and <!-- end -->`)
  return `${page.slice(0, begin)}\n${change(page.slice(begin, end))}\n${page.slice(end)}`
}
