/** [K25] This site's files in the browser's cache. Nothing else records what is available, so nothing can disagree. */
import { LAB_CACHE_NAME } from '../../../../lib/site-file.ts'
import { isHashed, isOfVersion, LAB_FOLDERS, STORED_PAGE, withVersion } from './cache-format.ts'
import type { StoredPage } from './cache-format.ts'
import { neededFiles, type NeededFile, type Site } from './needed-files.ts'
import { resolveSiteUrl } from './site.ts'

/** An entry of the cache: the parts that the learner has downloaded. */
const CHOICE = 'offline-choice.json'
/** The least that a file in `StoredPage.later` has, in bytes. */
const LARGE = 4_000_000

const stored = (address: string): Promise<Response | undefined> =>
  caches.match(resolveSiteUrl(address), { cacheName: LAB_CACHE_NAME, ignoreVary: true })
const storedJson = async (address: string): Promise<unknown> => (await stored(address))?.json().catch(() => undefined)
const put = async (address: string, response: Response): Promise<void> =>
  (await caches.open(LAB_CACHE_NAME)).put(resolveSiteUrl(address), response)
const urlsIn = async (cache: string): Promise<Set<string>> =>
  new Set((await (await caches.open(cache)).keys()).map(({ url }) => url))

/** Returns the page that the browser would show offline, if it has all of it. */
export async function storedPage(): Promise<StoredPage | null> {
  const page = (await storedJson(STORED_PAGE)) as StoredPage | undefined
  if (page === undefined || !(await navigator.serviceWorker.getRegistration())?.active) return null
  const urls = await urlsIn(page.cache)
  return page.files.every((file) => urls.has(resolveSiteUrl(file))) ? page : null
}

export const isPageOfTab = ({ entry }: StoredPage): boolean => document.documentElement.outerHTML.includes(entry)

interface Contents {
  /** Whether the page and the manifests are stored, in this tab's version. */
  isCurrent: boolean
  has(file: NeededFile): boolean
  /** What a download of these parts would fetch. */
  toFetch(parts: readonly string[]): NeededFile[]
}

export async function readCacheContents(site: Site): Promise<Contents> {
  const page = await storedPage()
  const urls = await urlsIn(LAB_CACHE_NAME)
  for (const { address } of neededFiles(site, Object.keys(site.needs.unneeded)))
    if (!isHashed(address) && !(page && isOfVersion(await stored(address), page.version)))
      urls.delete(resolveSiteUrl(address))
  let isCurrent = page !== null && isPageOfTab(page)
  for (const [folder, manifest] of Object.entries(site.manifests))
    isCurrent &&= JSON.stringify(await storedJson(`${folder}/manifest.json`)) === JSON.stringify(manifest)
  const has = ({ address }: NeededFile): boolean => urls.has(resolveSiteUrl(address))
  const ofPage: NeededFile[] = (page?.later ?? []).map((address) => ({ address, size: LARGE }))
  return {
    isCurrent,
    has,
    toFetch(parts) {
      const files = [...ofPage, ...neededFiles(site, parts)]
      if (files.every(has)) return []
      // The sandbox may have changed without the page. Then nothing shows that its scripts are old.
      return files.filter((file) => !has(file) || !(file.listed ?? isHashed(file.address)))
    },
  }
}

export const storeFile = ({ address }: NeededFile, response: Response, { version }: StoredPage): Promise<void> =>
  put(address, withVersion(response, version))

export async function storeManifests({ manifests }: Site): Promise<void> {
  for (const [folder, manifest] of Object.entries(manifests))
    await put(`${folder}/manifest.json`, Response.json(manifest))
}

/** The parts that the learner wants to have offline; null if they have never chosen. */
export const readChoice = async (): Promise<string[] | null> => ((await storedJson(CHOICE)) as string[]) ?? null

export const addToChoice = async (parts: readonly string[]): Promise<void> =>
  put(CHOICE, Response.json([...new Set([...((await readChoice()) ?? []), ...parts])]))

/** Other sites of this origin keep their files. So does the page, which is small. */
export async function removeLabs(): Promise<void> {
  const cache = await caches.open(LAB_CACHE_NAME)
  for (const request of await cache.keys())
    if (LAB_FOLDERS.some((folder) => request.url.startsWith(resolveSiteUrl(`${folder}/`)))) await cache.delete(request)
  await put(CHOICE, Response.json([]))
}
