import { closeSync, openSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { leftOutMessage } from '../lib/site-file.ts'
import {
  MORE_FILE,
  optionalPath,
  LAZY_ARCHIVES,
  type CreateModule,
  type ImageManifest,
  type LoadPyodide,
  type SandboxImage,
} from './image.ts'

const importFile = (file: string) => import(pathToFileURL(file).href) as Promise<Record<string, unknown>>

/**
 * Reads the sandbox image from the folder to which set-up wrote it (Node). `compiled`: the compiled program, if another
 * thread has it already. `importModule`: imports the image's JavaScript.
 */
export async function readImage(
  folder: string,
  compiled?: WebAssembly.Module,
  importModule = importFile,
): Promise<SandboxImage> {
  const manifest = JSON.parse(readFileSync(join(folder, 'manifest.json'), 'utf8')) as ImageManifest
  const bytes = (path: string): Uint8Array<ArrayBuffer> => bytesOf(readFileSync(join(folder, path)))
  const load = (path: string) => importModule(join(folder, path))
  /** A WebContainer has the image of a site, which may have been built without some files. */
  const optional = (name: string): string => {
    const leftOut = manifest.optional.find(({ path }) => path === optionalPath(name))?.leftOut
    if (leftOut !== undefined) throw new Error(leftOutMessage(leftOut))
    return optionalPath(name)
  }
  // Other threads compile it in the meantime.
  const program = compiled ?? WebAssembly.compile(bytes('pyodide.asm.wasm'))
  const snapshot = manifest.snapshot && bytes(manifest.snapshot.path)
  const libs = new Map(manifest.libs.map((lib) => [lib.path.replace(/^libs\//, ''), bytes(lib.path)]))
  const [loader, asm, wasm] = await Promise.all([load('pyodide.mjs'), load('pyodide.asm.mjs'), program])
  const image: SandboxImage = {
    manifest,
    loadPyodide: loader['loadPyodide'] as LoadPyodide,
    createPyodideModule: asm['default'] as CreateModule,
    wasm,
    libs,
    snapshot,
    faultline: bytes('faultline.zip'),
    stdlib: new Uint8Array(),
    site: new Uint8Array(),
    rare: { 'rare.zip': null, 'cloud.zip': null, 'grpc.zip': null },
    more: null,
    arriving: null,
    pieces: null,
    fetchRare: () => Promise.resolve(),
    optional: {
      bytes: async (name) => bytes(optional(name)),
      bytesNow: (name) => bytes(optional(name)),
      module: async (name) => load(optional(name)),
    },
  }
  for (const part of ['stdlib', 'site'] as const)
    readOnceNeeded(image, part, join(folder, `${part}.zip`), (file) => file)
  for (const archive of LAZY_ARCHIVES) readOnceNeeded(image.rare, archive, join(folder, archive), (file) => file)
  if (manifest.files.some((file) => file.path === MORE_FILE))
    readOnceNeeded(image, 'more', join(folder, MORE_FILE), (file) => Promise.resolve(file))
  return image
}

/** Returns a view instead of a copy, because the files have 130 MB. */
const bytesOf = ({ buffer, byteOffset, length }: Buffer): Uint8Array<ArrayBuffer> =>
  new Uint8Array(buffer as ArrayBuffer, byteOffset, length)

/**
 * Reads a part of the image at its first use. Most programs need none of these parts, which make up two thirds of the
 * image. The file is opened right away, because set-up may replace it.
 */
function readOnceNeeded<Parts extends object, Part extends keyof Parts>(
  image: Parts,
  part: Part,
  path: string,
  as: (bytes: Uint8Array) => Parts[Part],
): void {
  const file = openSync(path, 'r')
  const set = (value: Parts[Part]): void => {
    Object.defineProperty(image, part, { value, writable: true, enumerable: true })
  }
  const get = (): Parts[Part] => {
    set(as(bytesOf(readFileSync(file))))
    closeSync(file)
    return image[part]
  }
  Object.defineProperty(image, part, { get, set, enumerable: true, configurable: true })
}
