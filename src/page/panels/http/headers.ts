export const METHODS = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD', 'OPTIONS']

/** Formats headers for the text field, one per line: "name: value". */
export const headersText = (headers: readonly (readonly [string, string])[]): string =>
  headers.map(([name, value]) => `${name}: ${value}`).join('\n')

/** Parses the text field. A line that is not a header is reported by its number. */
export function parseHeaders(text: string): { headers: [string, string][]; problem: string } {
  const headers: [string, string][] = []
  for (const [i, line] of text.split('\n').entries()) {
    if (line.trim() === '') continue
    const colon = line.indexOf(':')
    const name = line.slice(0, colon).trim()
    if (colon < 1 || !/^[!#$%&'*+.^_`|~\w-]+$/.test(name)) {
      return { headers: [], problem: `Line ${i + 1} of the headers is not \u201cname: value\u201d.` }
    }
    headers.push([name, line.slice(colon + 1).trim()])
  }
  return { headers, problem: '' }
}

/** Returns why a request cannot be sent to an address, or ''. Services use plain HTTP inside the lab. */
export function urlProblem(url: string): string {
  if (url.trim() === '') return 'Enter an address, such as http://orders:8001/health.'
  let parsed: URL
  try {
    parsed = new URL(url)
  } catch {
    return `\u201c${url}\u201d is not a valid URL. Write http://service:port/path, such as http://orders:8001/health.`
  }
  return parsed.protocol === 'http:' ? '' : 'Services in the lab use http://, not ' + parsed.protocol + '//.'
}

/** Encodes spaces and letters outside ASCII, as a browser's address bar does. Everything else is sent as typed. */
export const encodedUrl = (url: string): string =>
  url
    .trim()
    .toWellFormed()
    .replaceAll(/[^!-~]+/g, encodeURIComponent)

/**
 * A body that looks like JSON is sent as JSON, unless a header gives its type. Otherwise FastAPI would read it as text.
 */
export function withContentType(headers: [string, string][], body: string): [string, string][] {
  const isTold = headers.some(([name]) => name.toLowerCase() === 'content-type')
  return isTold || !/^\s*[[{]/.test(body) ? headers : [...headers, ['content-type', 'application/json']]
}
