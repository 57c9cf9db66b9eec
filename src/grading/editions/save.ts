import { UsageError } from '../../contract/usage-error.ts'
import { getErrorMessage } from '../../lib/error-message.ts'
import { writeAtomic } from '../../node/system/files.ts'

export function saveArchive(file: string, text: string): void {
  try {
    writeAtomic(file, text)
  } catch (error) {
    throw new UsageError(
      `${file} cannot be written (${getErrorMessage(error)}). Make its folder writable, and try again.`,
    )
  }
}
