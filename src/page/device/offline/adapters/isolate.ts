/** Set during the reload, so that a browser that ignores the headers is not reloaded for ever. */
const RELOADING = 'faultline:isolating'
/** The service worker stores the page first. If that takes longer, the page opens without isolation. */
const MAX_WAIT_MS = 60_000

/**
 * [W17] On a host without isolation headers, isolated.html gets them from the service worker, which does not serve a
 * first visit or a forced reload. This installs it and reloads once, before the learner can type. It resolves only if
 * the page stays.
 */
export async function isolate(): Promise<void> {
  try {
    const isReloaded = sessionStorage.getItem(RELOADING) !== null
    sessionStorage.removeItem(RELOADING)
    // A frame is isolated only with its parent. A query belongs to a host or a sign-in, whose pages get no worker.
    if (crossOriginIsolated || isReloaded || top !== self || location.search !== '') return
    document.getElementById('root')!.innerHTML ||= '<p role="status">Preparing this page for WebContainers…</p>'
    const late = new Promise<false>((resolve) => setTimeout(resolve, MAX_WAIT_MS, false))
    if (!(await Promise.race([activateNewestWorker(), late]))) return
    sessionStorage.setItem(RELOADING, 'yes')
  } catch {
    // Storage or service workers are blocked. Whoever asks for a container is told so.
    return
  }
  location.reload()
  await new Promise(() => {})
}

/** Returns false if the installation fails. */
async function activateNewestWorker(): Promise<boolean> {
  const registration = await navigator.serviceWorker.register('./service-worker.js')
  // The worker of an earlier release adds no headers.
  if (!registration.installing) await registration.update()
  const worker = (registration.installing ?? registration.waiting ?? registration.active)!
  while (worker.state !== 'activated' && worker.state !== 'redundant')
    await new Promise((resolve) => worker.addEventListener('statechange', resolve, { once: true }))
  return worker.state === 'activated'
}
