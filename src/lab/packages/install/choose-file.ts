import { compare, explain, valid, validRange } from '@renovatebot/pep440'
import { WORKS_WITHOUT_EXTENSIONS } from '../alternatives.ts'
import { PYTHON_VERSION } from '../../../contract/container.ts'
import { normalisePackageName } from '../requirement.ts'
import { satisfiesSpecifier, type Refusal } from '../resolve.ts'
import type { NeededPackage } from '../site.ts'
import type { IndexFile } from './simple-api.ts'

/** A file of a release. `linux`: a compiled wheel for the platform whose Python files the command line uses, too. */
export interface Candidate extends IndexFile {
  version: string
  kind: 'pure' | 'linux' | 'compiled' | 'source'
}

const [, MINOR] = PYTHON_VERSION.split('.').map(Number) as [number, number]
const PYTHON = `Python 3.${MINOR}`

export const USE_ANOTHER = 'Use a package written in pure Python, or download the project and run it with Docker'

/** pip ignores a Requires-Python that it cannot parse. */
export const allowsPython = (specifier: string): boolean =>
  !validRange(specifier) || satisfiesSpecifier(PYTHON_VERSION, specifier)

/**
 * Chooses the file to install: one of the newest release that fits. If that release is compiled, an older one is only
 * suggested, because it may be years out of date.
 */
export function chooseFile(needed: NeededPackage, files: readonly IndexFile[]): Candidate | Refusal {
  const { name, specifier, hashes, pin } = needed
  const all = files.flatMap((file) => candidateOf(name, file) ?? []).sort((a, b) => compare(b.version, a.version))
  if (pin !== undefined) {
    return (
      all.find((file) => file.sha256 === pin.sha256 && compare(file.version, valid(pin.version) ?? '0') === 0) ?? {
        reason:
          `is locked to a file of version ${pin.version} that the package index does not have. ` +
          'Delete its line in faultline.lock to choose a version again',
      }
    )
  }
  if (all.length === 0) return { reason: 'has no releases on the package index. Check the spelling' }
  const fitting = all.filter(({ version }) => satisfiesSpecifier(version, specifier))
  if (fitting.length === 0) {
    const newest = all.find((file) => !file.isYanked && !isPrerelease(file.version)) ?? all[0]!
    return { reason: `has no version ${specifier}. The newest is ${newest.version}` }
  }
  const runnable = fitting.filter(({ requiresPython }) => allowsPython(requiresPython))
  if (runnable.length === 0)
    return {
      reason: `needs Python ${fitting[0]!.requiresPython}, but the sandbox has ${PYTHON}. Ask for another version`,
    }
  const current = runnable.filter(({ isYanked }) => !isYanked)
  // A yanked release is installed only for a requirement that pins it (PEP 592).
  const offered = current.length === 0 && /(^|,)===?[^,*]+(,|$)/.test(specifier) ? runnable : current
  if (offered.length === 0)
    return {
      reason: `was withdrawn (yanked) by its author. To install it anyway, write ${name}==${runnable[0]!.version}`,
    }
  const allowed = offered.filter(({ sha256 }) => hashes?.includes(sha256) ?? true)
  if (allowed.length === 0)
    return { reason: 'has no file that matches a --hash=sha256 of this line. Check the version and the hashes' }
  const finals = allowed.filter(({ version }) => !isPrerelease(version))
  return bestOf(name, finals.length === 0 || namesPrerelease(specifier) ? allowed : finals)
}

/** `files`: the newest first. */
function bestOf(name: string, files: readonly Candidate[]): Candidate | Refusal {
  const release = files.filter(({ version }) => compare(version, files[0]!.version) === 0)
  const isCompiled = release.some(({ kind }) => kind === 'linux' || kind === 'compiled')
  const kinds = WORKS_WITHOUT_EXTENSIONS.has(name)
    ? ['pure', 'linux', 'source']
    : isCompiled
      ? ['pure']
      : ['pure', 'source']
  const usable = kinds.flatMap((kind) => release.filter((file) => file.kind === kind))
  if (usable.length === 0) {
    const older = files.find(({ kind }) => kind === 'pure')
    const way = older ? `Its last release in pure Python is ${name}==${older.version}` : USE_ANOTHER
    return { reason: `cannot run here: it is compiled for other machines. ${way}` }
  }
  return (
    usable.find(({ sha256 }) => sha256 !== '') ?? {
      reason:
        'was not installed: the package index gives no SHA-256 hash for it, so the download cannot be checked. ' +
        'Tell whoever runs this site',
    }
  )
}

const isPrerelease = (version: string): boolean => explain(version)?.is_prerelease === true

const namesPrerelease = (specifier: string): boolean =>
  [...specifier.matchAll(/(?:^|,)(?:===?|~=|[<>]=?)([^,]+)/g)].some(([, version]) => isPrerelease(version!))

/** Source: https://packaging.python.org/en/latest/specifications/binary-distribution-format/#file-name-convention */
function candidateOf(name: string, file: IndexFile): Candidate | null {
  const wheel = /^([^-]+)-([^-]+)(?:-\d[^-]*)?-([^-]+)-([^-]+)-([^-]+)\.whl$/.exec(file.filename)
  const [, project = '', version = '', python = '', abi = '', platform = ''] =
    wheel ?? /^(.+)-([^-]+)\.(?:tar\.gz|zip)$/.exec(file.filename) ?? []
  if (normalisePackageName(project) !== name || !/^[\w.!+]+$/.test(version) || valid(version) === null) return null
  if (wheel === null) return { ...file, version, kind: 'source' }
  const tags = python.split('.')
  if (platform === 'any') return abi === 'none' && tags.some(isOurPython) ? { ...file, version, kind: 'pure' } : null
  const isLinux = /manylinux.*x86_64/.test(platform) && (abi === 'abi3' || abi === `cp3${MINOR}`)
  return { ...file, version, kind: isLinux ? 'linux' : 'compiled' }
}

const isOurPython = (tag: string): boolean =>
  tag === `cp3${MINOR}` || (/^py3\d*$/.test(tag) && Number(tag.slice(3)) <= MINOR)
