import fs from 'node:fs'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { XzReadableStream } from 'xz-decompress'
import { listFiles, sha256 } from '../../../src/node/system/files.ts'
import { unneededParts } from '../../../src/publish/site/optional-parts.ts'
import { packImage } from '../../../src/publish/site/pack-image.ts'
import type { Packing } from '../../../src/publish/site/packing.ts'
import { encodeXz } from '../../../src/publish/site/xz.ts'
import { listManifestAddresses } from '../../../src/page/device/offline/adapters/addresses.ts'
import type { ImageManifest } from '../../../src/process/image.ts'
import { packSnapshot, PAGE, readSnapshot, type MemoryImage } from '../../../src/process/memory-image.ts'
import { download } from '../../../src/runtime/local/assets.ts'
import { SandboxFileStore, type UnpackedMessage } from '../../../src/runtime/local/sandbox-files.ts'
import { unpack } from '../../../src/runtime/local/unpack.ts'
import { downloadImage } from '../../../src/runtime/local/download-image.ts'
import { collectGarbage } from '../../collect-garbage.ts'
import { tempFolder } from '../../tools/temp.ts'

const bytes = (length: number, seed: number) => Uint8Array.from({ length }, (_, i) => (i * i + seed) >> 3)

/**
 * A memory of this many pages with pointers over short and long distances, and with values that look like encoded short
 * ones.
 */
function snapshot(pages: number, seed: number): Uint8Array {
  const memory = new Uint8Array(8 + pages * PAGE)
  new DataView(memory.buffer).setUint32(4, 8, true)
  const words = new Uint32Array(memory.buffer, 8)
  for (let i = 0; i < words.length; i++)
    words[i] = i < 5000 ? [4 * i + seed, 4 * i - 8, 0xc300_0000 + i, i * i][i % 4]! : seed
  return packSnapshot(memory, 1)
}

const CONTENT: Record<string, Uint8Array> = {
  'pyodide.asm.mjs': bytes(900, 1),
  'pyodide.asm.wasm': bytes(70_000, 2),
  'stdlib.zip': bytes(500, 3),
  'site.zip': bytes(600, 4),
  'libs/core.so': bytes(130_000, 5),
  'libs/core.pyc': bytes(10, 6),
  'snapshot.bin': snapshot(50, 7),
  'more.bin': snapshot(60, 8),
  'optional/postgres/program.wasm': bytes(200_000, 9),
}

function image(content = CONTENT): string {
  const entry = (name: string) => ({
    name: name.replace(/^libs\/|^optional\/|(?<=snapshot)\.bin/, ''),
    path: name,
    size: content[name]!.length,
    sha256: sha256(content[name]!),
  })
  const names = Object.keys(content)
  const manifest = {
    files: names.filter((name) => !/libs|optional|snapshot/.test(name)).map(entry),
    libs: names.filter((name) => name.startsWith('libs/')).map(entry),
    optional: names.filter((name) => name.startsWith('optional/')).map(entry),
    packages: [],
    snapshot: entry('snapshot.bin'),
  }
  return tempFolder({ ...content, 'manifest.json': JSON.stringify(manifest) })
}

/** Returns the folder sandbox/ of a site. */
async function site(target: Packing['target'], more: Partial<Packing> = {}): Promise<string> {
  const folder = tempFolder({ 'worker.js': '', 'snapshot.bin.0': 'of an earlier build' })
  await packImage(image(), folder, { target, xzOf: (job) => encodeXz(job, 1), ...more })
  return folder
}

const manifestOf = (folder: string) =>
  JSON.parse(fs.readFileSync(path.join(folder, 'manifest.json'), 'utf8')) as ImageManifest

/** Returns the bytes as from a network, in chunks of any length. */
const arriving = (packed: Uint8Array) =>
  new ReadableStream<Uint8Array>({
    start(controller) {
      for (let at = 0; at < packed.length; at += 1777) controller.enqueue(packed.subarray(at, at + 1777))
      controller.close()
    },
  })

it('packs what an engine needs to begin, code first and the memory last, and each file comes out as it was', async () => {
  const folder = await site('host')
  const manifest = manifestOf(folder)
  const packed = fs.readFileSync(path.join(folder, manifest.first!.path))
  expect([packed.length, sha256(packed)]).toEqual([manifest.first!.size, manifest.first!.sha256])
  const came = new Map<string, Uint8Array>()
  const begun: MemoryImage[] = []
  await unpack(
    arriving(packed),
    manifest,
    (name, whole) => came.set(name, whole),
    (_name, bytes) => {
      expect(came.has('snapshot')).toBe(false)
      begun.push(readSnapshot(bytes))
    },
  )
  // An interpreter can be created while its memory is still arriving.
  expect(begun.map(({ size, tablePlaces, head }) => [size, tablePlaces, head.length])).toEqual([[50 * PAGE, 1, 8]])
  expect([...came.keys()]).toEqual(['pyodide.asm.wasm', 'core.so', 'pyodide.asm.mjs', 'core.pyc', 'snapshot'])
  for (const [name, whole] of came)
    expect(sha256(whole), name).toBe(sha256(CONTENT[name] ?? CONTENT[`libs/${name}`] ?? CONTENT[`${name}.bin`]!))
})

it('[K43] a sandbox collects its decoder after the last packed byte, and keeps nothing of it', async () => {
  const folder = await site('host')
  const packed = fs.readFileSync(path.join(folder, 'first.xz'))
  const decoder = XzReadableStream as { _moduleInstance?: WebAssembly.Instance }
  const store = new SandboxFileStore()
  const collect = vi.fn(() => decoder._moduleInstance === undefined)
  const post = vi.fn<(message: UnpackedMessage) => void>()
  await store.finishUnpacking(collect, post)
  expect(collect).not.toHaveBeenCalled()

  for (const message of [
    { type: 'manifest', manifest: manifestOf(folder) },
    { type: 'packed', bytes: packed.subarray(0, -1) },
  ])
    store.take(message)
  const freed = store.finishUnpacking(collect, post)
  await store.bytes('pyodide.asm.wasm')
  const dictionary = new WeakRef(decoder._moduleInstance!.exports['memory']!)
  expect(collect).not.toHaveBeenCalled()
  for (const message of [packed.subarray(-1), null].map((last) => ({ type: 'packed', bytes: last })))
    store.take(message)
  await freed
  expect(collect.mock.results).toEqual([{ type: 'return', value: true }])
  await collectGarbage()
  expect(dictionary.deref()).toBeUndefined()
  expect(await store.bytes('core.pyc')).toEqual(CONTENT['libs/core.pyc'])
  expect(post).not.toHaveBeenCalled()
})

it('[K50] a sandbox sends back all that it has unpacked, if the page would store it', async () => {
  const folder = await site('host')
  const manifest = manifestOf(folder)
  const store = new SandboxFileStore()
  for (const message of [
    { type: 'manifest', manifest },
    { type: 'packed', bytes: fs.readFileSync(path.join(folder, 'first.xz')) },
    { type: 'packed', bytes: null, isWanted: true },
  ])
    store.take(message)
  await store.consume('pyodide.asm.wasm')
  const sent = new Map<string, Blob>()
  await store.finishUnpacking(
    () => {},
    ({ name, blob }) => sent.set(name, blob),
  )
  expect([...sent.keys()]).toEqual(manifest.first!.parts)
  expect(sha256(await sent.get('snapshot')!.bytes())).toBe(manifest.snapshot!.sha256)
})

it('half of it is an error, not half a sandbox', async () => {
  const folder = await site('host')
  const packed = fs.readFileSync(path.join(folder, 'first.xz'))
  await expect(unpack(arriving(packed.subarray(0, packed.length / 2)), manifestOf(folder), () => {})).rejects.toThrow()
})

const BASE = 'https://host.example/'

/** Serves a folder to `fetch`, with the first byte of each response in a chunk of its own. */
function host(folder: string, change: (body: Uint8Array, name: string) => Uint8Array = (body) => body): void {
  vi.stubGlobal('fetch', async (url: string) => {
    const name = new URL(url).pathname
    const body = change(fs.readFileSync(path.join(folder, name)), name)
    return new Response(
      new ReadableStream({
        start(controller) {
          for (const chunk of [body.subarray(0, 1), body.subarray(1)]) controller.enqueue(new Uint8Array(chunk))
          controller.close()
        },
      }),
    )
  })
  onTestFinished(() => {
    vi.unstubAllGlobals()
  })
}

const hashOf = async (blob: Promise<Blob>): Promise<string> => sha256(new Uint8Array(await (await blob).arrayBuffer()))

describe('[K13] a site has each file of the sandbox once', () => {
  const LATER = ['more.bin', 'optional/postgres/program.wasm', 'site.zip', 'stdlib.zip']
  const inPieces = (name: string): string => name.replace(/(.*)\.zip/, 'pieces/$1/common.bin')

  it.each([
    ['local', Object.keys(CONTENT).map((name) => `${inPieces(name)}.gz`)],
    ['host', ['first.xz', ...LATER.map((name) => `${inPieces(name)}.${name === 'more.bin' ? 'xz' : 'gz'}`)]],
    ['platform', ['first.xz', ...LATER.map((name) => `${name}.xz`)]],
  ] as const)('for the target %s, and the service worker knows them all', async (target, names) => {
    const folder = await site(target)
    expect(listFiles(folder)).toEqual([...names, 'manifest.json', 'worker.js'].sort())
    expect(
      listManifestAddresses(manifestOf(folder))
        .map((address) => address.split('?')[0])
        .sort(),
    ).toEqual([...names].sort())
  })

  it.each([
    ['local', 'sends files as they are', undefined],
    ['host', 'sends files as they are', undefined],
    [
      'host',
      'declares .gz as an encoding',
      (body: Uint8Array, name: string) => (name.endsWith('.gz') ? gunzipSync(body) : body),
    ],
  ] as const)('the page gets them all from a %s site whose host %s', async (target, _, change) => {
    const folder = await site(target)
    host(folder, change)
    const manifest = manifestOf(folder)
    const came = new Map([...(await downloadImage(BASE, manifest))].map(([name, whole]) => [name, sha256(whole)]))
    for (const file of manifest.optional) came.set(file.path, await hashOf(download(BASE, file)))
    expect(came).toEqual(new Map(Object.entries(CONTENT).map(([name, whole]) => [name, sha256(whole)])))
  })

  it('a large file that few labs need is xz also in a local site, and arrives whole', async () => {
    const name = 'optional/packs/numpy.zip'
    const folder = tempFolder({})
    const packing = { target: 'local', xzOf: (job) => encodeXz(job, 1) } satisfies Packing
    await packImage(image({ ...CONTENT, [name]: bytes(200_000, 10) }), folder, packing)
    expect(listFiles(folder).filter((one) => one.endsWith('.xz'))).toEqual([`${name}.xz`])
    host(folder)
    const file = manifestOf(folder).optional.find((one) => one.path === name)!
    expect(await hashOf(download(BASE, file))).toBe(file.sha256)
  })

  it('without xz, a package has to do with gzip', async () => {
    const folder = await site('platform', { xzOf: async () => null })
    host(folder)
    for (const file of manifestOf(folder).files) expect(await hashOf(download(BASE, file))).toBe(file.sha256)
  })

  it.each(['host', 'platform'] as const)('a file that is cut off or replaced on a %s is an error', async (target) => {
    const folder = await site(target)
    const [file] = manifestOf(folder).optional
    for (const change of [
      (body: Uint8Array) => body.subarray(0, body.length >> 1),
      () => Buffer.from('<!doctype html>'),
    ]) {
      host(folder, change)
      await expect(download(BASE, file!)).rejects.toThrow('program.wasm arrived incomplete or damaged')
    }
  })

  it('[K14] a file that is left out says what it belongs to, and the way out', async () => {
    const folder = await site('host', { leftOut: unneededParts([], { isPackage: false }) })
    expect(listFiles(folder).filter((name) => name.startsWith('optional/'))).toEqual([])
    expect(listManifestAddresses(manifestOf(folder)).join()).not.toContain('postgres')
    await expect(download(BASE, manifestOf(folder).optional[0]!)).rejects.toThrow(/without PostgreSQL.*--everything/)
  })
})
