import fs from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { DIST } from '../src/node/system/paths.ts'
import { build } from '../tools/build.ts'
import { setup } from '../tools/setup.ts'
import { CASES, GROUPS, namesOf } from './cases.ts'
import type { Bench, Line } from './kit/bench.ts'
import { linesOf } from './kit/child.ts'
import { lineOf } from './kit/line.ts'
import { conditions, FIGURES, recordIn, type Measured } from './kit/record.ts'
import { tablesOf } from './kit/table.ts'
import { MissingPeer, NO_PEER } from './peers/missing.ts'

/** `npm run bench`: measures our side and the peer in the same run. docs/contributing/BENCHMARKS.md has the options. */
const SELF = fileURLToPath(import.meta.url)

/** The options that replace a benchmark's own sizes. */
const NUMBERS = ['rounds', 'minutes', 'learners', 'kills', 'gigabytes'] as const
const TEXTS = ['site', 'only'] as const

async function prepare(benches: Bench[], short: boolean): Promise<void> {
  if (benches.some((bench) => bench.browser))
    await build({ forHosts: !short && benches.some((bench) => bench.forHosts) })
  else await setup()
}

/** `npm start` and `npm test` leave out the slow compression, so their site is a far larger download. */
function checkBuild(benches: Bench[], short: boolean): void {
  const bench = benches.find(({ forHosts }) => forHosts)
  if (bench === undefined || fs.existsSync(path.join(DIST, 'sandbox', 'first.xz'))) return
  const problem = `${bench.name} measures a site that is built for hosts, and dist/ is not.`
  if (!short) throw new Error(`${problem} Run npm run build first, or leave out --as-is.`)
  process.stderr.write(`${problem} The short form uses it as it is.\n`)
}

/**
 * Runs a single benchmark in this process. Several run in separate processes, so that none is affected by another's
 * memory.
 */
async function* measure(
  benches: Bench[],
  {
    short,
    peer,
    ...flags
  }: Record<'short' | 'peer', boolean> & Partial<Record<(typeof NUMBERS | typeof TEXTS)[number], string>>,
): AsyncGenerator<Measured> {
  const given = [...NUMBERS, ...TEXTS].flatMap((name) =>
    flags[name] === undefined ? [] : [[name, flags[name]] as const],
  )
  for (const bench of benches) {
    process.stderr.write(`${bench.name}: ${bench.measures}\n`)
    if (benches.length === 1) {
      const plan = short
        ? { rounds: 1, warmUp: false, ...bench.short }
        : { rounds: bench.rounds, warmUp: true, ...bench.full }
      const chosen = Object.fromEntries(
        given.map(([name, n]) => [name, (TEXTS as readonly string[]).includes(name) ? n : Number(n)]),
      )
      const withPeer = peer || !bench.startsPeer
      yield { bench, line: lineOf(bench, await bench.measure({ ...plan, withPeer, ...chosen })) }
      continue
    }
    const more = [
      ...given.map(([name, n]) => `--${name}=${n}`),
      ...(short ? ['--short'] : []),
      ...(peer ? [] : ['--no-peer']),
    ]
    const [printed = 'null'] = await linesOf(SELF, [bench.name, '--json', '--as-is', ...more])
    yield { bench, line: JSON.parse(printed) as Line }
  }
}

function record(measured: Measured[]): void {
  const page = fs.readFileSync(FIGURES, 'utf8')
  fs.writeFileSync(FIGURES, recordIn(page, measured, conditions(new Date()), Object.keys(CASES)))
}

async function list(): Promise<void> {
  console.log(
    'npm run bench -- NAME... [--json] [--rounds N] [--minutes N] [--learners N] [--kills N] [--gigabytes N] [--site DIR] [--only PATTERN] [--short [--no-peer]] [--as-is] [--write]\n',
  )
  for (const [name, load] of Object.entries(CASES)) {
    const bench = await load()
    console.log(
      `${name.padEnd(14)} ${bench.measures}\n${' '.repeat(15)}against ${bench.against}${bench.budget ? `; budget ${bench.budget.text}` : ''}`,
    )
  }
  for (const [name, members] of Object.entries(GROUPS)) console.log(`${name.padEnd(14)} ${members.join(', ')}`)
}

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    allowNegative: true,
    options: {
      json: { type: 'boolean', default: false },
      rounds: { type: 'string' },
      minutes: { type: 'string' },
      learners: { type: 'string' },
      kills: { type: 'string' },
      gigabytes: { type: 'string' },
      site: { type: 'string' },
      only: { type: 'string' },
      short: { type: 'boolean', default: false },
      peer: { type: 'boolean', default: true },
      'as-is': { type: 'boolean', default: false },
      write: { type: 'boolean', default: false },
    },
  })
  if (positionals.length === 0) return list()
  for (const name of ['rounds', 'learners', 'kills', 'gigabytes'] as const)
    if (!/^[1-9]\d*$/.test(values[name] ?? '1')) throw new Error(`--${name} ${values[name]}: a number from 1 on`)
  if (values.minutes !== undefined && !(Number(values.minutes) > 0 && Number(values.minutes) < 120))
    throw new Error(`--minutes ${values.minutes}: a number above 0 and below 120`)
  if (values.short && values.write)
    throw new Error('the figures of --short mean nothing, so --write does not record them')
  if (!values.peer && !values.short)
    throw new Error('a figure means nothing without its peer, so --no-peer needs --short')
  const benches = await Promise.all(namesOf(positionals).map((name) => CASES[name]!()))
  const limits = benches.filter(({ table }) => table !== undefined).length
  if (values.write && limits > 0 && limits < GROUPS['limits']!.length)
    throw new Error('--write replaces the whole table of limits: name `limits`, or leave out --write')
  if (!values['as-is']) await prepare(benches, values.short)
  checkBuild(benches, values.short)
  const measured: Measured[] = []
  // Each result is kept at once: it gets the load of its own run, and a later failure cannot lose it.
  for await (const one of measure(benches, values)) {
    measured.push(one)
    if (values.json) console.log(JSON.stringify(one.line))
    if (values.write && one.bench.table === undefined) record([one])
  }
  if (!values.json)
    console.log(
      tablesOf(
        values.short ? measured.map(({ bench, line }) => ({ bench: { ...bench, budget: null }, line })) : measured,
      ),
    )
  if (values.write && limits > 0) record(measured.filter(({ bench }) => bench.table !== undefined))
}

// The peers' processes are ended on exit, which a signal would skip.
process.once('SIGINT', () => process.exit(130))
process.once('SIGTERM', () => process.exit(143))

try {
  await main()
  // The benchmark has ended everything that it started, but a browser's pipe could keep this process alive.
  process.exit(0)
} catch (error) {
  if (error instanceof MissingPeer) {
    console.error(`The peer is missing: ${error.message}`)
    process.exit(NO_PEER)
  }
  console.error(
    `The bench has failed: ${error instanceof Error ? (process.env['DEBUG'] ? error.stack : error.message) : String(error)}`,
  )
  process.exit(1)
}
