import { expect, it } from 'vitest'
import { fingerprint } from '../../src/process/snapshot-extension.ts'
import { pool } from './sandbox.ts'

it('[P5] a start takes an interpreter that needs no reset, and the used one is reset ahead of the next start', async () => {
  await pool.prepare(2)
  const used = await pool.take()
  const clean = fingerprint(used.instance, pool.snapshot!)
  used.instance.py.runPython('secret = "left behind"')
  pool.give(used)
  expect((await pool.take()) === used).toBe(false)
  expect(fingerprint(used.instance, pool.snapshot!)).not.toBe(clean)

  expect([pool.resetOne(), pool.resetOne()]).toEqual([true, false])
  expect(fingerprint(used.instance, pool.snapshot!)).toBe(clean)
  expect((await pool.take()) === used).toBe(true)
})
