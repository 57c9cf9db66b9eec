import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { DIST } from '../../src/node/system/paths.ts'
import { bench } from './run.ts'

it('the figures of a short form are neither judged nor recorded', async ({ signal }) => {
  const shown = await bench(signal, 'sim-kernel', 'limits-line', 'idle', '--short')
  expect(shown.stdout).toMatch(/^idle .* 20,000 ms .* x$/m)
  expect(shown.stdout).toMatch(/^\| one line \| 100 kB: .* MB \| {2}\| {2}\|$/m)
  const { code, stderr } = await bench(signal, 'idle', '--short', '--write')
  expect([code, stderr]).toEqual([1, expect.stringContaining('--write does not record them')])
})

it('only a short form may leave its peer out', async ({ signal }) => {
  const { code, stderr } = await bench(signal, 'switches', '--no-peer')
  expect([code, stderr]).toEqual([1, expect.stringContaining('--no-peer needs --short')])
})

it('one row of the limits cannot replace their table', async ({ signal }) => {
  const { code, stderr } = await bench(signal, 'limits-line', '--write')
  expect([code, stderr]).toEqual([1, expect.stringContaining('replaces the whole table of limits')])
})

it('a local build is not measured as if it were one for hosts', async (context) => {
  if (fs.existsSync(path.join(DIST, 'sandbox', 'first.xz')))
    context.skip('dist/ is built for hosts: delete it, and run npm run build -- --local')
  for (const name of ['first-visit', 'lighthouse']) {
    const { code, stderr } = await bench(context.signal, name)
    expect([code, stderr]).toEqual([1, expect.stringContaining('Run npm run build first, or leave out --as-is')])
  }
})
