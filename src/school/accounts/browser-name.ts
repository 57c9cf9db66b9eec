/** The first that matches counts, because browsers also claim to be those that they descend from. */
const BROWSERS = {
  Edge: /Edg(A|iOS)?\//,
  Opera: /OPR\//,
  'Samsung Internet': /SamsungBrowser\//,
  Firefox: /(Firefox|FxiOS)\//,
  Chrome: /(Chrome|CriOS)\//,
  Safari: /Safari\//,
}
const SYSTEMS = {
  Android: /Android/,
  iOS: /iPhone|iPad/,
  ChromeOS: /CrOS/,
  Windows: /Windows/,
  macOS: /Macintosh/,
  Linux: /Linux/,
}

/** Returns a name such as "Firefox on Linux" for the sender of a request; '' if it is not recognised. */
export function describeBrowser({ headers }: Request): string {
  const agent = headers.get('user-agent') ?? ''
  const nameIn = (names: Record<string, RegExp>) => Object.keys(names).find((name) => names[name]!.test(agent))
  const [browser, system] = [nameIn(BROWSERS), nameIn(SYSTEMS)]
  return system === undefined ? (browser ?? '') : `${browser ?? 'A browser'} on ${system}`
}
