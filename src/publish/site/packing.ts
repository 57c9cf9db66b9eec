import type { OptionalPart } from './optional-parts.ts'
import type { XzSource } from './xz.ts'

/** How a site stores its large files. Each is there once, and the page decompresses it, so hosts need do nothing. */
export interface Packing {
  /**
   * - `local`: gzip, which is quick to make, and xz for a few large files that few labs need.
   * - `host`: also xz for most of what a first visit and its first Check wait for. The rest is gzip, which decompresses three times as fast.
   * - `platform`: xz for everything, because learning platforms limit the size of an upload.
   */
  target: 'local' | 'host' | 'platform'
  /** Without it, everything is gzip. */
  xzOf?: XzSource | undefined
  leftOut?: readonly OptionalPart[]
}
