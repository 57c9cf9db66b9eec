/** Returns the message of whatever was thrown. */
export const getErrorMessage = (error: unknown): string => (error instanceof Error ? error.message : String(error))
