import { fetchUncachedText, reportUpdate } from '../../../../lib/site-update.ts'
import type { StoredPage } from './cache-format.ts'
import { isPageOfTab, storedPage } from './offline-copy.ts'

export class PageNotStored extends Error {}

/** Has the service worker store this version of the page, with all its lessons. */
export async function storePage(): Promise<StoredPage> {
  const worker = await install()
  let page = await storedPage()
  // A worker describes its page when it takes over, so one that still waits has to be asked.
  if (worker?.state === 'installed' || (page === null && worker?.state === 'activated')) {
    await repair(worker)
    page = await storedPage()
  }
  if (page !== null && isPageOfTab(page)) return page
  if (page !== null && (await fetchUncachedText(location.pathname))?.includes(page.entry)) throw reportUpdate()
  throw new PageNotStored()
}

/**
 * How long (ms) to wait for an installed worker to take over. Chromium holds it back for up to five minutes while its
 * predecessor is busy, but no longer than until the tabs close.
 */
const TAKEOVER_MS = 5000

/** Returns the site's newest worker, once it is active, has failed, or is being held back. */
async function install(): Promise<ServiceWorker | null> {
  const registration = await navigator.serviceWorker.register('./service-worker.js')
  await registration.update()
  const worker = registration.installing ?? registration.waiting ?? registration.active
  while (worker !== null && worker.state !== 'activated' && worker.state !== 'redundant') {
    const isHeldBack = await new Promise<boolean>((resolve) => {
      worker.addEventListener('statechange', () => resolve(false), { once: true })
      if (worker.state === 'installed') setTimeout(resolve, TAKEOVER_MS, true)
    })
    if (isHeldBack) break
  }
  return worker
}

/** A message with a port asks the worker to store the page's files again. */
const repair = (worker: ServiceWorker): Promise<unknown> =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = resolve
    worker.postMessage(null, [port2])
  })
