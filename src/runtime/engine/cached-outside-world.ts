import type { OutsideResponse, OutsideWorld } from '../../contract/outside-world.ts'

/**
 * An outside world that repeats its earlier answers when a part of a run is replayed, because its handlers may count
 * requests or use random numbers. `history` identifies everything that has happened in the run so far.
 */
export function cachedOutsideWorld(ask: OutsideWorld, history: () => string): OutsideWorld {
  const said = new Map<string, OutsideResponse | null>()
  return async (request) => {
    const then = history()
    const known = said.get(then)
    if (known !== undefined) return known
    const response = await ask(request)
    said.set(then, response)
    return response
  }
}
