import fs from 'node:fs'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import { unzipSync, zipSync, type Zippable } from 'fflate'
import { listFiles, megabytes, writeAtomic } from '../../node/system/files.ts'
import { toFileBytes, type Files } from '../../contract/files.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { inFolder } from './folders.ts'
import type { GraderPackage } from './grader-package.ts'
import { MANIFEST, type Manifest } from './manifest.ts'
import type { Platform } from './platforms.ts'
import { script, sharedScripts } from './scripts.ts'
import { listOwnFiles, writeOwnFiles, type Output } from '../../node/output/own-files.ts'

export interface Parts {
  manifest: Manifest
  /** The course, and what is withheld. */
  files: Files
  starter: Files
  grader: GraderPackage
  /** The package's address; '' for Gradescope, whose zip carries it. */
  url: string
}

/** The folders of the output for GitHub Actions and Classroom 50. */
export const TEMPLATE = 'template'
export const BUNDLE = 'autograder'
const IN_REPOSITORY = `${TEMPLATE}/.github/faultline`

const AUTOGRADER: Output = { name: 'autograder', findUnlisted }

/** MAX_FETCH_BYTES in Classroom 50's runner.py: it refuses a larger autograder. */
const MAX_BUNDLE_BYTES = 10 * 1024 * 1024
/** fflate writes local time. With a fixed one, the same lesson gives the same zip. */
const MTIME = new Date(1980, 0, 1)
const UNIX = 3
const REGULAR_FILE = 0o100000

/** [AG1] Writes an autograder in the form that its platform expects. */
export function writeAutograder({ manifest, ...parts }: Parts, out: string): void {
  const { platform } = manifest
  const scripts = sharedScripts({ ...parts, pythonPackages: manifest.packages })
  const files = { ...scripts, [MANIFEST]: `${JSON.stringify(manifest, null, 2)}\n`, ...parts.files }
  if (platform === 'gradescope') return writeAtomic(out, gradescopeZip(files, parts.grader))
  // Keeps Git on Windows from changing the scripts' line endings.
  const committed = { ...files, '.gitattributes': '* -text\n' }
  const own =
    platform === 'github'
      ? {
          ...inFolder(IN_REPOSITORY, committed),
          [`${TEMPLATE}/.github/workflows/faultline.yml`]: script('workflow.yml'),
        }
      : inFolder(BUNDLE, withinLimit({ ...committed, 'autograder.py': script('autograder.py') }))
  const all = Object.entries({ ...inFolder(TEMPLATE, parts.starter), ...own })
  writeOwnFiles(out, AUTOGRADER, {
    ...Object.fromEntries(all.map(([name, content]) => [name, toFileBytes(content)])),
    [parts.grader.name]: parts.grader.bytes,
  })
}

function gradescopeZip(files: Files, grader: GraderPackage): Uint8Array {
  const all = { 'setup.sh': script('setup.sh'), run_autograder: script('run_autograder'), ...files }
  const mode = (bits: number) => ({ os: UNIX, attrs: ((REGULAR_FILE | bits) << 16) >>> 0, mtime: MTIME })
  const entries: Zippable = Object.fromEntries(
    Object.entries(all).map(([name, content]) => [
      name,
      [toFileBytes(content), mode(/^(\w+\.sh|run_autograder)$/.test(name) ? 0o755 : 0o644)],
    ]),
  )
  return zipSync({ ...entries, [grader.name]: [grader.bytes, { ...mode(0o644), level: 0 }] })
}

function withinLimit(files: Files): Files {
  const size = gzipSync(Buffer.concat(Object.values(files).map(toFileBytes))).length
  if (size < MAX_BUNDLE_BYTES) return files
  throw new UsageError(
    `the lesson's files take ${megabytes(size)} compressed, and Classroom 50 accepts ` +
      `${megabytes(MAX_BUNDLE_BYTES)}. Make its data smaller, or use --autograder github.`,
  )
}

/** Refuses to replace anything but an older autograder. */
export function assertReplaceableOutput(platform: Platform, out: string): void {
  const found = fs.statSync(out, { throwIfNoEntry: false })
  if (!found) return
  if (platform === 'gradescope' ? found.isFile() && isOurZip(out) : found.isDirectory() && isUsableFolder(out)) return
  throw new UsageError(
    `${out} exists and contains something other than a built autograder, so it was not replaced. ` +
      'Choose another name with --out.',
  )
}

function isOurZip(file: string): boolean {
  try {
    return MANIFEST in unzipSync(fs.readFileSync(file), { filter: ({ name }) => name === MANIFEST })
  } catch {
    return false
  }
}

const isUsableFolder = (folder: string): boolean =>
  fs.readdirSync(folder).every((name) => name.startsWith('.')) ||
  hasAutograder(folder) ||
  listOwnFiles(folder, AUTOGRADER).length > 0

const hasAutograder = (folder: string): boolean =>
  [IN_REPOSITORY, BUNDLE].some((place) => fs.existsSync(path.join(folder, place, MANIFEST)))

function findUnlisted(folder: string, wanted: readonly string[]): string[] {
  if (!hasAutograder(folder)) return []
  // Once the instructor has made the template a repository, they may have edited its starter.
  const isRepository = fs.existsSync(path.join(folder, TEMPLATE, '.git'))
  return listFiles(folder, (name) => path.basename(name) === '.git').filter(
    (name) =>
      [IN_REPOSITORY, BUNDLE].some((place) => name.startsWith(`${place}/`)) ||
      /^faultline-\w+\.tgz$/.test(name) ||
      (wanted.includes(name) && (!isRepository || name.startsWith(`${TEMPLATE}/.github/`))),
  )
}
