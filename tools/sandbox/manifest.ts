import fs from 'node:fs'
import path from 'node:path'
import { MORE_FILE, optionalPath, LAZY_ARCHIVES, type ImageFile, type ImageManifest } from '../../src/process/image.ts'
import { listFiles, sha256, writeAtomic } from '../../src/node/system/files.ts'
import { IMAGE, PYODIDE } from '../../src/node/system/paths.ts'
import type { LockedWheel } from '../../src/node/packages/lock-file.ts'

const FORMAT = 2
/** The folder of the files that only some labs need. Each set-up step that makes some has a subfolder. */
export const OPTIONAL = path.join(IMAGE, optionalPath(''))
const MANIFEST = path.join(IMAGE, 'manifest.json')

/** Files of the image, by the names that the engine requests. */
export const PARTS = [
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
export function makeManifest(wheels: LockedWheel[], withSnapshot: boolean): ImageManifest {
  const { pyodide, python } = pyodideVersions()
  return {
    format: FORMAT,
    pyodide,
    python,
    files: [...PARTS, ...(withSnapshot ? [MORE_FILE] : [])].map((part) => describe(part, part)),
    libs: listFiles(path.join(IMAGE, 'libs')).map((name) => describe(`libs/${name}`, name)),
    packages: wheels.map(({ name, version }) => ({ name, version })),
    snapshot: withSnapshot ? describe(SNAPSHOT, 'snapshot') : null,
    optional: listFiles(OPTIONAL).map((name) => describe(optionalPath(name), name)),
  }
}

/** Writes the manifest only if it has changed, so that its date shows when the image did. */
export function writeManifest(manifest: ImageManifest): void {
  const text = `${JSON.stringify(manifest, null, 1)}\n`
  if (!fs.existsSync(MANIFEST) || fs.readFileSync(MANIFEST, 'utf8') !== text) writeAtomic(MANIFEST, text)
}
