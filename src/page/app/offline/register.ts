import { whenIdle } from '../../ui/common/idle.ts'

/**
 * Installs the service worker that keeps the page working offline. Pages that use a host on this machine need that host
 * anyway, so they get no worker.
 */
export function workOffline(): void {
  if (!import.meta.env.PROD || !('serviceWorker' in navigator) || location.search !== '') return
  const begin = () =>
    whenIdle(
      () =>
        void install().catch(() => {
          /* Storage is blocked or full. The page still works online. */
        }),
      5000,
    )
  if (document.readyState === 'complete') begin()
  else addEventListener('load', begin)
}

async function install(): Promise<void> {
  const { serviceWorker } = navigator
  const isReturning = serviceWorker.controller !== null
  await serviceWorker.register('./service-worker.js')
  const { active } = await serviceWorker.ready
  // A lab may have started to load before the worker was ready, so keep its files too.
  new PerformanceObserver((list) => {
    const keep = list
      .getEntries()
      .map(({ name }) => name)
      .filter((url) => url.includes('/sandbox/') || url.includes('/packages/'))
    if (keep.length > 0) active?.postMessage({ keep })
    // This archive is the last file that every lab loads. A first visit fetches only what it uses.
    if (isReturning && keep.some((url) => url.includes('/site.zip')))
      import('./store-rest.ts').then(({ storeRest }) => storeRest()).catch(() => {})
  }).observe({ type: 'resource', buffered: true })
}
