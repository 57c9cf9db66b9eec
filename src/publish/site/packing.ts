import type { OptionalPart } from './optional-parts.ts'
import type { XzSource } from './xz.ts'

/** How a site stores its large files. Each is there once, and the page decompresses it, so hosts need do nothing. */
export interface Packing {
  /**
   * - `local`: gzip, which is quick to make.
   * - `host`: xz for what a first visit waits for. The rest is gzip, which every visit decompresses three times as fast.
   * - `platform`: xz for everything, because learning platforms limit the size of an upload.
   */
  target: 'local' | 'host' | 'platform'
  xzOf?: XzSource
  leftOut?: readonly OptionalPart[]
}
