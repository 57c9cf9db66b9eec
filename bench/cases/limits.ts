import { folder } from '../../tests/cli/faultline.ts'
import type { Bench, Line, Rounds, Turns } from '../kit/bench.ts'
import { median, rounded } from '../kit/line.ts'
import { take, type Taken } from '../limits/command.ts'
import type { Row } from '../limits/row.ts'
import { ROWS } from '../limits/rows.ts'

const MINUTE = ['run', '.', '--for', '60s']

/** The sizes that are measured besides the usual one. */
interface Sizes {
  ten: number | null
  past: number | null
}

/** Measures a lab of the usual size, one ten times as large, and one beyond its limit. */
export function limitBench(name: string): Bench<Sizes> {
  const row = ROWS.find((one) => one.name === name)!
  const [, ten, past] = row.sizes
  return {
    name: `limits-${name}`,
    measures: `processor time of a whole command: ${row.what}`,
    against: 'ten times as much, and more than the limit',
    unit: 's',
    better: 'less',
    budget: row.past ? { text: 'reported', met: (line) => line['past_told'] === 'yes' } : null,
    rounds: 1,
    full: { ten, past },
    short: { ten: null, past: null },
    browser: false,
    table,
    measure: (plan) => measure(row, plan),
  }
}

async function measure(row: Row, { rounds, ten, past }: Turns & Sizes): Promise<Rounds> {
  const [usual] = row.sizes
  const taken: { usual: Taken[]; ten: Taken[] } = { usual: [], ten: [] }
  for (let round = 0; round < rounds; round++) {
    taken.usual.push(await done(row, usual))
    if (ten !== null) taken.ten.push(await done(row, ten))
  }
  const middle = (size: 'usual' | 'ten', what: (one: Taken) => number): number => rounded(median(taken[size].map(what)))
  const beyond = past === null ? null : await lab(row, past)
  return {
    ours: taken.usual.map(seconds),
    peer: [],
    extra: {
      what: row.what,
      usual: sized(row, usual),
      usual_mb: middle('usual', ({ mb }) => mb),
      ...(ten !== null && {
        ten_times: sized(row, ten),
        ten_times_s: middle('ten', seconds),
        ten_times_mb: middle('ten', ({ mb }) => mb),
      }),
      ...(beyond && {
        past: sized(row, past!),
        past_s: rounded(beyond.wallS),
        past_told: row.past!.test(beyond.output) ? 'yes' : 'no',
      }),
    },
  }
}

/** Returns processor time if the system reports it, and wall time otherwise. */
const seconds = ({ processorS, wallS }: Taken): number => (Number.isNaN(processorS) ? wallS : processorS)
const sized = ({ unit }: Row, size: number): string => `${size.toLocaleString('en-US')} ${unit}`

async function done(row: Row, size: number): Promise<Taken> {
  const taken = await lab(row, size)
  if (!row.done.test(taken.output))
    throw new Error(`${row.what}, ${sized(row, size)}: not done:\n${taken.output.slice(-2000)}`)
  return taken
}

async function lab(row: Row, size: number): Promise<Taken> {
  const { dir, remove } = folder(row.at(size) as Record<string, string>)
  try {
    return await take(dir, row.args?.(size) ?? MINUTE)
  } finally {
    remove()
  }
}

function table(lines: Line[]): string {
  const took = (line: Line, size: string, s: unknown): string =>
    line[size] === undefined
      ? ''
      : `${String(line[size])}: ${(s as number).toFixed(1)} s, ${Math.round(line[`${size}_mb`] as number).toLocaleString('en-US')} MB`
  const beyond = (line: Line): string =>
    line['past'] === undefined
      ? ''
      : `${String(line['past'])}: ${line['past_told'] === 'yes' ? 'reported' : 'NOT REPORTED'}, ${(line['past_s'] as number).toFixed(1)} s elapsed`
  const rows = lines.map((line) => [
    line['what'],
    took(line, 'usual', line.ours),
    took(line, 'ten_times', line['ten_times_s']),
    beyond(line),
  ])
  return [['what', 'usual', 'ten times', 'past the limit'], ['---', '---', '---', '---'], ...rows]
    .map((cells) => `| ${cells.join(' | ')} |`)
    .join('\n')
}
