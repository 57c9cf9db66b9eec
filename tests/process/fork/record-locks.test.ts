import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { RecordLocks, type LockRequest } from '../../../src/process/fork/record-locks.ts'
import type { FsNode } from '../../../src/process/image.ts'

const BYTES = 8
const file = {} as FsNode

const request = fc.record({
  holder: fc.nat(2),
  kind: fc.constantFrom<LockRequest['kind']>('shared', 'exclusive', 'unlock'),
  start: fc.nat(BYTES - 1),
  length: fc.integer({ min: 1, max: BYTES }),
  onlyTests: fc.boolean(),
})

it('[P11] locks on ranges behave like a lock on each byte', async () => {
  const holds = fc.property(fc.array(request, { maxLength: 30, size: 'max' }), (requests) => {
    const locks = new RecordLocks<number>()
    const bytes = Array.from({ length: 2 * BYTES }, () => new Map<number, LockRequest['kind']>())
    for (const { holder, kind, start, length, onlyTests } of requests) {
      const range = bytes.slice(start, start + length)
      const others = range.flatMap((held) => [...held].filter(([who, how]) => who !== holder && how !== 'unlock'))
      const isFree = kind === 'unlock' || others.every(([, how]) => how === 'shared' && kind === 'shared')
      expect(locks.request(holder, { file, kind, start, end: start + length, onlyTests })).toBe(isFree)
      if (isFree && !onlyTests) for (const held of range) held.set(holder, kind)
    }
  })
  await fc.assert(holds, { seed: 1 })
})
