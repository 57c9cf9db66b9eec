/** What the page and its service worker (src/page/device/offline/adapters/worker.ts) both know about the cache. */

/** The folders of a site whose files are in the labs' cache (`LAB_CACHE_NAME`), besides the largest of assets/. */
export const LAB_FOLDERS = ['authoring', 'editor', 'packages', 'sandbox']

/** An entry of that cache, which the active worker writes: the page that it shows offline. */
export const STORED_PAGE = 'stored-page.json'

export interface StoredPage {
  version: string
  /** The script that index.html loads first. Its name identifies the version. */
  entry: string
  files: string[]
  /** Files too large to store before they are requested. */
  later: string[]
  /** The name of the cache that has `files`. */
  cache: string
}

/** Whether an address has a hash of its content. */
export const isHashed = (address: string): boolean => /(^|\/)assets\/[^/]+$|[?&]v=[0-9a-f]{12}$/.test(address)

/** A file without a hash is stored with the version of the page that it belongs to. */
const VERSION_HEADER = 'x-page-version'

export function withVersion(response: Response, version: string): Response {
  const marked = new Response(response.body, response)
  marked.headers.set(VERSION_HEADER, version)
  return marked
}

export const isOfVersion = (response: Response | undefined, version: string): boolean =>
  response?.headers.get(VERSION_HEADER) === version

/** Ends the addresses that a download requests. It verifies and stores those files itself, so the worker must not. */
export const DOWNLOAD_MARKER = 'download'
