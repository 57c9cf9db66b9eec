import { ArchivePieces, type Archive } from '../../process/archive-pieces.ts'
import {
  MORE_FILE,
  optionalPath,
  type CreateModule,
  type ImageManifest,
  type LoadPyodide,
  type SandboxImage,
} from '../../process/image.ts'
import { precompile } from '../../process/instance.ts'

/** The files of the sandbox by name, where they arrive one by one: in the page's frame, and in a WebContainer. */
export interface ImageParts {
  manifest: Promise<ImageManifest>
  bytes(name: string): Promise<Uint8Array<ArrayBuffer>>
  /** Like `bytes`, for a file that is read only once. */
  consume(name: string): Promise<Uint8Array<ArrayBuffer>>
  module(name: string): Promise<Record<string, unknown>>
  snapshot(): Promise<{ bytes: Uint8Array; arriving: SandboxImage['arriving'] }>
  /** Waits for a piece of an archive, without requesting it. */
  archive(name: string): Promise<Archive>
}

/** Resolves when Python can start. `askForRare` requests a file that is not sent by itself. */
export async function assembleImage(parts: ImageParts, askForRare: (path: string) => void): Promise<SandboxImage> {
  const manifest = await parts.manifest
  const libs = Promise.all(
    manifest.libs.map(async (lib) => {
      const name = lib.name ?? lib.path
      const bytes = await parts.bytes(name)
      if (name.endsWith('.so')) await precompile(bytes)
      return [name, bytes] as const
    }),
  )
  const [loader, asm, wasm, faultline, native, snapshot] = await Promise.all([
    parts.module('pyodide.mjs'),
    parts.module('pyodide.asm.mjs'),
    parts.consume('pyodide.asm.wasm').then((code) => WebAssembly.compile(code)),
    parts.bytes('faultline.zip'),
    libs,
    manifest.snapshot ? parts.snapshot() : null,
  ])
  const hasMore = manifest.files.some((file) => file.path === MORE_FILE)
  let more: SandboxImage['more'] | undefined
  const pieces = new ArchivePieces(manifest, { receive: (path) => parts.archive(path), request: askForRare })
  const image: SandboxImage = {
    manifest,
    loadPyodide: loader['loadPyodide'] as LoadPyodide,
    createPyodideModule: asm['default'] as CreateModule,
    wasm,
    stdlib: pieces.open('stdlib.zip'),
    site: pieces.open('site.zip'),
    faultline,
    libs: new Map(native),
    snapshot: snapshot && snapshot.bytes,
    pieces,
    rare: { 'rare.zip': null, 'cloud.zip': null, 'grpc.zip': null },
    arriving: snapshot && snapshot.arriving,
    // Read only when a program needs it, because this thread then keeps a copy of 23 MB.
    get more() {
      if (more !== undefined) return more
      more = hasMore ? parts.bytes(MORE_FILE) : null
      // A download that has failed is tried again for the next program.
      more?.catch(() => (more &&= undefined))
      return more
    },
    set more(pages) {
      more = pages
    },
    async fetchRare(archive) {
      askForRare(archive)
      image.rare[archive] = await parts.bytes(archive)
    },
    optional: {
      bytes: (name) => {
        askForRare(optionalPath(name))
        return parts.bytes(optionalPath(name))
      },
      module: (name) => {
        askForRare(optionalPath(name))
        return parts.module(optionalPath(name))
      },
    },
  }
  return image
}
