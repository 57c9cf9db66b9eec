import { OFFLINE_NEEDS, type OfflineNeeds } from '../../../../contract/offline.ts'
import { fetchOk, tabManifest } from '../../../../lib/site-download.ts'
import type { Manifest, Site } from './needed-files.ts'

/** Turns an address that is relative to the site into a URL. */
export const resolveSiteUrl = (address: string): string => new URL(address, document.baseURI).href

/** Returns what the site consists of, in this tab's version. Offline, the service worker responds if it can. */
export async function readSite(): Promise<Site> {
  const [sandbox, editor, needs] = await Promise.all([
    tabManifest<Manifest>(resolveSiteUrl('sandbox/')),
    tabManifest<Manifest>(resolveSiteUrl('editor/')),
    fetchOk(resolveSiteUrl(OFFLINE_NEEDS)).then((response) => response.json() as Promise<OfflineNeeds>),
  ])
  return { manifests: { sandbox, editor }, needs }
}
