import { emit, type Kernel } from '../kernel.ts'
import type { End } from './connection-state.ts'

/**
 * Returns null if a host of the outside world accepts a connection (SPEC N3), or the reason why not. Such a host speaks
 * HTTP on any port, with TLS on all but 80 (outside-tls.ts). The handlers answer its requests, see outside-world.ts.
 */
export function canReach(k: Kernel, far: End): string | null {
  const url = buildOutsideUrl(far, '/')
  if (k.outside !== undefined) return null
  const why = 'this run has no handlers for the outside world'
  const detail = `${why}; the handler that would be needed: http.all('${url}*', ...)`
  emit(k, 'world.missing', '', { method: '*', url, detail })
  return why
}

export function buildOutsideUrl(far: End, path: string, tls = far.port === 443): string {
  const usual = tls ? 443 : 80
  return `${tls ? 'https' : 'http'}://${far.name}${far.port === usual ? '' : `:${far.port}`}${path}`
}
