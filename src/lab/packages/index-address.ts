/**
 * Returns the address of a package index as a page may know it: without a user name, password, query or fragment, and
 * with a slash at its end. Returns null if a browser could not fetch from it.
 */
export function indexAddress(written: string, base?: string): string | null {
  if (written.trim() === '' || !URL.canParse(written, base)) return null
  const { protocol, origin, pathname } = new URL(written, base)
  return /^https?:$/.test(protocol) ? `${origin}${pathname.replace(/\/?$/, '/')}` : null
}
