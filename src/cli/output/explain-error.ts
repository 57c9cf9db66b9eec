import { CommanderError } from 'commander'
import { getErrorMessage } from '../../lib/error-message.ts'
import { BROKEN, formatFolderProblem } from '../../node/errors.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { warn } from '../../node/warnings.ts'

/** Explains the error on stderr, and returns the exit code. */
export function reportCliError(error: unknown): number {
  // Commander has already printed its message. Help and version also end up here, but are not errors.
  if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : BROKEN
  warn(`faultline: ${getErrorMessage(error)}`)
  if (error instanceof UsageError) for (const problem of error.problems) warn(`  ${formatFolderProblem(problem)}`)
  else if (process.env['DEBUG'] && error instanceof Error) process.stderr.write(`${error.stack}\n`)
  return BROKEN
}
