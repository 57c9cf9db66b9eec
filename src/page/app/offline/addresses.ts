import { addressOf } from '../../../lib/site-file.ts'
import type { ImageManifest } from '../../../process/image.ts'

/** Returns the addresses of all files that a site has of a manifest, relative to it. */
export function addressesIn(manifest: Pick<ImageManifest, 'files'> & Partial<ImageManifest>): string[] {
  const { files, libs = [], optional = [], snapshot, first } = manifest
  const single = [...files, ...libs, ...optional, ...(snapshot ? [snapshot] : [])].filter(
    (file) => file.leftOut === undefined && !first?.parts.includes(file.name ?? file.path),
  )
  return [...(first ? [first] : []), ...single].map(addressOf)
}
