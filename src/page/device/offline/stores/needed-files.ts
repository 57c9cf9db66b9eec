import type { OfflineNeeds } from '../../../../contract/offline.ts'
import { buildVersionedUrl, nameInSite, type SiteFile } from '../../../../lib/site-file.ts'

/** The manifest of sandbox/ or editor/, as far as it lists files. */
export interface Manifest {
  files: Listed[]
  libs?: Listed[]
  optional?: Listed[]
  snapshot?: Listed | null
  first?: SiteFile & { parts: string[] }
}

type Listed = SiteFile & { name?: string; pieces?: SiteFile[] }

export interface Site {
  manifests: Record<'sandbox' | 'editor', Manifest>
  needs: OfflineNeeds
}

export interface NeededFile {
  /** Relative to the site. */
  address: string
  /** How many bytes the host sends. */
  size: number
  /** What it has to contain, if that is known. */
  listed?: Listed
}

/** The scripts that no manifest lists, with about the size in which a host sends them. */
const SCRIPTS = { 'sandbox/worker.js': 700_000, 'editor/ruff.js': 10_000 }

/** Returns all files that a site has of a manifest. */
export function listManifestFiles({ files, libs = [], optional = [], snapshot, first }: Manifest): Listed[] {
  const single = [...files, ...libs, ...optional, ...(snapshot ? [snapshot] : [])].filter(
    (file) => file.leftOut === undefined && !first?.parts.includes(file.name ?? file.path),
  )
  return [...(first ? [first] : []), ...single.flatMap((file) => file.pieces ?? file)]
}

/** [K25] Returns what the labs and the editor need in these parts of the course, besides the page and the manifests. */
export function neededFiles({ manifests, needs }: Site, parts: readonly string[]): NeededFile[] {
  if (parts.length === 0) return []
  const isNeeded = ({ path }: SiteFile): boolean =>
    parts.some((part) => !needs.unneeded[part]?.some((start) => path.startsWith(start)))
  const listed = Object.entries(manifests).flatMap(([folder, manifest]) =>
    listManifestFiles(manifest)
      .filter(isNeeded)
      .map((file) => ({
        address: `${folder}/${buildVersionedUrl(file)}`,
        size: file.xz ?? file.gz ?? file.size,
        listed: file,
      })),
  )
  const packages = needs.packages
    .filter((file) => file.parts?.some((part) => parts.includes(part)) ?? true)
    .map((file) => ({ address: nameInSite(file), size: file.xz ?? file.size, listed: file }))
  const scripts = Object.entries(SCRIPTS).map(([address, size]) => ({ address, size }))
  return [...listed, ...packages, ...scripts]
}

export const sumFileSizes = (files: readonly NeededFile[]): number => files.reduce((sum, { size }) => sum + size, 0)
