import { decodeFile } from '../../contract/decode-text.ts'
import type { Files } from '../../contract/files.ts'
import { hasProgram, servicesAndImages, type Lab } from '../../contract/lab.ts'
import { NOT_IN_COURSE, PACKAGE_LOCK } from '../../contract/packages.ts'
import { PACKS, type PackUse } from '../../contract/packs.ts'
import { declaresNothing, type DeclaredPackages } from './declared-packages.ts'
import { STAND_INS } from './alternatives.ts'
import { addPackages, buildProvidedPackages } from './provided-packages.ts'
import { formatPinKey, Lock, type Pin } from './lock.ts'
import { NOT_INSTALLED } from './package-notes.ts'
import { readServiceRequirements } from './service-requirements.ts'
import {
  satisfiesSpecifier,
  resolve,
  type Distribution,
  type Refusal,
  type Resolution,
  type PackageQuery,
} from './resolve.ts'

/** A package that a site offers in addition to the sandbox's, in a file of its own. */
export interface SitePackage extends Distribution {
  /** Its name in Lab.packages. */
  key: string
}

/** A package that the page has downloaded from the index. `sha256`: the hash of the index's file. */
export interface DownloadedPackage extends SitePackage {
  sha256: string
}

/** A site's package with the hash of its file, which the page verifies. */
export interface ServedPackage extends SitePackage {
  archiveSha256: string
  /** Set if the site has the archive as .xz: its size before and after. */
  compressed?: { size: number; xz: number }
}

export interface Site {
  /** The packages of the sandbox. Their requirements matter if a service asks for one with an extra. */
  here: readonly { name: string; version: string; requires?: readonly string[] }[]
  packages: readonly SitePackage[]
  /** The packages that this browser has downloaded. Only projects use them. */
  downloaded?: readonly DownloadedPackage[]
  /** Returns the archive of a package of either list. */
  get(key: string): Promise<Uint8Array>
}

/** A package that neither the site nor the browser has. */
export interface NeededPackage extends PackageQuery {
  /** The SHA-256 hashes that its --hash options allow; null if it has no such option. */
  hashes: readonly string[] | null
  /** The file that the project's lock asks for. */
  pin: Pin | undefined
}

export interface ResolvedService {
  name: string
  declared: DeclaredPackages
  resolution: Resolution<SitePackage>
}

const REASONS: Record<PackUse, string> = {
  lesson: `${NOT_IN_COURSE}, whose checks run with a fixed set of packages. The playground can install it`,
  project: NOT_INSTALLED,
}

export const readPackageLock = (files: Files): Lock => new Lock(decodeFile(files[PACKAGE_LOCK] ?? ''))

export const indexBuiltInPackages = ({ here }: Pick<Site, 'here'>): Map<string, Distribution> =>
  new Map([...here.map((one) => ({ requires: [], ...one })), ...STAND_INS, ...PACKS].map((one) => [one.name, one]))

/**
 * Resolves the requirements of each service with what the page has; null for a server. `obtain` is asked for all other
 * packages. Only a project may use downloaded packages and other versions of the sandbox's.
 */
export function resolveServices(
  files: Files,
  lab: Lab,
  site: Site,
  use: PackUse,
  obtain = async (_needed: NeededPackage): Promise<SitePackage | Refusal> => ({
    reason: REASONS[use],
    isTemporary: true,
  }),
  lock = readPackageLock(use === 'project' ? files : {}),
): Promise<(ResolvedService | null)[]> {
  const builtIn = indexBuiltInPackages(site)
  const findOne = async (wanted: PackageQuery, declared: DeclaredPackages): Promise<SitePackage | Refusal> => {
    const { name, specifier } = wanted
    const hashes = use === 'project' ? hashesOf(name, declared) : null
    const pin = lock
      .of(name)
      .find(({ version, sha256 }) => satisfiesSpecifier(version, specifier) && (hashes?.includes(sha256) ?? true))
    const needed = { ...wanted, hashes, pin }
    const reason = lock.missing(name, specifier)
    return inPage(needed, site) ?? (pin || reason === undefined ? obtain(needed) : { reason })
  }
  return Promise.all(
    servicesAndImages(lab).map(async (service) => {
      if (!hasProgram(service)) return null
      const declared = readServiceRequirements(service, files)
      const find = async (wanted: readonly PackageQuery[]) =>
        new Map(await Promise.all(wanted.map(async (one) => [one.name, await findOne(one, declared)] as const)))
      const resolution = await resolve(
        declared,
        (name) => builtIn.get(name),
        { find },
        use === 'project' ? lock : undefined,
      )
      return { name: service.name, declared, resolution }
    }),
  )
}

function hashesOf(name: string, { asked }: DeclaredPackages): string[] | null {
  const all = asked.flatMap((one) => (one.name === name ? (one.hashes ?? []) : []))
  return all.length === 0 ? null : all.flatMap((hash) => /^sha256:(.*)$/.exec(hash)?.slice(1) ?? [])
}

/** A downloaded package counts only if the lock names it, so that a project has the same versions everywhere. */
function inPage({ name, specifier, hashes, pin }: NeededPackage, site: Site): SitePackage | undefined {
  const offered = site.packages.filter((one) => one.name === name && satisfiesSpecifier(one.version, specifier))
  const isFile = (one: SitePackage, sha256: string): boolean => one.key === formatPinKey({ ...one, sha256 })
  if (pin === undefined) return offered.find((one) => hashes?.some((hash) => isFile(one, hash)) ?? true)
  return (
    offered.find((one) => isFile(one, pin.sha256)) ??
    site.downloaded?.find((one) => one.name === name && one.version === pin.version && one.sha256 === pin.sha256)
  )
}

/** Adds packages to a lab in a page: those that its files require and the page has. Notes name the others. */
export async function withSitePackages(files: Files, lab: Lab, site: Site, use: PackUse = 'lesson'): Promise<Lab> {
  const provide = async (service: ResolvedService | null) => {
    if (service === null || declaresNothing(service.declared)) return null
    const { declared, resolution } = service
    const archives = await Promise.all(resolution.packages.map(async ({ key }) => [key, await site.get(key)] as const))
    return buildProvidedPackages(declared, resolution, Object.fromEntries(archives))
  }
  return addPackages(lab, await Promise.all((await resolveServices(files, lab, site, use)).map(provide)))
}
