/**
 * Finds a host's address in the pasted text, which may be the whole line that the host prints for a page, or a part of
 * it. Accepts only hosts on this computer.
 */
export function parseHostAddress(text: string): `ws://${string}` | null {
  const found = /ws:\/\/(?:localhost|127\.0\.0\.1|\[::1\]):\d+\/?\?token=[\w-]+/i.exec(
    text.replace(/%(?:2F|3A|3D|3F)/gi, decodeURIComponent),
  )
  return found === null ? null : (found[0] as `ws://${string}`)
}

/**
 * Returns the command that starts a host for this page. A host accepts pages from the same computer; other origins must
 * be given.
 */
export function buildHostCommand({ hostname, origin }: Pick<Location, 'hostname' | 'origin'>): string {
  const isNear = /^(localhost|127\.0\.0\.1|\[::1\])$/.test(hostname)
  return `npx faultline host . --wait${isNear ? '' : ` --origin ${origin}`}`
}
