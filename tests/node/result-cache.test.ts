import fs from 'node:fs'
import path from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { resultCache, trimCache } from '../../src/node/authoring/result-cache.ts'
import type { Cache } from '../../src/authoring/cache-port.ts'
import type { OutsideWorld } from '../../src/contract/outside-world.ts'
import { folder } from '../cli/faultline.ts'

let place: ReturnType<typeof folder>
beforeEach(() => {
  place = folder({})
})
afterEach(() => {
  place.remove()
  vi.restoreAllMocks()
})

const REQUEST = { id: 1, method: 'GET', url: 'http://rates.example/', headers: [], body: new Uint8Array() }
const responding =
  (status: number): OutsideWorld =>
  async () => ({ status, statusText: '', headers: [], body: new Uint8Array([1]), delay: 0 })

/** Asks the cache for a run that calls its outside world. Returns whether it had to run. */
async function runs(cache: Cache, inputs: object, world: OutsideWorld | null = null): Promise<boolean> {
  let ran = false
  const found = await cache(inputs, world, async (outside) => {
    ran = true
    return new Map([['status', (await outside?.(REQUEST))?.status]])
  })
  expect(found.isCached).toBe(!ran)
  expect(found.value).toEqual(new Map([['status', (await world?.(REQUEST))?.status]]))
  found.keep()
  return ran
}

it('[G25] runs again only if an input or the engine has changed', async () => {
  const cache = resultCache(place.dir, 'one')
  const inputs = (byte: number, name = 'a') => ({ model: new Uint8Array([byte]), names: new Set([name]) })
  expect(await runs(cache, inputs(1))).toBe(true)
  expect(await runs(resultCache(place.dir, 'one'), inputs(1))).toBe(false)
  expect(await runs(cache, inputs(2))).toBe(true)
  expect(await runs(cache, inputs(1, 'b'))).toBe(true)
  expect(await runs(resultCache(place.dir, 'two'), inputs(1))).toBe(true)
  expect(await runs(resultCache(place.dir, 'one', { reuse: false }), inputs(1))).toBe(true)
})

it('[G25] runs again if the outside world is new, or responds differently', async () => {
  const cache = resultCache(place.dir, 'one')
  expect(await runs(cache, {})).toBe(true)
  expect(await runs(cache, {}, responding(200))).toBe(true)
  expect(await runs(cache, {}, responding(200))).toBe(false)
  expect(await runs(cache, {}, responding(503))).toBe(true)
})

it('[G25] keeps only what it is told to keep', async () => {
  const cache = resultCache(place.dir, 'one')
  await cache({}, null, async () => 'unexpected')
  expect(await runs(cache, {})).toBe(true)
})

it('[G25] runs again if an entry is damaged', async () => {
  const cache = resultCache(place.dir, 'one')
  await runs(cache, {})
  const file = path.join(place.dir, fs.readdirSync(place.dir)[0]!)
  const whole = fs.readFileSync(file)
  for (const damaged of [whole.subarray(0, -3), whole.map((byte, i) => (i === 20 ? byte ^ 1 : byte)), '']) {
    fs.writeFileSync(file, damaged)
    expect(await runs(cache, {})).toBe(true)
  }
})

it('[G25] says so if it cannot write, and goes on', async () => {
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  fs.writeFileSync(path.join(place.dir, 'file'), '')
  expect(await runs(resultCache(path.join(place.dir, 'file', 'checks'), 'one'), {})).toBe(true)
  expect(String(stderr.mock.calls[0]![0])).toMatch(/checks: results cannot be cached here \(E\w+\)/)
})

it('[G25] deletes the entries that were used least recently', () => {
  for (const [name, time] of Object.entries({ a: 3, b: 1, c: 2 })) {
    fs.writeFileSync(path.join(place.dir, name), '1234')
    fs.utimesSync(path.join(place.dir, name), time, time)
  }
  trimCache(place.dir, 9)
  expect(fs.readdirSync(place.dir)).toEqual(['a', 'c'])
})
