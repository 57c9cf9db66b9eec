import { RuntimeUnavailable } from '../../../../contract/runtime-unavailable.ts'
import { getErrorMessage } from '../../../../lib/error-message.ts'
import { SiteUpdated, UPDATED } from '../../../../lib/site-update.ts'

/** A failure of the sandbox itself, not of the learner's code, with the way out. */
export interface Failure {
  title: string
  detail: string
  help: string
  /** Trying again in this browser does not help, but running the lab elsewhere does. */
  isBrowser?: boolean
}

export const NOTHING_RUNS: Failure = {
  title: 'Nothing is running on the host',
  detail: 'Its lab has stopped, or was never started.',
  help: 'Start it again with `faultline host DIR`, then press Run to view it.',
}

/**
 * Returns a failure if the place where labs run cannot be reached. In that case, the page's own files are not the
 * cause.
 */
export function toUnreachableFailure(error: unknown): Failure | null {
  if (error instanceof SiteUpdated)
    return { title: UPDATED, detail: 'Your code is not the cause.', help: 'Reload the page to continue.' }
  if (!(error instanceof RuntimeUnavailable)) return null
  const { reason, message: detail, help } = error
  return reason === 'unsupported'
    ? { title: 'This browser cannot run labs in the page', detail, help, isBrowser: true }
    : { title: 'The host cannot be reached', detail, help }
}

export const loadFailure = (error: unknown): Failure =>
  toUnreachableFailure(error) ?? {
    title: 'The sandbox did not load',
    detail: getErrorMessage(error),
    help: 'Check your connection to this site, then press Run to try again. Your edits are saved.',
  }

export const startFailure = (error: unknown): Failure =>
  toUnreachableFailure(error) ?? {
    title: 'The lab did not start',
    detail: getErrorMessage(error),
    help: 'Press Run to try again. If that does not help, reload the page. Your edits are saved.',
  }
