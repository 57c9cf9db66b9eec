import { fetchUncachedText, FIRST_SCRIPT } from '../../lib/site-update.ts'

const entryOf = (page: Document) =>
  page.querySelector(`script[type=module][src*="assets/${FIRST_SCRIPT}-"]`)?.getAttribute('src')

/** [K20] Whether the site now has another version of the page than this tab. False if the site does not respond. */
export async function isPageOutdated(): Promise<boolean> {
  const html = await fetchUncachedText(location.origin + location.pathname)
  const current = entryOf(new DOMParser().parseFromString(html ?? '', 'text/html'))
  return Boolean(current) && current !== entryOf(document)
}
