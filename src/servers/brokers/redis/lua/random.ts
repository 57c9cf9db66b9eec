import { badArgument, checkNumberArg, raise, type Library } from './values.ts'

const RAND_MAX = 2 ** 31 - 1

/**
 * `math.random` as Redis has it, which is POSIX's lrand48. Until a script sets the seed, it comes from `dice`, the
 * server's own stream.
 */
export function random(dice: () => number): Library {
  let state: bigint | null = null
  const seeded = (seed: number): bigint => (BigInt(seed >>> 0) << 16n) | 0x330en
  return {
    randomseed(seed) {
      state = seeded(checkNumberArg(seed, 1, 'randomseed'))
      return []
    },
    random(...args) {
      state = BigInt.asUintN(48, (state ?? seeded(dice() * 2 ** 32)) * 0x5deece66dn + 11n)
      const share = (Number(state >> 17n) % RAND_MAX) / RAND_MAX
      if (args.length === 0) return [share]
      if (args.length > 2) raise('wrong number of arguments')
      const limits = args.map((limit, i) => Math.trunc(checkNumberArg(limit, i + 1, 'random')))
      const [low, high] = (limits.length === 1 ? [1, ...limits] : limits) as [number, number]
      if (low > high) badArgument(args.length, 'random', 'interval is empty')
      return [Math.floor(share * (high - low + 1)) + low]
    },
  }
}
