/** The page of a site that launchers open. */
export const PLATFORM_PAGE = 'platform.html'

/** What the launcher's page tells its script. */
export interface LauncherSettings {
  kind: 'scorm' | 'cmi5'
  /** The address of the site's folder. */
  site: string
}

/** Accepts encrypted connections, and any connection to this machine. */
export function isSecureAddress(address: string): boolean {
  if (!URL.canParse(address)) return false
  const { protocol, hostname } = new URL(address)
  return protocol === 'https:' || (protocol === 'http:' && ['localhost', '127.0.0.1', '[::1]'].includes(hostname))
}
