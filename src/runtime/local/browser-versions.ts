import { isIPad } from '../../lib/device.ts'

export type Device = Partial<Pick<Navigator, 'userAgent' | 'maxTouchPoints'>>

const APPLE = 27

/**
 * The first version of each browser with JSPI (MDN's compatibility data), and where its user agent has the version.
 * The order matters, because Edge and Samsung Internet also call themselves Chrome. So does Opera, which is not listed.
 */
export const FIRST_VERSIONS = [
  { name: 'Edge', first: 137, pattern: /\bEdgA?\/(\d+)/ },
  { name: 'Samsung Internet', first: 30, pattern: /\bSamsungBrowser\/(\d+)/ },
  { name: 'Chrome', first: 137, pattern: /Chrome\/(\d+)(?!.*\bOPR\/)/ },
  { name: 'Firefox', first: 153, pattern: /\bFirefox\/(\d+)/ },
  { name: 'Safari', first: APPLE, pattern: /\bMacintosh.*\bVersion\/(\d+)/ },
] as const

/** [K6] Tells somebody whose browser lacks a feature which version they need. */
export function versionAdvice({ userAgent = '', maxTouchPoints = 0 }: Device = {}): string {
  const isTablet = isIPad({ userAgent, maxTouchPoints })
  // Neither device reveals its system's real version.
  if (isTablet || /iPhone|iPod/.test(userAgent))
    return `Labs need ${isTablet ? 'iPadOS' : 'iOS'} ${APPLE} or later, whichever browser you use: update the system in Settings. Lockdown Mode must be off for this site.`
  for (const { name, first, pattern } of FIRST_VERSIONS) {
    const version = pattern.exec(userAgent)?.[1]
    if (version === undefined) continue
    return Number(version) < first
      ? `Labs need ${name} ${first} or later, and this is version ${version}: update it.`
      : `${name} has this feature from version ${first}, so a setting or a policy has probably turned it off.`
  }
  const all = FIRST_VERSIONS.map(({ name, first }) => `${name} ${first}`).sort()
  return `Labs need one of these browsers, or a later version: ${all.join(', ')}.`
}
