import { sha256 } from '@noble/hashes/sha2.js'
import type { LogMark } from '../../../kernel/index.ts'

/** The state of the library's SHA-256, which has no public way to export it. */
interface Inside {
  S: Int32Array
  length: number
  pos: number
  buffer: Uint8Array
}

/** A LogMark as plain data. */
export type SavedLog = Omit<LogMark, 'hasher'> & { hasher: { words: number[]; buffer: Uint8Array } }

export function saveLog(mark: LogMark): SavedLog {
  const { S, length, pos, buffer } = mark.hasher as unknown as Inside
  return { ...mark, hasher: { words: [...S, length, pos], buffer } }
}

export function loadLog(saved: SavedLog): LogMark {
  const hasher = sha256.create()
  const inside = hasher as unknown as Inside
  const { words } = saved.hasher
  inside.S.set(words.slice(0, -2))
  Object.assign(inside, { length: words.at(-2), pos: words.at(-1) })
  inside.buffer.set(saved.hasher.buffer)
  return { ...saved, hasher }
}
