import type { OutsideWorld } from '../contract/outside-world.ts'

export interface CacheResult<T> {
  value: T
  isCached: boolean
  /** Stores the value for the next time. The caller decides, because a surprising result deserves a second run. */
  keep(): void
}

/** Returns the result of `run`, which depends only on `inputs` and on the responses of the outside world. */
export type Cache = <T>(
  inputs: object,
  world: OutsideWorld | null,
  run: (world: OutsideWorld | null) => Promise<T>,
) => Promise<CacheResult<T>>

export const noCache: Cache = async (_inputs, world, run) => ({ value: await run(world), isCached: false, keep() {} })
