import type { EventOf } from '../../../contract/events.ts'
import { shellQuote } from '../../../lib/shell-quote.ts'

/** Headers that curl adds itself. */
const OWN = /^(?:host|content-length|connection|accept-encoding|user-agent|transfer-encoding)$/i

/** Returns a request as a shell command. It also works in the lab's own terminal. */
export function toCurlCommand({
  method,
  path,
  to,
  headers,
  body,
  scheme,
}: Pick<EventOf<'http.request'>, 'method' | 'path' | 'to' | 'headers' | 'body' | 'scheme'>): string {
  const host = headers.find(([name]) => name.toLowerCase() === 'host')?.[1] ?? to
  // curl would read brackets and braces as patterns.
  const url = `${scheme ?? 'http'}://${host}${path}`.replace(/[[\]{}]/g, (sign) => encodeURIComponent(sign))
  const words = ['curl']
  if (method !== (body.size > 0 ? 'POST' : 'GET')) words.push('-X', shellQuote(method))
  words.push(shellQuote(url))
  // curl omits a header without a value, unless it ends with a semicolon.
  for (const [name, value] of headers)
    if (!OWN.test(name)) words.push('-H', shellQuote(value === '' ? `${name};` : `${name}: ${value}`))
  if (body.size > 0) words.push('--data-raw', shellQuote(body.text))
  return words.join(' ')
}
