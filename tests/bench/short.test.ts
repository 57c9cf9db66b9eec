import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { expect, it } from 'vitest'
import { CASES } from '../../bench/cases.ts'
import type { Line } from '../../bench/kit/bench.ts'
import { NO_PEER } from '../../bench/peers/missing.ts'
import { DIST, ROOT } from '../../src/node/system/paths.ts'
import { IS_BRIEF } from '../brief.ts'
import type { Ended } from '../cli/faultline.ts'

// A short form opens only the lessons that it names, and writes no figures.
// @ignores lessons/ docs/

/** A benchmark's first run also fetches or builds its peer. */
const HANGS_MS = 600_000

/** With --as-is, because other tests use dist/ meanwhile. */
async function bench(signal: AbortSignal, ...args: string[]): Promise<Ended> {
  const env = { ...process.env, NODE_ENV: undefined }
  const child = spawn(process.execPath, ['bench/main.ts', ...args, '--as-is'], { cwd: ROOT, env, signal })
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')])
  return { code: child.exitCode, stdout, stderr }
}

/** The batches are those of tools/testing/jobs.ts. */
const BATCHED = Object.keys(CASES).map((name, i) => [name, (i % 4) + 1] as const)

it.for(BATCHED)('%s (batch-%i)', { timeout: HANGS_MS }, async ([name], context) => {
  if (process.platform !== 'linux') context.skip('needs Linux: memory and processor time are read from /proc')
  const { code, stdout, stderr } = await bench(
    context.signal,
    name,
    '--short',
    '--json',
    ...(IS_BRIEF ? ['--no-peer'] : []),
  )
  if (code === NO_PEER) context.skip(stderr.slice(stderr.indexOf('The peer is missing')).trim())
  expect(code, stderr).toBe(0)

  const { peer, ratio, ...line } = JSON.parse(stdout) as Line
  const finite = expect.any(Number) as number
  expect(line).toMatchObject({ name, ours: finite, rounds: { ours: [finite] } })
  // JSON has null in place of NaN and Infinity.
  expect(Object.keys(line).filter((field) => line[field] === null)).toEqual([])
  const { against, table, startsPeer } = await CASES[name]!()
  const hasPeer = !against.startsWith('nothing') && table === undefined && !(IS_BRIEF && startsPeer)
  expect([peer, ratio]).toEqual(hasPeer ? [finite, finite] : [null, null])
})

it('the figures of a short form are neither judged nor recorded (batch-1)', async ({ signal }) => {
  const shown = await bench(signal, 'sim-kernel', 'limits-line', 'idle', '--short')
  expect(shown.stdout).toMatch(/^idle .* 20,000 ms .* x$/m)
  expect(shown.stdout).toMatch(/^\| one line \| 100 kB: .* MB \| {2}\| {2}\|$/m)
  const { code, stderr } = await bench(signal, 'idle', '--short', '--write')
  expect([code, stderr]).toEqual([1, expect.stringContaining('--write does not record them')])
})

it('only a short form may leave its peer out (batch-1)', async ({ signal }) => {
  const { code, stderr } = await bench(signal, 'switches', '--no-peer')
  expect([code, stderr]).toEqual([1, expect.stringContaining('--no-peer needs --short')])
})

it('one row of the limits cannot replace their table (batch-1)', async ({ signal }) => {
  const { code, stderr } = await bench(signal, 'limits-line', '--write')
  expect([code, stderr]).toEqual([1, expect.stringContaining('replaces the whole table of limits')])
})

it('a local build is not measured as if it were one for hosts (batch-1)', async (context) => {
  if (fs.existsSync(path.join(DIST, 'sandbox', 'first.xz')))
    context.skip('dist/ is built for hosts: delete it, and run npm run build -- --local')
  for (const name of ['first-visit', 'lighthouse']) {
    const { code, stderr } = await bench(context.signal, name)
    expect([code, stderr]).toEqual([1, expect.stringContaining('Run npm run build first, or leave out --as-is')])
  }
})
