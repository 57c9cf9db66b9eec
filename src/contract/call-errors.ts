/**
 * The reasons why a call got no response. The event log stores them as text, and recorded runs and log hashes depend on
 * that text, so these strings are part of the log's format: do not reword them. Other code asks for their kind.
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

export interface CallError {
  cause: 'refused' | 'reset' | 'timed out' | 'closed' | 'cancelled'
  /** Whether the caller itself ended the call. */
  byCaller: boolean
}

const KINDS: Record<keyof typeof CALL_ERRORS, CallError> = {
  refused: { cause: 'refused', byCaller: false },
  connectTimeout: { cause: 'timed out', byCaller: true },
  clientTimeout: { cause: 'timed out', byCaller: true },
  connectionTimeout: { cause: 'timed out', byCaller: false },
  reset: { cause: 'reset', byCaller: false },
  closed: { cause: 'closed', byCaller: false },
  callerClosed: { cause: 'closed', byCaller: true },
  callerReset: { cause: 'reset', byCaller: true },
  callerTimeout: { cause: 'timed out', byCaller: true },
  callerCancelled: { cause: 'cancelled', byCaller: true },
  gaveUpConnecting: { cause: 'timed out', byCaller: true },
  serverReset: { cause: 'reset', byCaller: false },
}

const NAMES = Object.keys(CALL_ERRORS) as (keyof typeof CALL_ERRORS)[]

/** Returns the kind of a logged error, which may have details after its reason; null for any other error. */
export function callErrorOf(error: string): CallError | null {
  const name = NAMES.find((one) => error.startsWith(CALL_ERRORS[one]))
  return name === undefined ? null : KINDS[name]
}

/** Adds the request that was lost with the connection, such as `GET /orders`. */
export const withLostRequest = (error: string, request: string): string => `${error}; "${request}" had not arrived`

/** The reverse of `withLostRequest`. */
export function splitLostRequest(logged: string): { error: string; request: string | null } {
  const [, error = logged, request = null] = /^(.*); "([^"]+)" had not arrived$/s.exec(logged) ?? []
  return { error, request }
}
