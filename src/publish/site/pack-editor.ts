import fs from 'node:fs'
import path from 'node:path'
import { strToU8 } from 'fflate'
import { leftOutMessage, type EditorManifest, type SiteFile } from '../../lib/site-file.ts'
import { sha256, writeAtomic } from '../../node/system/files.ts'
import { FURTHER_SOURCES, findOptionalPart } from './optional-parts.ts'
import type { Packing } from './packing.ts'
import { SOURCES, splitSources, storedZip, type Entry } from './split-sources.ts'
import { storeAs, storeGzipped } from './store-file.ts'

const RUFF = 'ruff_wasm_bg.wasm'
const PYRIGHT = 'pyright.js'
/** The editor's large files. Its manifest lists them all, because a download for offline use goes by that. */
const LARGE_FILES = [SOURCES, RUFF, PYRIGHT]

/** Writes the editor's large files into a site's folder editor/, each once. */
export async function packEditor(editor: string, folder: string, packing: Packing): Promise<void> {
  const { target, xzOf, leftOut = [] } = packing
  const [sources, ruff, pyright] = LARGE_FILES.map((name) => fs.readFileSync(path.join(editor, name)))
  const store = async (name: string, bytes: Uint8Array): Promise<SiteFile> => {
    const file = describe(name, bytes)
    const xz = target === 'platform' && (await xzOf?.({ name, bytes, isMemory: false }))
    return xz ? storeAs('xz', xz, folder, file) : storeGzipped(bytes, folder, file, target)
  }
  const files: (SiteFile | Promise<SiteFile>)[] = []
  if (target === 'platform') {
    // Compressed as a whole, the sources are half the size. The editor then holds them uncompressed.
    const { common, further } = splitSources(sources!)
    const part = findOptionalPart(FURTHER_SOURCES, leftOut)
    files.push(
      store(SOURCES, storedZip(common)),
      part ? storeStandIns(further, leftOutMessage(part.name), folder) : store(FURTHER_SOURCES, storedZip(further)),
    )
  } else {
    // The files in it are compressed already, but its thousands of headers are not.
    files.push(store(SOURCES, sources!))
  }
  const manifest: EditorManifest = {
    files: await Promise.all([...files, store(PYRIGHT, pyright!), store(RUFF, ruff!)]),
  }
  writeAtomic(path.join(folder, 'manifest.json'), JSON.stringify(manifest))
}

/** [K25] Returns the manifest of the editor's folder as set-up leaves it, which `npm start` serves without packing. */
export const describeUnpackedEditor = (editor: string): EditorManifest => ({
  files: LARGE_FILES.map((name) => describe(name, fs.readFileSync(path.join(editor, name)))),
})

/** Whether a file of the page is one that `packEditor` writes in another form. */
export const isPackedOfEditor = (file: string): boolean =>
  path.basename(path.dirname(file)) === 'editor' && LARGE_FILES.includes(path.basename(file))

const describe = (name: string, bytes: Uint8Array): SiteFile => ({
  path: name,
  size: bytes.length,
  sha256: sha256(bytes),
})

/**
 * Stores a stub for each module that accepts any name, so that the editor marks no correct import as a mistake. Its
 * documentation says why there is no more.
 */
function storeStandIns(modules: readonly Entry[], reason: string, folder: string): Promise<SiteFile> {
  const stub = strToU8(
    `"""You can import and run this library. ${reason}."""\nfrom typing import Any\n\ndef __getattr__(name: str) -> Any: ...\n`,
  )
  const names = modules.flatMap(([name]) => (/\.pyi?$/.test(name) ? name.replace(/\.py$/, '.pyi') : []))
  const archive = storedZip(names.map((name) => [name, stub]))
  return storeGzipped(archive, folder, describe('stand-ins.zip', archive), 'platform')
}
