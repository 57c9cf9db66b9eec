import { decodeText, encodingOf } from '../contract/decode-text.ts'
import { tryDecodeUtf8 } from '../contract/files.ts'
import { sittingRecordSchema, type SittingRecord } from '../contract/sitting.ts'

/** `problem` completes "class/NAME.json is not graded: ". `lesson`: the one that the file names, if that is legible. */
export type ReadSitting = { record: SittingRecord; text: string } | { problem: string; isNewer?: true; lesson?: string }

/** How every file that the page saves begins. */
const OPENING = '{"format":"faultline-sitting"'
const NO_SITTING = 'it is not a saved sitting'

/** [Z11] Reads the file of a sitting, in UTF-8 or UTF-16, with or without a byte order mark. */
export function readSitting(bytes: Uint8Array): ReadSitting {
  const text = decodeText(bytes)
  // A crash can leave a file that is all zeros.
  if (!/[^\s\0]/.test(text)) return { problem: 'it is empty' }
  const lesson = /"lesson"\s*:\s*"([\w./ -]{1,200})"/.exec(text)?.[1]
  const refuse = (problem: string) => ({ problem, ...(lesson === undefined ? {} : { lesson }) })
  let json: { format?: unknown; version?: unknown } | null
  try {
    json = JSON.parse(text) as typeof json
  } catch {
    // The cut may go through a character.
    const isBegun = OPENING.startsWith(text.replace(/\uFFFD$/, ''))
    if (!isBegun && !/"format"\s*:\s*"faultline-sitting"/.test(text)) return { problem: NO_SITTING }
    const hasEnd = text.includes('"hash"') && text.trimEnd().endsWith('}')
    return refuse(`it is damaged: ${hasEnd ? 'it is not valid JSON' : 'it is cut short'}`)
  }
  if (json?.format === 'faultline-progress') return { problem: 'it is a file of saved progress, not a sitting' }
  if (json?.format !== 'faultline-sitting') return { problem: NO_SITTING }
  if (typeof json.version === 'number' && json.version > 1)
    return { ...refuse('it is from a newer version of Faultline'), isNewer: true }
  // Saving in a code page may have replaced characters of the learner's code.
  if (!encodingOf(bytes).startsWith('UTF-16') && tryDecodeUtf8(bytes) === null)
    return refuse('it is damaged: it is neither UTF-8 nor UTF-16')
  const { data: record, error } = sittingRecordSchema.safeParse(json)
  if (record) return { record, text }
  return refuse(`it is damaged: "${String(error.issues[0]!.path[0])}" is missing or invalid`)
}
