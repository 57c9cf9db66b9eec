import { UsageError } from '../../contract/usage-error.ts'
import type { BrowserSandboxes as Own } from '../browser/browser.ts'

/** A browser's sandbox is built from the project's sources, which the package does not contain. */
export const BrowserSandboxes: Pick<typeof Own, 'open'> = {
  open: () =>
    Promise.reject(
      new UsageError(
        "--in needs a copy of Faultline's source. Use --verify to run each seed again in a fresh process.",
      ),
    ),
}
