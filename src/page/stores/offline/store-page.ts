import { fetchUncachedText, reportUpdate } from '../../../lib/site-update.ts'
import type { StoredPage } from './cache-format.ts'
import { isPageOfTab, storedPage } from './offline-copy.ts'

export class PageNotStored extends Error {}

/** Has the service worker store this version of the page, with all its lessons. */
export async function storePage(): Promise<StoredPage> {
  const worker = await install()
  let page = await storedPage()
  if (page === null && worker?.state === 'activated') {
    await repair(worker)
    page = await storedPage()
  }
  if (page !== null && isPageOfTab(page)) return page
  if (page !== null && (await fetchUncachedText(location.pathname))?.includes(page.entry)) throw reportUpdate()
  throw new PageNotStored()
}

/** Returns the site's newest worker, once it is active or has failed. */
async function install(): Promise<ServiceWorker | null> {
  const registration = await navigator.serviceWorker.register('./service-worker.js')
  await registration.update()
  const worker = registration.installing ?? registration.waiting ?? registration.active
  while (worker !== null && worker.state !== 'activated' && worker.state !== 'redundant')
    await new Promise((resolve) => {
      worker.addEventListener('statechange', resolve, { once: true })
    })
  return worker
}

/** A message with a port asks the worker to store the page's files again. */
const repair = (worker: ServiceWorker): Promise<unknown> =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = resolve
    worker.postMessage(null, [port2])
  })
