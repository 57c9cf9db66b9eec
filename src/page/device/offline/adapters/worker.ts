/**
 * The service worker that keeps the page working offline, and isolates isolated.html. The build puts `self.page` before
 * this file (tools/vite/offline.ts).
 *
 * Files with a content hash in their address come from the cache. Everything else comes from the network if there is
 * one. So an online page is always the newest, and each page gets only files of its own version. Offline, the page is
 * the last version that was stored completely.
 */
import { LAB_CACHE_NAME } from '../../../../lib/site-file.ts'
import type { ImageManifest } from '../../../../process/image.ts'
import { isOfVersion, LAB_FOLDERS, STORED_PAGE, withVersion } from '../stores/cache-format.ts'
import type { StoredPage } from '../stores/cache-format.ts'
import { whyNotFile } from '../stores/file-response.ts'
import { listManifestAddresses } from './addresses.ts'
import { isIsolatedPage } from './isolated-address.ts'
import { withIsolation } from './isolation-headers.ts'

const worker = self as unknown as ServiceWorkerGlobalScope & { page: Omit<StoredPage, 'cache'> }
const { version, entry, files, later } = worker.page
const { scope } = worker.registration
/** Sites on one origin share its caches, as do all the GitHub Pages of one account. */
const PAGES = `faultline-page ${scope} `
/** Earlier versions left the site out of a cache's name. */
const UNSCOPED_PAGES = 'faultline-page-'
const OWN = `${PAGES}${version}`
const INDEX = 'index.html'
/** Pages that are still open may request files of the previous version. */
const KEPT_PAGES = 2
const AT_ONCE = 4

/** Whether a URL is in one of these folders of the site. The site's own path may contain the same names. */
const isIn = (url: string, ...folders: string[]): boolean => folders.some((name) => url.startsWith(`${scope}${name}/`))
const isOfLabs = (url: string): boolean => isIn(url, 'assets', ...LAB_FOLDERS)
const isNamed = ({ href, search }: URL): boolean => isIn(href, 'assets') || /[?&]v=[0-9a-f]{12}$/.test(search)
const stored = (request: Request | string): Promise<Response | undefined> => caches.match(request, { ignoreVary: true })

worker.addEventListener('install', (event) => event.waitUntil(storePage().then(() => worker.skipWaiting())))
worker.addEventListener('activate', (event) =>
  event.waitUntil(Promise.allSettled([describePage(), dropOldPages()]).then(() => worker.clients.claim())),
)
worker.addEventListener('message', (event) => {
  const [port] = event.ports
  event.waitUntil(port ? repairPage(port) : keep((event.data as { keep: string[] }).keep))
})
worker.addEventListener('fetch', (event) => {
  const { request } = event
  if (!request.url.startsWith(scope)) return
  const respond = (response: Promise<Response>) =>
    event.respondWith(response.then((one) => withIsolation(request, one)))
  // A page cannot read its own headers, so it asks for them again. A container has to boot with the same policy.
  if (request.method === 'HEAD' && isIsolatedPage(new URL(request.url))) return respond(fetch(request))
  if (request.method !== 'GET') return
  // The page asks which version the site has now (src/lib/site-update.ts). The response must not affect the cache.
  if (request.cache === 'no-store' && request.mode !== 'navigate') return
  // With `reload`, the page says that the cached bytes were wrong.
  const isCached = isNamed(new URL(request.url)) && request.cache !== 'reload'
  respond(isCached ? fromCache(request, event) : fromNetwork(request, event))
})

/** Stores all files of this version or none, because the host may be in the middle of an update. */
async function storePage(): Promise<void> {
  const cache = await caches.open(OWN)
  const rest = [...files]
  const storeNext = async (): Promise<void> => {
    for (let file = rest.pop(); file !== undefined; file = rest.pop()) {
      const address = addressOf(file)
      const kept = isNamed(address) ? await stored(address.href) : undefined
      const response = kept ?? (await fetch(address, { cache: isNamed(address) ? 'default' : 'no-cache' }))
      const reason = whyNotFile(file, response)
      if (reason !== null) throw new Error(`${file} is missing (${reason})`)
      if (file === INDEX && !(await response.clone().text()).includes(entry))
        throw new Error(`${file} belongs to another version of the site`)
      // Cloudflare Pages redirects index.html to its folder, and browsers refuse a redirected response for a navigation.
      await cache.put(address.href, response.redirected ? new Response(response.body, response) : response)
    }
  }
  await Promise.all(Array.from({ length: AT_ONCE }, storeNext))
}

/** [K25] Tells the page which version it would get offline. */
async function describePage(): Promise<void> {
  const page: StoredPage = { ...worker.page, cache: OWN }
  await (await caches.open(LAB_CACHE_NAME)).put(addressOf(STORED_PAGE), Response.json(page))
}

/** Stores the page again after some of its files were deleted, and tells `port` when that has ended. */
const repairPage = (port: MessagePort): Promise<void> =>
  storePage()
    .then(describePage)
    .finally(() => port.postMessage(null))

const addressOf = (file: string): URL => new URL(file, scope)

/**
 * [K20] Whether more than one tab is open. One of them may run an earlier version, whose files only the cache still
 * has, so nothing is deleted until a later visit.
 */
const hasSeveralTabs = async (): Promise<boolean> =>
  (await worker.clients.matchAll({ type: 'window', includeUncontrolled: true })).length > 1

const isOfThisSite = async (cacheName: string): Promise<boolean> =>
  cacheName.startsWith(PAGES) ||
  (cacheName.startsWith(UNSCOPED_PAGES) && (await caches.match(addressOf(INDEX), { cacheName })) !== undefined)

async function dropOldPages(): Promise<void> {
  if (await hasSeveralTabs()) return
  // Caches in the order of their creation. A page that was stored again may be an old one.
  const others: string[] = []
  for (const name of await caches.keys()) if (name !== OWN && (await isOfThisSite(name))) others.push(name)
  await Promise.all(others.slice(0, others.length - KEPT_PAGES + 1).map((name) => caches.delete(name)))
  const labs = await caches.open(LAB_CACHE_NAME)
  const current = new Set(later.map((file) => addressOf(file).href))
  for (const { url } of await labs.keys()) if (isIn(url, 'assets') && !current.has(url)) await labs.delete(url)
}

async function fromCache(request: Request, event: ExtendableEvent): Promise<Response> {
  return (await stored(request)) ?? fetched(request, event)
}

async function fromNetwork(request: Request, event: ExtendableEvent): Promise<Response> {
  try {
    // GitHub Pages lets browsers cache every file for ten minutes, which would mix two versions after an update.
    const mayBeStale = isOfLabs(request.url) && request.cache === 'default'
    return await fetched(mayBeStale ? new Request(request, { cache: 'no-cache' }) : request, event)
  } catch (error) {
    const kept = request.mode === 'navigate' ? await storedPage(request.url) : await storedFile(request)
    if (kept === undefined) throw error
    return kept
  }
}

/** The cache of the previous version may have a file of the same name. */
const storedFile = async (request: Request): Promise<Response | undefined> =>
  (await caches.match(request, { cacheName: OWN, ignoreVary: true })) ?? stored(request)

/**
 * Returns what a tab shows offline. Several hosts serve a page without its `.html`. The index also stands in for
 * isolated.html, because WebContainers need a network anyway.
 */
async function storedPage(url: string): Promise<Response | undefined> {
  const own = (file: string) => caches.match(addressOf(file), { cacheName: OWN, ignoreVary: true })
  const { pathname } = new URL(url)
  return (await own(pathname)) ?? (await own(`${pathname}.html`)) ?? own(INDEX)
}

/** Fetches from the network, and caches the files that labs need. */
async function fetched(request: Request, event: ExtendableEvent): Promise<Response> {
  const response = await fetch(request)
  if (response.status === 200 && isOfLabs(request.url)) event.waitUntil(store(request.url, response.clone()))
  return response
}

async function store(url: string, response: Response): Promise<void> {
  if (whyNotFile(url, response) !== null) return
  const cache = await caches.open(LAB_CACHE_NAME)
  if (/\/(editor|sandbox)\/manifest\.json$/.test(url)) await dropOldParts(cache, url, response.clone())
  // If the cache is full, labs need the network as before.
  await cache.put(url, isNamed(new URL(url)) ? response : withVersion(response, version)).catch(() => {})
}

/**
 * Deletes the files of a manifest's folder that it does not list in that form. Earlier versions stored the sandbox's
 * files uncompressed too, and the editor's without a hash.
 */
async function dropOldParts(cache: Cache, address: string, response: Response): Promise<void> {
  const manifest = (await response.json().catch(() => null)) as ImageManifest | null
  if (manifest === null || (await hasSeveralTabs())) return
  const folder = new URL('.', address).href
  const current = new Set(listManifestAddresses(manifest).map((name) => folder + name))
  for (const { url } of await cache.keys())
    if (url.startsWith(folder) && /\?v=|\.(zip|wasm)$/.test(url) && !current.has(url)) await cache.delete(url)
}

/** Caches files that the page fetched before this worker was active, or that it may need offline. */
async function keep(urls: readonly string[]): Promise<void> {
  for (const url of urls) {
    const [kept, isHashed] = [await stored(url), isNamed(new URL(url))]
    if (isHashed ? kept !== undefined : isOfVersion(kept, version)) continue
    const response = await fetch(url, { cache: isHashed ? 'default' : 'no-cache' }).catch(() => null)
    if (response?.status === 200) await store(url, response)
  }
}
