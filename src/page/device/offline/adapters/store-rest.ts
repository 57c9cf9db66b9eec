import { isSavingData } from '../../../../lib/device.ts'
import { neededFiles } from '../stores/needed-files.ts'
import { readChoice } from '../stores/offline-copy.ts'
import { readSite, resolveSiteUrl } from '../stores/site.ts'

/**
 * Asks the service worker to store what labs and the editor fetch only on first use, such as PostgreSQL, so that the
 * first use may be offline. It does not if the learner has asked the browser to save data. [K25] If they have chosen
 * which parts to have offline, it keeps only those up to date.
 */
export async function storeRest(): Promise<void> {
  if (isSavingData(navigator)) return
  const [site, choice] = await Promise.all([readSite(), readChoice()])
  const files = neededFiles(site, choice ?? Object.keys(site.needs.unneeded))
  const addresses = ['editor/manifest.json', ...files.map(({ address }) => address)]
  navigator.serviceWorker.controller?.postMessage({ keep: addresses.map(resolveSiteUrl) })
}
