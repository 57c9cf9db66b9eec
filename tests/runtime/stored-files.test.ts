import { gzipSync } from 'node:zlib'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { sha256 } from '../../src/node/system/files.ts'
import type { ImageFile } from '../../src/process/image.ts'
import { downloadAssets, type SandboxAssets } from '../../src/runtime/local/assets.ts'

const FIRST = { 'snapshot.bin': 'memory', 'pyodide.asm.wasm': 'program' }
const LATER = { 'more.bin': 'pytest', 'rare.zip': 'flask', 'site.zip': 'libraries' }

const cache = new Map<string, Blob>()
const storage = { quota: 0, usage: 0 }
const fetched: string[] = []
let sites = 0

beforeEach(() => {
  cache.clear()
  Object.assign(storage, { quota: 10e9, usage: 0 })
  vi.useFakeTimers({ toFake: ['setTimeout'] })
  vi.stubGlobal('navigator', { storage: { estimate: async () => storage } })
  vi.stubGlobal('caches', {
    open: async () => ({
      match: async (url: string) => cache.has(url) && new Response(cache.get(url)),
      put: async (url: string, response: Response) => void cache.set(url, await response.blob()),
      keys: async () => [...cache.keys()].map((url) => ({ url })),
      delete: async (url: string) => cache.delete(url),
    }),
  })
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

/** Publishes a site, and returns its address and a function that visits it. */
function publish(isPacked: boolean): { base: string; visit(): SandboxAssets } {
  const contents: Record<string, string> = { ...FIRST, ...LATER }
  const [snapshot, ...files] = Object.entries(contents).map(([path, text]): ImageFile => {
    return { path, size: text.length, sha256: sha256(text), gz: 1 }
  })
  const first = isPacked ? { path: 'first.xz', size: 1, sha256: sha256(''), parts: Object.keys(FIRST) } : undefined
  const manifest = { format: 1, files, libs: [], optional: [], snapshot, first }
  vi.stubGlobal('fetch', async (address: string) => {
    const name = new URL(address).pathname.split('/').at(-1)!
    if (name === 'manifest.json') return Response.json(manifest)
    if (name !== 'worker.js') fetched.push(name)
    return new Response(gzipSync(contents[name.replace(/\.gz$/, '')] ?? ''))
  })
  const base = `https://host.example/${++sites}/`
  return {
    base,
    visit() {
      fetched.length = 0
      return downloadAssets(base, () => {})
    },
  }
}

/** What the next engine would get: the files by name, or `packed`. */
async function deliver(assets: SandboxAssets): Promise<unknown> {
  const { parts, packed } = await (await assets.first).delivery
  const texts = await Promise.all(parts.map(async ({ name, blob }) => [name, await (await blob).text()]))
  return packed ? 'packed' : Object.fromEntries(texts)
}

async function unpackFor(assets: SandboxAssets, files: Record<string, string>): Promise<void> {
  const first = await assets.first
  await Promise.all(Object.entries(files).map(([name, text]) => first.keep(name, new Blob([text]))))
}

async function readLater(assets: SandboxAssets): Promise<string[]> {
  const [[more], rare, pieces] = await Promise.all([assets.more(), assets.rare('rare.zip'), assets.pieces])
  const blobs = [await more!.blob, await rare.blob]
  pieces.subscribe((_path, blob) => blobs.push(blob))
  await pieces.fetchCommon()
  return Promise.all(blobs.map((blob) => blob.text()))
}

it('[K50] what one engine has unpacked serves the next engine, and the next visit', async () => {
  const { visit } = publish(true)
  const assets = visit()
  expect(await deliver(assets)).toBe('packed')
  await unpackFor(assets, FIRST)
  expect(await deliver(assets)).toEqual(FIRST)
  expect(fetched).toEqual(['first.xz'])
  expect(await deliver(visit())).toEqual(FIRST)
  expect(fetched).toEqual([])
})

it('[K50] nothing is stored that the manifest does not list with that hash', async () => {
  const assets = publish(true).visit()
  await unpackFor(assets, { ...FIRST, 'snapshot.bin': 'forged', 'other.bin': 'memory' })
  await (await assets.first).keep('snapshot.bin', 'memory')
  expect(await deliver(assets)).toBe('packed')
  expect(await Promise.all([...cache.values()].map((blob) => blob.text()))).toEqual(['program'])
  await unpackFor(assets, FIRST)
  expect(await deliver(assets)).toEqual(FIRST)
})

it('[K50] files that come one by one are stored too', async () => {
  const { base, visit } = publish(false)
  const assets = visit()
  expect([await deliver(assets), await readLater(assets)]).toEqual([FIRST, Object.values(LATER)])
  expect(fetched).toHaveLength(5)
  vi.runAllTimers()
  await vi.waitFor(() => expect(cache.size).toBe(5), { timeout: 60_000 })
  const again = visit()
  expect([await deliver(again), await readLater(again)]).toEqual([FIRST, Object.values(LATER)])
  expect(fetched).toEqual([])
  // [K5] The page stores the rest of the site once it sees this address.
  expect(performance.getEntriesByName(`${base}site.zip.gz?v=${sha256('libraries').slice(0, 12)}`)).toHaveLength(1)
})

it('[K50] the files of other versions are deleted, but not those of another site', async () => {
  const { base, visit } = publish(true)
  const kept = [`${base}unpacked/${sha256('flask')}`, `${base}first.xz`, 'https://host.example/other/unpacked/0']
  for (const url of [...kept, `${base}unpacked/0`]) cache.set(url, new Blob())
  await visit().rare('more.bin')
  expect([...cache.keys()]).toEqual([...kept, `${base}unpacked/${sha256('pytest')}`])
})

it.each([
  ['little room', () => (storage.usage = 9.6e9)],
  ['no cache', () => vi.stubGlobal('caches', undefined)],
])('[K50] with %s, labs get their files as downloaded', async (_name, arrange) => {
  arrange()
  const assets = publish(true).visit()
  await unpackFor(assets, FIRST)
  expect(await (await (await assets.first).delivery).packed?.isWanted).toBe(false)
  expect(await readLater(assets)).toEqual(Object.values(LATER))
  expect(cache.size).toBe(0)
})
