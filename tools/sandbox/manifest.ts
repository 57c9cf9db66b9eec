import fs from 'node:fs'
import path from 'node:path'
import { MORE_FILE, optionalPath, LAZY_ARCHIVES, type ImageFile, type ImageManifest } from '../../src/process/image.ts'
import { listFiles, sha256, sha256File, writeAtomic } from '../../src/node/system/files.ts'
import { IMAGE, LOCK, PYODIDE } from '../../src/node/system/paths.ts'
import { readLock } from '../../src/node/packages/lock-file.ts'
import { stateOf, type Step } from '../steps.ts'

const FORMAT = 2
/** The folder of the files that only some labs need. Each set-up step that makes some has a subfolder. */
export const OPTIONAL = path.join(IMAGE, optionalPath(''))
const MANIFEST = path.join(IMAGE, 'manifest.json')

/** Files of the image, by the names that the engine requests. */
const PARTS = [
  'pyodide.asm.wasm',
  'pyodide.asm.mjs',
  'pyodide.mjs',
  'stdlib.zip',
  'site.zip',
  ...LAZY_ARCHIVES,
  'faultline.zip',
] as const
export const SNAPSHOT = 'snapshot.bin'

interface PyodideVersions {
  pyodide: string
  python: string
}

export function pyodideVersions(): PyodideVersions {
  const read = <T>(name: string): T => JSON.parse(fs.readFileSync(path.join(PYODIDE, name), 'utf8')) as T
  const { version } = read<{ version: string }>('package.json')
  const { info } = read<{ info: { python: string } }>('pyodide-lock.json')
  return { pyodide: version, python: info.python }
}

function describe(relative: string, name: string): ImageFile {
  const bytes = fs.readFileSync(path.join(IMAGE, relative))
  return { name, path: relative, size: bytes.length, sha256: sha256(bytes) }
}

/** Lists the content of public/sandbox, for the engine and the page. */
function makeManifest(isComplete: boolean): ImageManifest {
  const { pyodide, python } = pyodideVersions()
  return {
    format: FORMAT,
    pyodide,
    python,
    files: [...PARTS, ...(isComplete ? [MORE_FILE] : [])].map((part) => describe(part, part)),
    libs: listFiles(path.join(IMAGE, 'libs')).map((name) => describe(`libs/${name}`, name)),
    packages: readLock().map(({ name, version }) => ({ name, version })),
    snapshot: isComplete ? describe(SNAPSHOT, 'snapshot') : null,
    optional: isComplete ? listFiles(OPTIONAL).map((name) => describe(optionalPath(name), name)) : [],
  }
}

/** Writes the manifest only if it has changed, so that its date shows when the image did. */
function writeManifest(manifest: ImageManifest): void {
  const text = `${JSON.stringify(manifest, null, 1)}\n`
  if (!fs.existsSync(MANIFEST) || fs.readFileSync(MANIFEST, 'utf8') !== text) writeAtomic(MANIFEST, text)
}

/** For a step's inputs: the state of the files from which an interpreter starts. */
export const stateOfParts = (): string[] =>
  [...PARTS, ...listFiles(path.join(IMAGE, 'libs')).map((name) => `libs/${name}`)].map((name) => stateOf(IMAGE, name))

/**
 * An old snapshot must never be used with new parts. So when they change, the manifest lists only them until the
 * snapshot has been made from them.
 */
export const bareManifestStep = (): Step => ({
  name: 'List of packages',
  inputs: [...stateOfParts(), sha256File(LOCK)],
  outputs: [],
  isWanted: !fs.existsSync(MANIFEST),
  run: () => writeManifest(makeManifest(false)),
})

export const manifestStep = (): Step => ({
  name: 'Manifest',
  inputs: [
    ...listFiles(IMAGE, (name) => name === path.basename(MANIFEST)).map((name) => stateOf(IMAGE, name)),
    ...[LOCK, import.meta.filename].map(sha256File),
  ],
  outputs: [MANIFEST],
  run: () => writeManifest(makeManifest(true)),
})
