import fs from 'node:fs'
import path from 'node:path'
import { isSplitArchive } from '../../process/archive-pieces.ts'
import {
  MORE_FILE,
  LAZY_ARCHIVES,
  optionalPath,
  packFile,
  type ImageFile,
  type ImageManifest,
  type PackedFiles,
} from '../../process/image.ts'
import { swapNearPointers } from '../../process/pointer-compression.ts'
import { listFiles, sha256File, writeAtomic } from '../../node/system/files.ts'
import { findOptionalPart } from './optional-parts.ts'
import type { Packing } from './packing.ts'
import { splitArchive } from './split-archive.ts'
import { storeAs, storeGzipped } from './store-file.ts'
import type { XzJob } from './xz.ts'

/**
 * The parts that a first visit waits for, in one file: the engine, its libraries and the memory snapshot, in the order
 * in which they are needed. The snapshot repeats much of the parts before it (a library's code, the engine's own data),
 * so together they are a fifth smaller than separately.
 */
const FIRST = 'first.xz'

/** Large files that few labs need. They are a third smaller with xz, and hardly anybody waits for its slower decoder. */
const SELDOM_USED = ['onnxruntime/', packFile('numpy')].map(optionalPath)

const manifestOf = (image: string): ImageManifest =>
  JSON.parse(fs.readFileSync(path.join(image, 'manifest.json'), 'utf8')) as ImageManifest
const readFile = (image: string, file: ImageFile): Uint8Array =>
  new Uint8Array(fs.readFileSync(path.join(image, file.path)))

/** Writes the sandbox image into a site's folder sandbox/, each file once, and replaces what was there of it. */
export async function packImage(image: string, folder: string, packing: Packing): Promise<void> {
  const { target, xzOf = () => Promise.resolve(null), leftOut = [] } = packing
  const manifest = manifestOf(image)
  const read = (file: ImageFile): Uint8Array => readFile(image, file)
  const earlier = listFiles(folder).filter((name) => !name.startsWith('worker.js'))
  // The slow part comes first, so that an interrupted build leaves an earlier site whole.
  const packed = target === 'local' ? null : await xzOf(firstJob(image))
  for (const name of earlier) fs.rmSync(path.join(folder, name))
  fs.mkdirSync(folder, { recursive: true })
  if (packed !== null) fs.copyFileSync(packed, path.join(folder, FIRST))
  const first = packed === null ? undefined : describeFirst(packed, manifest)
  const isForXz = ({ path: name }: ImageFile): boolean => {
    // The first Check waits for MORE_FILE.
    if (target === 'platform' || name === MORE_FILE) return first !== undefined
    return SELDOM_USED.some((start) => name.startsWith(start))
  }
  const storeBytes = async <File extends ImageFile>(file: File, bytes: Uint8Array): Promise<File> => {
    const isMemory = file.path === MORE_FILE || file.path.includes('/memory/')
    const xz = isForXz(file) && (await xzOf({ name: file.path, bytes, isMemory }))
    return xz ? storeAs('xz', xz, folder, file) : storeGzipped(bytes, folder, file, target)
  }

  const store = async (file: ImageFile): Promise<ImageFile> => {
    if (first?.parts.includes(file.name ?? file.path)) return file
    const part = findOptionalPart(file.path, leftOut)
    if (part) return { ...file, leftOut: part.name }
    // A platform limits the size of an upload, and an archive is smaller in one piece.
    if (target === 'platform' || !isSplitArchive(file.path)) return storeBytes(file, read(file))
    const pieces = splitArchive(file.path, read(file)).map(({ piece, bytes }) => storeBytes(piece, bytes))
    return { ...file, pieces: await Promise.all(pieces) }
  }
  const storeAll = (files: ImageFile[]): Promise<ImageFile[]> => Promise.all(files.map(store))
  const [files, libs, optional, snapshot] = await Promise.all([
    storeAll(manifest.files),
    storeAll(manifest.libs),
    storeAll(manifest.optional),
    manifest.snapshot && store(manifest.snapshot),
  ])
  writeAtomic(
    path.join(folder, 'manifest.json'),
    JSON.stringify({ ...manifest, files, libs, optional, snapshot, first }),
  )
}

/** Returns the files of the image that an engine needs to start: first those that it compiles, last the memory. */
function firstFiles({ files, libs, snapshot }: ImageManifest): ImageFile[] {
  const first = files.filter(({ path: name }) => !isSplitArchive(name) && ![...LAZY_ARCHIVES, MORE_FILE].includes(name))
  const compiled = [...first, ...libs].filter(({ path: name }) => /\.(wasm|so)$/.test(name))
  return [...new Set([...compiled, ...first, ...libs, ...(snapshot ? [snapshot] : [])])]
}

function firstJob(image: string): XzJob {
  const manifest = manifestOf(image)
  const parts = firstFiles(manifest).map((file) => {
    const bytes = readFile(image, file)
    if (file === manifest.snapshot) swapNearPointers(bytes)
    return bytes
  })
  return { name: FIRST, bytes: Buffer.concat(parts), isMemory: true }
}

function describeFirst(packed: string, manifest: ImageManifest): PackedFiles {
  return {
    path: FIRST,
    size: fs.statSync(packed).size,
    sha256: sha256File(packed),
    parts: firstFiles(manifest).map((part) => part.name ?? part.path),
  }
}
