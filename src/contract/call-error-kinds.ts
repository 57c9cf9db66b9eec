import { CALL_ERRORS } from './call-errors.ts'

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
export function classifyCallError(error: string): CallError | null {
  const name = NAMES.find((one) => error.startsWith(CALL_ERRORS[one]))
  return name === undefined ? null : KINDS[name]
}
