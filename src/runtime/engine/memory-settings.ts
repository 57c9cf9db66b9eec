/** [K30] How much an engine keeps in order to save time later. */
export interface MemorySettings {
  /** The most bytes of a watched run's checkpoints. */
  checkpointBytes: number
  /** The most bytes of the steps that checks reuse. */
  stepBytes: number
  /** The most bytes of import images. */
  importBytes: number
  /** How many unused interpreters are kept for good, and how many milliseconds the others are. */
  spareInterpreters: number
  keepMs: number
  /** A check stops a running lab in its own engine if that takes more than this many MB. */
  largestBesideCheck: number
}

export const DEFAULT_MEMORY_SETTINGS: MemorySettings = {
  checkpointBytes: 400e6,
  stepBytes: 110e6,
  importBytes: 120e6,
  spareInterpreters: 3,
  keepMs: 30_000,
  largestBesideCheck: 400,
}
export const LOW_MEMORY_SETTINGS: MemorySettings = {
  checkpointBytes: 60e6,
  stepBytes: 80e6,
  importBytes: 60e6,
  spareInterpreters: 0,
  keepMs: 500,
  largestBesideCheck: 330,
}
