/** [K20] If the site is deployed again while a tab is open, the tab asks for a reload instead of mixing versions. */
export const UPDATED = 'Faultline was updated'

/** The bundler's name for the page's first script, whose file name contains a hash of all the page's code. */
export const FIRST_SCRIPT = 'start'

/** The site no longer has a file of the version that this tab runs. */
export class SiteUpdated extends Error {}

let isUpdated = false
const listeners = new Set<() => void>()

/** Whether this tab has found that it must be reloaded. */
export const siteUpdate = {
  isKnown: (): boolean => isUpdated,
  subscribe(listener: () => void): () => void {
    listeners.add(listener)
    return () => listeners.delete(listener)
  },
}

/** Makes the page ask for a reload. Returns an error for the work that cannot continue. */
export function reportUpdate(): SiteUpdated {
  isUpdated = true
  for (const listener of listeners) listener()
  return new SiteUpdated(`${UPDATED}: reload the page`)
}

/** Returns a file's text as the site has it now, bypassing all caches; null if the site does not respond. */
export const fetchUncachedText = (address: string): Promise<string | null> =>
  // oxlint-disable-next-line no-restricted-globals -- only the page calls this, never a world
  fetch(address, { cache: 'no-store', signal: AbortSignal.timeout(5000) })
    .then((response) => (response.ok ? response.text() : null))
    .catch(() => null)
