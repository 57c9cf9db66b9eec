import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { PYTHON, SOURCES } from './lock-file.ts'
import { fetchBest, findPip, isUnreachable, lastError, listIndexFiles, runPip, type Pip } from './pip.ts'
import { WORKS_WITHOUT_EXTENSIONS } from '../../lab/packages/alternatives.ts'
import { findUnpublished } from './published-versions.ts'
import { satisfiesSpecifier, type Refusal, type Source, type PackageQuery } from '../../lab/packages/resolve.ts'
import { formatPin, type Lock, type Pin } from '../../lab/packages/lock.ts'
import { normalisePackageName } from '../../lab/packages/requirement.ts'
import { filesOfSource } from '../../lab/packages/source-archive.ts'
import { extractWheelFiles } from '../../lab/packages/wheel.ts'
import type { PackageStore, StoredPackage } from './store.ts'

type LookupResults = Map<string, StoredPackage | Refusal>

/** `pip download` starts again after each package that has no wheel, which takes minutes for a long list. */
const MANY = 4
const MISSING = /^ERROR: No matching distribution found for (?<name>[A-Za-z0-9._-]+)/m
const VERSIONS = /^ERROR: Could not find a version that satisfies the requirement .*\(from versions: (?<versions>.*)\)/m

/**
 * Fetches packages from the index for which this machine's pip is configured. Uses the versions in the project's lock
 * first. If a package has no wheel, its source archive is used, but only if it needs no build:
 * building a package means running its code.
 */
export class IndexSource implements Source<StoredPackage> {
  readonly #store: PackageStore
  readonly #lock: Lock
  readonly #onFetch: (names: string[]) => void
  /** What the index has answered, by name and specifier. */
  readonly #fetched = new Map<string, StoredPackage | Refusal>()
  #pip: Promise<Pip | Error> | null = null

  constructor(store: PackageStore, lock: Lock, onFetch: (names: string[]) => void) {
    this.#store = store
    this.#lock = lock
    this.#onFetch = onFetch
  }

  async find(wanted: readonly PackageQuery[]): Promise<LookupResults> {
    const found: LookupResults = new Map()
    await this.#fetchPins(wanted.flatMap((one) => this.#pinOf(one) ?? []))
    for (const { name, specifier } of wanted) {
      const reason = this.#lock.missing(name, specifier)
      if (reason !== undefined) found.set(name, { reason })
      const pin = this.#pinOf({ name, specifier })
      const stored = pin
        ? ((await this.#store.get(pin)) ?? (await this.#fetchPin(pin)))
        : this.#fetched.get(name + specifier)
      if (stored) found.set(name, stored)
    }
    const rest = wanted.filter(({ name }) => !found.has(name))
    if (rest.length > 0) this.#onFetch(rest.map(({ name }) => name))
    await this.#fetchPartlyCompiled(
      rest.filter(({ name }) => WORKS_WITHOUT_EXTENSIONS.has(name)),
      found,
    )
    const open = (): PackageQuery[] => rest.filter(({ name }) => !found.has(name))
    const before = found.size
    if (open().length > MANY) await this.#fetchWheels(open(), found)
    // If nothing has arrived, the index may have failed, and a package may have a wheel after all.
    if (open().length > 0 && found.size > before) await this.#fetchSources(open(), found)
    await this.#fetch(open(), found)
    for (const { name, specifier } of rest) if (found.has(name)) this.#fetched.set(name + specifier, found.get(name)!)
    return found
  }

  #pinOf({ name, specifier }: Pick<PackageQuery, 'name' | 'specifier'>): Pin | undefined {
    return this.#lock.of(name).find(({ version }) => satisfiesSpecifier(version, specifier))
  }

  /** Puts the wheels of a long lock into the store with one start of pip. What this misses is fetched on its own. */
  async #fetchPins(pins: readonly Pin[]): Promise<void> {
    const absent = pins.filter((pin) => !WORKS_WITHOUT_EXTENSIONS.has(pin.name) && !this.#store.has(pin))
    if (absent.length <= MANY) return
    this.#onFetch(absent.map(({ name }) => name))
    const options = [`--python-version=${PYTHON}`, '--only-binary=:all:', ...SOURCES.any]
    const lines = absent.map(({ name, version, sha256 }): [string, string] => [`${name}==${version}`, sha256])
    for (const wheel of (await this.#inFolder((pip, folder) => fetchBest(pip, folder, options, lines))).files)
      await this.#store.add(wheel)
  }

  async #fetchPin(pin: Pin): Promise<StoredPackage | Refusal> {
    this.#onFetch([pin.name])
    const options = ['--require-hashes', ...(WORKS_WITHOUT_EXTENSIONS.has(pin.name) ? SOURCES.foreign : SOURCES.any)]
    const { wheels, output } = await this.#download([formatPin(pin)], options)
    if (wheels[0]) return this.#store.add(wheels[0])
    return (
      (isUnreachable(output) ? null : await this.#fetchSource(`${pin.name}==${pin.version}`, pin.sha256)) ?? {
        reason: `could not be fetched: ${lastError(output)} (faultline.lock pins this exact file)`,
        isTemporary: true,
      }
    )
  }

  /** Any file of these will do. Their lists of files are long, so each is read once, not once for each kind of file. */
  async #fetchPartlyCompiled(wanted: readonly PackageQuery[], found: LookupResults): Promise<void> {
    if (wanted.length === 0) return
    const { files, names } = await this.#best(wanted, SOURCES.foreign)
    for (const [i, file] of files.entries()) {
      const content = names[i]!.endsWith('.whl') ? extractWheelFiles(file) : await filesOfSource(file)
      if (!(content instanceof Map)) continue
      const stored = await this.#store.add(file, content)
      found.set(stored.name, stored)
    }
  }

  /** Leaves out those that have no wheel for every machine. */
  async #fetchWheels(wanted: readonly PackageQuery[], found: LookupResults): Promise<void> {
    for (const wheel of (await this.#best(wanted, ['--only-binary=:all:', ...SOURCES.any])).files) {
      const stored = await this.#store.add(wheel)
      found.set(stored.name, stored)
    }
  }

  /** Leaves out those that have no source archive. */
  async #fetchSources(wanted: readonly PackageQuery[], found: LookupResults): Promise<void> {
    const { files, names } = await this.#best(wanted, ['--no-binary=:all:'])
    for (const [i, archive] of files.entries()) {
      const asked = wanted.find(({ name }) => name === normalisePackageName(names[i]!.replace(/-\d[^-]*$/, '')))
      if (!asked) continue
      const content = await filesOfSource(archive)
      this.#settle(asked, content instanceof Map ? await this.#store.add(archive, content) : content, found)
    }
  }

  #best(wanted: readonly PackageQuery[], options: readonly string[]) {
    const lines = wanted.map(({ name, specifier }): [string, null] => [name + specifier, null])
    return this.#inFolder((pip, folder) => fetchBest(pip, folder, [`--python-version=${PYTHON}`, ...options], lines))
  }

  #settle(wanted: PackageQuery, one: StoredPackage | Refusal, found: LookupResults): void {
    found.set(wanted.name, one)
    // A mistake is not recorded, because the lock does not say that it was one.
    if ('reason' in one && !one.published) this.#lock.addMissing({ ...wanted, reason: one.reason })
  }

  /** Asks pip for all packages at once. pip names the first one that is unavailable, so ask again without it. */
  async #fetch(wanted: readonly PackageQuery[], found: LookupResults): Promise<void> {
    let rest = [...wanted]
    while (rest.length > 0) {
      const { wheels, output } = await this.#download(
        rest.map(({ name, specifier }) => `${name}${specifier}\n`),
        SOURCES.any,
      )
      for (const wheel of wheels) {
        const stored = await this.#store.add(wheel)
        found.set(stored.name, stored)
      }
      if (wheels.length > 0) return
      const missing = isUnreachable(output)
        ? undefined
        : rest.find(({ name }) => name === normalisePackageName(MISSING.exec(output)?.groups!['name'] ?? ''))
      if (!missing) {
        for (const { name } of rest)
          found.set(name, { reason: `could not be fetched: ${lastError(output)}`, isTemporary: true })
        return
      }
      const one = (await this.#fetchSource(`${missing.name}${missing.specifier}`)) ??
        (await this.#findUnpublished(missing)) ?? {
          reason: whyMissing(output, missing.specifier),
        }
      this.#settle(missing, one, found)
      rest = rest.filter((wanted) => wanted !== missing)
    }
  }

  /** Returns null if some machine could install the package, or if that cannot be told. */
  async #findUnpublished(wanted: PackageQuery): Promise<Refusal | null> {
    const pip = await this.#pip
    if (!pip || pip instanceof Error) return null
    const { code, output } = await listIndexFiles(pip, wanted.name)
    return code !== 0 || isUnreachable(output) ? null : findUnpublished(wanted, output.match(/(?<=^FILE )\S+/gm) ?? [])
  }

  /** Returns null if there is no source archive either. */
  async #fetchSource(wanted: string, sha256?: string): Promise<StoredPackage | Refusal | null> {
    const {
      files: [archive],
    } = await this.#inFolder((pip, folder) =>
      fetchBest(pip, folder, ['--no-binary=:all:', `--python-version=${PYTHON}`], [[wanted, sha256 ?? null]]),
    )
    if (!archive) return null
    const files = await filesOfSource(archive)
    return files instanceof Map ? this.#store.add(archive, files) : files
  }

  async #download(lines: string[], options: readonly string[]): Promise<{ wheels: Uint8Array[]; output: string }> {
    const { files, output } = await this.#inFolder(async (pip, folder) => {
      const list = path.join(folder, '.wanted')
      await writeFile(list, lines.join(''))
      return runPip(pip, [
        'download',
        '--retries',
        '1',
        '--no-deps',
        '--only-binary=:all:',
        '--python-version',
        PYTHON,
        ...options,
        '--dest',
        folder,
        '-r',
        list,
      ])
    })
    return { wheels: files, output }
  }

  /** Returns the files that pip has put into a temporary folder; none if pip failed. */
  async #inFolder(
    fetch: (pip: Pip, folder: string) => Promise<{ code: number; output: string }>,
  ): Promise<{ files: Uint8Array[]; names: string[]; output: string }> {
    const pip = await (this.#pip ??= findPip().catch((error: Error) => error))
    if (pip instanceof Error) return { files: [], names: [], output: pip.message }
    const folder = await mkdtemp(path.join(tmpdir(), 'faultline-packages-'))
    try {
      const { code, output } = await fetch(pip, folder)
      const names = code === 0 ? (await readdir(folder)).filter((name) => !name.startsWith('.')) : []
      return {
        files: await Promise.all(names.map(async (name) => new Uint8Array(await readFile(path.join(folder, name))))),
        names,
        output,
      }
    } finally {
      await rm(folder, { recursive: true, force: true })
    }
  }
}

function whyMissing(output: string, specifier: string): string {
  const versions = VERSIONS.exec(output)?.groups!['versions'] ?? 'none'
  if (versions !== 'none')
    return `cannot run here: there is no compatible version ${specifier}; the newest is ${versions.split(', ').at(-1)}`
  return 'cannot run here: it is compiled, and the package index has no pure-Python build of it'
}
