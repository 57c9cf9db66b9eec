import { afterEach, expect, it, vi } from 'vitest'
import { sha256 } from '../../src/node/system/files.ts'
import { tabManifest } from '../../src/lib/site-download.ts'
import { SiteUpdated } from '../../src/lib/site-update.ts'
import { download } from '../../src/runtime/local/assets.ts'

afterEach(() => vi.unstubAllGlobals())

/** Longer than one slice of the hash in JavaScript. */
const [OLD, NEW] = ['old'.repeat(400_000), 'new'.repeat(400_000)]
const fileOf = (content: string) => ({ path: 'rare.zip', size: content.length, sha256: sha256(content) })
let sites = 0

/** A tab that has started on a site. `cached`: what a cache returns for the file, unless it is bypassed. */
async function openTab() {
  const site = { content: OLD, cached: null as string | null }
  vi.stubGlobal('fetch', async (address: string, init?: RequestInit) =>
    address.endsWith('manifest.json')
      ? Response.json({ files: [fileOf(site.content)] })
      : new Response((init?.cache === 'reload' ? null : site.cached) ?? site.content),
  )
  const base = `https://host.example/${++sites}/`
  await tabManifest(base)
  return { site, base, get: async () => sha256(await (await download(base, fileOf(OLD))).text()) }
}

it.each(['HTTPS', 'plain HTTP'])('[K20] over %s, a tab gets its own version of a file or none', async (protocol) => {
  if (protocol !== 'HTTPS') vi.stubGlobal('crypto', {})
  const { site, base, get } = await openTab()
  expect(await get()).toBe(sha256(OLD))
  site.content = NEW
  await expect(get()).rejects.toBeInstanceOf(SiteUpdated)
  expect(await tabManifest(base)).toEqual({ files: [fileOf(OLD)] })
  site.cached = OLD
  expect(await get()).toBe(sha256(OLD))
})

it('[K20] wrong bytes in a cache are fetched again', async () => {
  const { site, get } = await openTab()
  site.cached = NEW
  expect(await get()).toBe(sha256(OLD))
})
