import { describe, expect, it } from 'vitest'
import { MemoryBudget, type CacheKind } from '../../src/process/memory-budget.ts'

/** A budget of 100 bytes, with a cache of each kind whose entries take 10. */
function filled(bytes: Record<CacheKind, number>) {
  const budget = new MemoryBudget(100)
  const caches = (['images', 'checkpoints', 'steps'] as const).map((kind) => {
    const cache = { bytes: bytes[kind], dropOne: () => cache.bytes > 0 && (cache.bytes -= 10) >= 0 }
    budget.add(cache, kind)
    return [kind, cache] as const
  })
  return { budget, caches, sizes: () => Object.fromEntries(caches.map(([kind, cache]) => [kind, cache.bytes])) }
}

describe('[K44] the budget of an engine', () => {
  it('makes room for a process at the cost of checkpoints, then steps, then images', () => {
    const { budget, sizes } = filled({ checkpoints: 20, steps: 30, images: 40 })
    budget.take(15)
    expect(sizes()).toEqual({ checkpoints: 10, steps: 30, images: 40 })
    budget.take(25)
    expect(sizes()).toEqual({ checkpoints: 0, steps: 20, images: 40 })
    budget.take(30)
    expect([sizes(), budget.used]).toEqual([{ checkpoints: 0, steps: 0, images: 30 }, 100])
  })

  it('leaves the caches a fifth, however much the processes need', () => {
    const { budget, sizes } = filled({ checkpoints: 20, steps: 30, images: 10 })
    budget.take(500)
    expect([sizes(), budget.used]).toEqual([{ checkpoints: 0, steps: 10, images: 10 }, 520])
  })

  it('lets no cache displace a more useful kind', () => {
    const { budget, sizes } = filled({ checkpoints: 10, steps: 40, images: 50 })
    expect(budget.makeRoom('checkpoints', 20)).toBe(false)
    expect(sizes()).toEqual({ checkpoints: 0, steps: 40, images: 50 })
    expect(budget.makeRoom('steps', 20)).toBe(true)
    expect(sizes()).toEqual({ checkpoints: 0, steps: 30, images: 50 })
  })

  it('applies a lower limit at once, and forgets what has been released or removed', () => {
    const { budget, caches, sizes } = filled({ checkpoints: 20, steps: 20, images: 20 })
    budget.take(40)
    budget.release(40)
    budget.remove(caches[0]![1])
    budget.limit = 30
    expect([sizes(), budget.used]).toEqual([{ checkpoints: 10, steps: 20, images: 20 }, 30])
  })
})
