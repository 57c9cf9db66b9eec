/**
 * Why a host's response is not the file at `address`; null if it is. Hosts for single-page apps send index.html, with
 * status 200, in place of a missing file.
 */
export function whyNotFile(address: string, { ok, status, headers }: Response): string | null {
  if (!ok) return String(status)
  const isPage = headers.get('content-type')?.startsWith('text/html')
  return isPage && !/\.html?$/i.test(address) ? 'an HTML page instead' : null
}
