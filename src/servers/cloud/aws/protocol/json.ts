import { toBase64 } from '../../../../lib/base64.ts'
import { isRecord } from '../../../../lib/is-record.ts'
import { AwsError, type Input } from '../service.ts'

export function readJson(text: string): Input {
  try {
    const input = JSON.parse(text === '' ? '{}' : text) as unknown
    if (isRecord(input)) return input
  } catch {
    // The error below says so.
  }
  throw new AwsError('SerializationException', 'The request is not a JSON object.')
}

/** Maps are objects, and bytes are in base64. */
export const toAwsJson = (value: unknown): string =>
  JSON.stringify(value, (_key, part: unknown) =>
    part instanceof Map
      ? Object.fromEntries(part as Map<string, unknown>)
      : part instanceof Uint8Array
        ? toBase64(part)
        : part,
  )
