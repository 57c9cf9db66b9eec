import { buildVersionedUrl } from '../../../../lib/site-file.ts'
import { listManifestFiles, type Manifest } from '../stores/needed-files.ts'

/** Returns the addresses of all files that a site has of a manifest, relative to it. */
export const listManifestAddresses = (manifest: Manifest): string[] =>
  listManifestFiles(manifest).map(buildVersionedUrl)
