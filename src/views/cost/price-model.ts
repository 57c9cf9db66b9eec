/** How the price list (prices.ts) describes what a provider bills. */

/** What a month has free of something. Rates that name the same object share it. `unconfirmed`: as in a rate. */
export interface FreeTier {
  amount: number
  unconfirmed?: true
}

export interface Rate {
  /** US dollars for `per` units, as the provider's page quotes it. */
  usd: number
  per: number
  unit: 'request' | 'GB-second' | 'vCPU-second' | 'GHz-second' | 'GB-hour' | 'vCPU-hour' | 'write unit' | 'read unit'
  free?: FreeTier
  source: string
  /** False for a rate that nobody has read in a source of the provider's own. The page marks it. */
  confirmed: boolean
}

/** How billed time is rounded up: to a multiple of `stepMs`, but to `leastMs` at least. */
export interface Rounding {
  stepMs: number
  leastMs: number
}

export interface FunctionPrices {
  name: string
  requests: Rate
  memory: Rate
  /** Only where the processor is billed apart from the memory. */
  processor?: Rate
  rounding: Rounding
  /** Whether requests that run at once in one environment are billed each, or together for the time that it is busy. */
  billsEach: boolean
  /** Whether the time of a cold start is billed. */
  startIsBilled: boolean
  /** Bills the memory that was used, rounded up to a multiple of this; if absent, the memory in the settings. */
  usedMemoryStepMb?: number
  /** The vCPUs of an environment: so many MB have one, or the next larger memory of a table decides. */
  vcpus: { mbPerVcpu: number } | readonly (readonly [memoryMb: number, vcpus: number])[]
  /** Environments that are kept although nobody needs them. Absent if the plan has none. */
  kept?: {
    memory: Rate
    processor?: Rate
    /** Whether they cost this also while they are busy. */
    whileBusy: boolean
    /** What their requests cost, if other than elsewhere. */
    requests?: Rate
    busyMemory?: Rate
  }
}

/** Containers that always run, as the alternative to functions. */
export interface ContainerPrices {
  name: string
  processor: Rate
  memory: Rate
  sizes: readonly (readonly [vcpus: number, gb: number])[]
}

export const isConfirmed = ({ confirmed, free }: Rate): boolean => confirmed && free?.unconfirmed !== true

export const usdPerUnit = ({ usd, per }: Rate): number => usd / per

/** The vCPUs that an environment with this much memory has. */
export function computeVcpus({ vcpus }: Pick<FunctionPrices, 'vcpus'>, memoryMb: number): number {
  if ('mbPerVcpu' in vcpus) return memoryMb / vcpus.mbPerVcpu
  return (vcpus.find(([mb]) => mb >= memoryMb) ?? vcpus.at(-1)!)[1]
}

/** The billed time of `ms`. Fractions below a millionth come from arithmetic, not from the run. */
export const roundedMs = (ms: number, { stepMs, leastMs }: Rounding): number =>
  Math.max(leastMs, Math.ceil(ms / stepMs - 1e-6) * stepMs)
