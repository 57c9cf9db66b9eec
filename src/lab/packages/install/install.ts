import { compare } from '@renovatebot/pep440'
import type { Files } from '../../../contract/files.ts'
import type { Lab } from '../../../contract/lab.ts'
import type { Installation } from '../../../contract/packages.ts'
import { formatPinKey } from '../lock.ts'
import { readMetadataField, readMetadata } from '../metadata.ts'
import { collectPackageProblems } from '../report.ts'
import { satisfiesSpecifier, type Refusal } from '../resolve.ts'
import {
  readPackageLock,
  resolveServices,
  type DownloadedPackage,
  type NeededPackage,
  type Site,
  type SitePackage,
} from '../site.ts'
import { metadataText, zipInstalledFiles } from '../wheel.ts'
import { allowsPython, chooseFile, USE_ANOTHER, type Candidate } from './choose-file.ts'
import { IndexError, Unreachable, type IndexClient } from './index-client.ts'
import type { IndexFile } from './simple-api.ts'
import { explainUnknownPackage } from './unknown-name.ts'
import { unpack, USE_DOCKER } from './unpack.ts'

/** Limits on the bytes of one download, of all downloads of an installation, and of a METADATA file. */
const MAX_DOWNLOAD_BYTES = 25e6
const MAX_TOTAL_BYTES = 100e6
const MAX_METADATA_BYTES = 2e6
const MAX_PACKAGES = 150
/** How many releases of a package are tried whose METADATA rules out the sandbox's Python. */
const MAX_RELEASES_TRIED = 5

export interface InstallContext {
  site: Site
  index: IndexClient
  /** Keeps a package in the browser. Resolves to false if it could not be stored. */
  keep(about: DownloadedPackage, archive: Uint8Array): Promise<boolean>
  onProgress(step: string): void
}

/**
 * Installs what a project's services need and the page lacks, and pins it in the project's lock. Rejects with an
 * IndexError if the index cannot be used.
 */
export async function install(files: Files, lab: Lab, installing: InstallContext): Promise<Installation> {
  const source = new IndexSource(installing)
  const lock = readPackageLock(files)
  const obtain = async (needed: NeededPackage): Promise<DownloadedPackage | Refusal> => {
    const found = await source.find(needed)
    // The lock remembers a compiled package, so that nobody is asked to install it again.
    const isCompiled = 'reason' in found && found.reason.endsWith(USE_ANOTHER) && needed.hashes === null
    if (isCompiled && lock.missing(needed.name, needed.specifier) === undefined)
      lock.addMissing({ ...needed, reason: found.reason.replaceAll(/\s+/g, ' ') })
    return found
  }
  const resolve = async () => {
    const decisions = readPackageLock(files)
    const services = await resolveServices(files, lab, installing.site, 'project', obtain, decisions)
    return { decisions, services: services.filter((service) => service !== null) }
  }
  // The first pass reads only metadata, where the index offers it. The second one reports the downloads that failed.
  await source.download((await resolve()).services.flatMap(({ resolution }) => resolution.packages))
  const { decisions, services } = await resolve()
  for (const { declared } of services) lock.keep(declared, decisions.keptFor(declared))
  const installed = await source.download(services.flatMap(({ resolution }) => resolution.packages))
  for (const one of installed) lock.add(one)
  return {
    lock: lock.isChanged ? lock.text() : null,
    installed: installed.map(({ name, version }) => ({ name, version })),
    problems: collectPackageProblems(services),
    isStored: source.isStored,
  }
}

/** A package as its METADATA describes it. */
type Described = DownloadedPackage & { requiresPython?: string }

function once<T>(known: Map<string, T>, key: string, make: () => T): T {
  if (!known.has(key)) known.set(key, make())
  return known.get(key)!
}

/** Finds packages for one installation. It requests each page and each file at most once. */
class IndexSource {
  isStored = true
  readonly #installing: InstallContext
  readonly #pages = new Map<string, Promise<IndexFile[] | null>>()
  /** These two are keyed by the file's hash. */
  readonly #metadata = new Map<string, Promise<Described | null>>()
  readonly #downloads = new Map<string, Promise<Described | Refusal>>()
  /** How to complete each package that `find` has returned, by its key. */
  readonly #found = new Map<string, () => Promise<DownloadedPackage | Refusal>>()
  #bytes = 0

  constructor(installing: InstallContext) {
    this.#installing = installing
  }

  async find(needed: NeededPackage): Promise<DownloadedPackage | Refusal> {
    const { name } = needed
    const { site, index, onProgress } = this.#installing
    let files: IndexFile[] | null
    try {
      files = await once(this.#pages, name, () => {
        if (this.#pages.size >= MAX_PACKAGES)
          throw new IndexError(`This project needs more than ${MAX_PACKAGES} further packages. ${USE_DOCKER}.`)
        onProgress(`Looking up ${name}…`)
        return index.filesOf(name)
      })
    } catch (error) {
      const kept = error instanceof Unreachable ? newestKept(needed, site) : undefined
      if (kept === undefined) throw error
      this.#found.set(kept.key, async () => kept)
      return kept
    }
    if (files !== null) return this.#choose(needed, files)
    return {
      reason: explainUnknownPackage(
        name,
        [...site.here, ...(site.downloaded ?? [])].map((one) => one.name),
      ),
    }
  }

  /** Downloads those of the packages that come from the index, and returns the ones that the browser now has. */
  async download(packages: readonly SitePackage[]): Promise<DownloadedPackage[]> {
    const keys = new Set(packages.map(({ key }) => key))
    const results = await Promise.all([...keys].flatMap((key) => this.#found.get(key)?.() ?? []))
    return results.filter((result) => 'key' in result)
  }

  async #choose(needed: NeededPackage, files: readonly IndexFile[], attempt = 1): Promise<DownloadedPackage | Refusal> {
    const { name } = needed
    const file = chooseFile(needed, files)
    if ('reason' in file) return file
    const kept = this.#installing.site.downloaded?.find((one) => one.key === aboutOf(name, file, '').key)
    const complete = async (): Promise<Described | Refusal> =>
      kept ?? once(this.#downloads, file.sha256, () => this.#download(name, file))
    const about =
      kept || this.#downloads.has(file.sha256)
        ? await complete()
        : ((await once(this.#metadata, file.sha256, () => this.#describe(name, file))) ?? (await complete()))
    if ('reason' in about) return about
    const { requiresPython = '' } = about
    // Some indexes leave Requires-Python out of their pages.
    if (needed.pin === undefined && !allowsPython(requiresPython) && attempt < MAX_RELEASES_TRIED) {
      const corrected = files.map((one) =>
        one.filename.includes(`-${file.version}-`) || one.url === file.url ? { ...one, requiresPython } : one,
      )
      return this.#choose(needed, corrected, attempt + 1)
    }
    if (!allowsPython(requiresPython)) return { reason: `needs Python ${requiresPython}. Ask for another version` }
    this.#found.set(about.key, complete)
    return about
  }

  /** Reads the METADATA beside a wheel. Returns null if there is none: mirrors may announce it without having it. */
  async #describe(name: string, file: Candidate): Promise<Described | null> {
    if (file.metadataSha256 === '' || file.kind === 'source') return null
    const bytes = await this.#installing.index
      .download(`${file.url}.metadata`, file.metadataSha256, MAX_METADATA_BYTES)
      .catch((error: unknown) => {
        if (error instanceof IndexError) return 'gone'
        throw error
      })
    return typeof bytes === 'string' ? null : aboutOf(name, file, new TextDecoder().decode(bytes))
  }

  async #download(name: string, file: Candidate): Promise<Described | Refusal> {
    const { index, keep, onProgress } = this.#installing
    onProgress(`Downloading ${name} ${file.version}…`)
    const bytes =
      file.size > MAX_DOWNLOAD_BYTES ? 'too large' : await index.download(file.url, file.sha256, MAX_DOWNLOAD_BYTES)
    if (typeof bytes === 'string')
      return { reason: `was not installed: ${file.filename} ${FAILURES[bytes]}`, isTemporary: bytes !== 'too large' }
    this.#bytes += bytes.length
    if (this.#bytes > MAX_TOTAL_BYTES)
      throw new IndexError(`This project's packages are larger than ${MAX_TOTAL_BYTES / 1e6} MB. ${USE_DOCKER}.`)
    const files = await unpack(bytes, file)
    if (!(files instanceof Map)) return files
    const metadata = metadataText(files)
    if (readMetadata(metadata).name !== name)
      return { reason: `was not installed: ${file.filename} does not contain that package. Ask for another version` }
    const about = aboutOf(name, file, metadata)
    if (allowsPython(about.requiresPython!) && !(await keep(about, zipInstalledFiles(files)))) this.isStored = false
    return about
  }
}

const FAILURES = {
  gone: 'is listed on the package index, but missing. Try again later, or ask for another version',
  'too large': `is larger than the page's limit of ${MAX_DOWNLOAD_BYTES / 1e6} MB. ${USE_DOCKER}`,
  'wrong hash': 'does not match its SHA-256 hash, so it was damaged or altered on the way. Try again later',
}

/** The key differs from the command line's, whose archive of the same file also contains bytecode. */
const aboutOf = (name: string, { version, sha256 }: Candidate, metadata: string): Described => ({
  name,
  version,
  sha256,
  key: `${formatPinKey({ name, version, sha256 })}-py`,
  requires: readMetadata(metadata).requires,
  requiresPython: readMetadataField(metadata, 'Requires-Python')[0] ?? '',
})

/** Without a network, a package that another project has downloaded will do, unless the lock asks for another file. */
const newestKept = (
  { name, specifier, hashes, pin }: NeededPackage,
  { downloaded = [] }: Site,
): DownloadedPackage | undefined =>
  downloaded
    .filter(
      (one) =>
        !pin &&
        one.name === name &&
        satisfiesSpecifier(one.version, specifier) &&
        (hashes?.includes(one.sha256) ?? true),
    )
    .sort((a, b) => compare(b.version, a.version))[0]
