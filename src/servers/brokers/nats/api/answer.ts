/** Writes JSON as Go does, which escapes these three characters. */
export const goJson = (value: unknown): string =>
  JSON.stringify(value).replace(/[<>&]/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`)

export const NO_TIME = '0001-01-01T00:00:00Z'

/** A request to the JetStream API: the rest of its subject, its text, and who sent it. */
export interface JetStreamRequest {
  names: string[]
  text: string
  by: string
}
