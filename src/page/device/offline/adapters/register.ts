import { whenIdle } from '../../../shared/idle.ts'

/**
 * Installs the service worker that keeps the page working offline. Pages that use a host on this machine need that host
 * anyway, so they get no worker.
 */
export function registerServiceWorker(): void {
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
  const { cacheLoadedFiles } = await import('./cache-loaded-files.ts')
  cacheLoadedFiles(active, isReturning)
}
