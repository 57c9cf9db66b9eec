import type { IncomingMessage } from 'node:http'

/**
 * [SC56] Returns where a request comes from. Each proxy appends the address of its client to X-Forwarded-For, so only
 * the last entries, one for each of the `proxies`, cannot have been made up by the sender.
 */
export function clientAddress({ headers, socket }: IncomingMessage, proxies: number): string {
  const forwarded = String(headers['x-forwarded-for'] ?? '').split(',')
  return (proxies > 0 && forwarded.at(-proxies)?.trim()) || (socket.remoteAddress ?? '')
}
