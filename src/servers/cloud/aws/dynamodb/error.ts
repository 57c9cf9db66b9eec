/** A call that DynamoDB refuses, in its own words. `details`: what the error's body has besides the message. */
export class DynamoError extends Error {
  readonly type: string
  readonly details: Readonly<Record<string, unknown>>
  constructor(type: string, message: string, details: Readonly<Record<string, unknown>> = {}) {
    super(message)
    this.type = type
    this.details = details
  }
}

export const invalid = (message: string): DynamoError => new DynamoError('ValidationException', message)
/** For what no client library sends: a parameter of another JSON type. */
export const malformed = (message: string): DynamoError => new DynamoError('SerializationException', message)

const ENVELOPE = '1 validation error detected: '

/** Calls that write one item word their complaints about the request itself in this way. The others do not. */
export function wrapValidationErrors<T>(read: () => T): T {
  try {
    return read()
  } catch (error) {
    if (!(error instanceof DynamoError) || error.type !== 'ValidationException' || error.message.startsWith(ENVELOPE))
      throw error
    throw invalid(ENVELOPE + error.message)
  }
}
