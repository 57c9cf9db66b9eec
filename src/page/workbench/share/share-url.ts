/** What a link to a run holds, for every message that offers one. */
export const RUN_LINK_CONTENT = 'your own files, the seed, and what you did to the lab up to the moment in view'

/**
 * [PG22] Returns the page's address with another part after the #. Only the choice of a lesson stays of its query: the
 * rest may be the token of a folder or a host, or a learning platform's data about a visit.
 */
export function buildShareUrl(path: string, own: string = location.href): string {
  const address = new URL(own)
  const lesson = address.searchParams.get('lesson')
  Object.assign(address, { username: '', password: '', search: new URLSearchParams(lesson ? { lesson } : {}) })
  return `${address.href.split('#')[0]}#${path}`
}
