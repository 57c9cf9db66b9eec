const MAX_SHOWN_BYTES = 16 * 1024
const decoder = new TextDecoder()
const encoder = new TextEncoder()

/** Converts a payload to the form of the event log. */
export function toLoggedBody(bytes: Uint8Array): { text: string; size: number } {
  return {
    text: decoder.decode(bytes.length > MAX_SHOWN_BYTES ? bytes.subarray(0, MAX_SHOWN_BYTES) : bytes),
    size: bytes.length,
  }
}

export const decodeUtf8 = (bytes: Uint8Array): string => decoder.decode(bytes)
export const encodeUtf8 = (text: string): Uint8Array => encoder.encode(text)
