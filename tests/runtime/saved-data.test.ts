import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { BlockWriter, readValue } from '../../src/runtime/engine/saved/blocks.ts'

function store() {
  const parts = new Map<number, Uint8Array>()
  let [lastId, sent] = [0, 0]
  const writer = new BlockWriter({
    nextId: () => ++lastId,
    send(id, bytes) {
      parts.set(id, bytes)
      sent += bytes.length
    },
  })
  /** Writes a value, drops the parts that it does not need, and reads it back. */
  async function pass<T>(value: T): Promise<{ read: T; sent: number; stored: number }> {
    sent = 0
    const written = writer.write(value)
    for (const id of parts.keys()) if (!written.parts.includes(id)) parts.delete(id)
    const read = (await readValue(written.extent, async (id) => parts.get(id)!)) as T
    return { read, sent, stored: [...parts.values()].reduce((sum, { length }) => sum + length, 0) }
  }
  return pass
}

it('[C5] any plain data comes back as it was', async () => {
  const anything = fc.anything({
    key: fc.oneof(fc.string(), fc.constantFrom('__proto__', 'hole', 'seen')),
    withBigInt: true,
    withDate: true,
    withMap: true,
    withSet: true,
    withNullPrototype: true,
    withSparseArray: false,
    stringUnit: 'grapheme',
  })
  const bytes = fc.oneof(fc.uint8Array({ maxLength: 5000, size: 'max' }), fc.float64Array(), fc.bigInt64Array())
  const pass = store()
  await fc.assert(
    fc.property(anything, bytes, async (...value) => {
      expect((await pass(value)).read).toEqual(value)
    }),
    { seed: 1 },
  )
})

it('[C5] keeps shared objects, cycles, holes and views, and lets no key reach a prototype', async () => {
  const shared = { bytes: Uint8Array.of(1, 2, 3, 4, 5, 6).subarray(1, 4), self: {} }
  shared.self = shared
  const holes = Object.assign([], { 2: /a+/gi })
  const { read } = await store()({
    shared,
    again: new Set([shared]),
    holes,
    keyed: JSON.parse('{"__proto__": {"a": 1}}'),
  })
  expect([read.again.has(read.shared), read.shared.self === read.shared]).toEqual([true, true])
  expect([[...read.shared.bytes], Object.entries(read.holes)]).toEqual([[2, 3, 4], [['2', /a+/gi]]])
  expect([Object.keys(read.keyed), read.keyed.a]).toEqual([['__proto__'], undefined])
})

it('[C5] refuses what it could not bring back', async () => {
  await expect(store()({ act() {} })).rejects.toThrow('a function cannot be saved')
  await expect(store()([new URL('https://example.com')])).rejects.toThrow('an instance of URL cannot be saved')
})

it('[C5] sends only the pages that have changed, and keeps the storage bounded', async () => {
  const [PAGES, WORDS] = [600, 1024]
  const memory = Int32Array.from({ length: PAGES * WORDS }, (_, i) => i)
  const pass = store()
  expect((await pass(memory)).sent).toBeGreaterThan(memory.byteLength)
  memory[5 * WORDS]!++
  expect((await pass(memory)).sent).toBeLessThan(4 * 4096)
  for (let round = 0; round < 30; round++) {
    // Each round leaves a few pages behind that never change again, which would pin its parts.
    for (let page = round * 20; page < PAGES; page++) memory[page * WORDS + round] = -page
    const { read, stored } = await pass(memory)
    expect(Buffer.from(read.buffer).equals(Buffer.from(memory.buffer))).toBe(true)
    expect(stored).toBeLessThan(3 * memory.byteLength)
  }
})
