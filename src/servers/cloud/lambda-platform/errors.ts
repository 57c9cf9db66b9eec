import { encodeUtf8 } from '../../payload.ts'
import type { Result } from './state.ts'

/** A function's error that Lambda itself reports. `why`: the same for the event log. */
type OwnError = Result & { error: string; why: string }

const ownError = (errorType: string, errorMessage: string, why: string): OwnError => ({
  error: errorType,
  why,
  body: encodeUtf8(JSON.stringify({ errorType, errorMessage })),
})

export function timeoutError(id: string, timeoutMs: number): OwnError {
  const why = `Task timed out after ${(timeoutMs / 1000).toFixed(2)} seconds`
  return ownError('Sandbox.Timedout', `RequestId: ${id} Error: ${why}`, why)
}

/** `why`: how the program ended, such as "Runtime exited with error: exit status 1". */
export const exitError = (id: string, why: string): OwnError =>
  ownError('Runtime.ExitError', `RequestId: ${id} Error: ${why}`, why)

/**
 * What a function may return to a caller that waits. Source:
 * https://docs.aws.amazon.com/lambda/latest/dg/gettingstarted-limits.html
 */
export const MAX_RESPONSE_BYTES = 6_291_556

export function oversizedError({ length }: Uint8Array): OwnError | null {
  const why = `Response payload size exceeded maximum allowed payload size (${MAX_RESPONSE_BYTES} bytes).`
  return length > MAX_RESPONSE_BYTES ? ownError('Function.ResponseSizeTooLarge', why, why) : null
}
