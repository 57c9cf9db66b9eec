import { expect, it } from 'vitest'
import { CASES } from '../../bench/cases.ts'
import type { Line } from '../../bench/kit/bench.ts'
import { NO_PEER } from '../../bench/peers/missing.ts'
import { bench } from './run.ts'

/** A benchmark's first run also fetches or builds its peer. */
const HANGS_MS = 600_000

it.for(Object.keys(CASES))('%s', { timeout: HANGS_MS }, async (name, context) => {
  if (process.platform !== 'linux') context.skip('needs Linux: memory and processor time are read from /proc')
  const { code, stdout, stderr } = await bench(context.signal, name, '--short', '--json')
  if (code === NO_PEER) context.skip(stderr.slice(stderr.indexOf('The peer is missing')).trim())
  expect(code, stderr).toBe(0)

  const { peer, ratio, ...line } = JSON.parse(stdout) as Line
  const finite = expect.any(Number) as number
  expect(line).toMatchObject({ name, ours: finite, rounds: { ours: [finite] } })
  // JSON has null in place of NaN and Infinity.
  expect(Object.keys(line).filter((field) => line[field] === null)).toEqual([])
  const { against, table } = await CASES[name]!()
  const hasPeer = !against.startsWith('nothing') && table === undefined
  expect([peer, ratio]).toEqual(hasPeer ? [finite, finite] : [null, null])
})
