import { DOWNLOAD_MARKER } from '../stores/cache-format.ts'

/** A lab may have started to load before the service worker was ready, so this asks it to keep those files too. */
export function cacheLoadedFiles(worker: ServiceWorker | null, isReturning: boolean): void {
  const observer = new PerformanceObserver((list) => {
    const keep = list
      .getEntries()
      .map(({ name }) => name)
      .filter((url) => /\/(sandbox|packages)\//.test(url) && !url.endsWith(DOWNLOAD_MARKER))
    if (keep.length > 0) worker?.postMessage({ keep })
    // The packages are the last file that every lab loads. A first visit fetches only what it uses.
    if (isReturning && keep.some((url) => /\/site(\.zip|\/common)/.test(url)))
      import('./store-rest.ts').then(({ storeRest }) => storeRest()).catch(() => {})
  })
  // A file that a lab found unpacked (K50) has a mark with its address.
  for (const type of ['resource', 'mark']) observer.observe({ type, buffered: true })
}
