/**
 * The reasons why a call got no response. The event log stores them as text, which an author's checks may read, so
 * rewording one needs an entry in the changelog. call-error-kinds.ts classifies them.
 */
export const CALL_ERRORS = {
  refused: 'connection refused',
  connectTimeout: 'timed out connecting',
  clientTimeout: 'timed out after',
  connectionTimeout: 'the connection timed out',
  reset: 'the connection was reset',
  closed: 'the connection was closed before the answer was complete',
  callerClosed: 'the caller closed the connection before the answer',
  callerReset: 'the caller reset the connection before the answer',
  callerTimeout: 'the caller timed out after',
  callerCancelled: 'the caller cancelled the call (CANCELLED)',
  gaveUpConnecting: 'gave up connecting after',
  serverReset: 'the server reset the call with error',
} as const

/** Adds the request that was lost with the connection, such as `GET /orders`. */
export const withLostRequest = (error: string, request: string): string => `${error}; "${request}" had not arrived`

/** The reverse of `withLostRequest`. */
export function splitLostRequest(logged: string): { error: string; request: string | null } {
  const [, error = logged, request = null] = /^(.*); "([^"]+)" had not arrived$/s.exec(logged) ?? []
  return { error, request }
}
