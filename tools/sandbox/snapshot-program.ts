import crypto from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import type { CreateModule, ImageManifest, LoadPyodide, SandboxImage } from '../../src/process/image.ts'
import { DATABASE_MODULES, EXTRA_MODULES, SERVICE_MODULES } from '../../src/process/preloaded.ts'
import { fingerprint, makeExtension, readExtension } from '../../src/process/snapshot-extension.ts'
import { installPlatform } from '../../src/process/virtual-clocks.ts'
import { MachinePool } from '../../src/process/pool.ts'
import { makeSnapshot } from '../../src/process/make-snapshot.ts'
import { writeAtomic } from '../../src/node/system/files.ts'
import { IMAGE } from '../../src/node/system/paths.ts'

/**
 * Writes the snapshot, and the additional pages for programs that need more, to the files named on the command line. It
 * runs in a separate process, because Python must see virtual clocks and virtual entropy while the snapshot is made. So
 * every machine gets the same bytes.
 */

/** Reads the image without a snapshot, in the form that src/process needs. */
async function readImage(): Promise<SandboxImage> {
  const read = (name: string): Uint8Array => new Uint8Array(fs.readFileSync(path.join(IMAGE, name)))
  const load = (name: string): Promise<Record<string, unknown>> => import(pathToFileURL(path.join(IMAGE, name)).href)
  const manifest = JSON.parse(new TextDecoder().decode(read('manifest.json'))) as ImageManifest
  return {
    manifest,
    loadPyodide: (await load('pyodide.mjs'))['loadPyodide'] as LoadPyodide,
    createPyodideModule: (await load('pyodide.asm.mjs'))['default'] as CreateModule,
    wasm: await WebAssembly.compile(read('pyodide.asm.wasm') as BufferSource),
    stdlib: read('stdlib.zip'),
    site: read('site.zip'),
    faultline: read('faultline.zip'),
    libs: new Map(manifest.libs.map((file) => [file.name ?? file.path, read(file.path)])),
    snapshot: null,
    arriving: null,
    more: null,
    pieces: null,
    rare: { 'rare.zip': null, 'cloud.zip': null, 'grpc.zip': null },
    fetchRare: () => Promise.reject(new Error('a snapshot holds none of these')),
    optional: {
      bytes: () => Promise.reject(new Error('a snapshot needs none of these')),
      module: () => Promise.reject(new Error('a snapshot needs none of these')),
    },
  }
}

const [target, moreTarget, databaseTarget, serviceTarget] = process.argv.slice(2)
if (target === undefined || moreTarget === undefined || databaseTarget === undefined || serviceTarget === undefined)
  throw new Error('usage: snapshot-program.ts FILE FILE FILE FILE')
try {
  const image = await readImage()
  // On Node, Pyodide takes its entropy from node:crypto, whatever globalThis.crypto is.
  crypto.randomFillSync = (<T extends ArrayBufferView>(view: T): T => {
    new Uint8Array(view.buffer, view.byteOffset, view.byteLength).fill(0)
    return view
  }) as typeof crypto.randomFillSync
  const platform = installPlatform()
  platform.set(0, 0)
  platform.entropy((bytes) => {
    bytes.fill(0)
  })
  const base = `${IMAGE}${path.sep}`
  image.snapshot = await makeSnapshot(image, base)
  const pool = new MachinePool(image, { base })
  const { instance } = await pool.take()
  const first = pool.snapshot!
  const clean = fingerprint(instance, first)
  const more = makeExtension(instance, first, EXTRA_MODULES, clean)
  writeAtomic(target, image.snapshot)
  writeAtomic(moreTarget, more)
  // An interpreter of its own, as for a program: the first one has more in its memory than these pages show.
  image.more = Promise.resolve(more)
  const { instance: larger } = await pool.takeWith('more')
  writeAtomic(databaseTarget, makeExtension(larger, readExtension(more, clean, first)!.image, DATABASE_MODULES, clean))
  writeAtomic(serviceTarget, makeExtension((await pool.take()).instance, first, SERVICE_MODULES, clean))
} catch (error) {
  // Print only the message: for the error itself, Node would print the line of the minified engine that threw it.
  console.error(error instanceof Error ? error.message : String(error))
  process.exitCode = 1
}
