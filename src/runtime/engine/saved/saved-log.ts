import { sha256 } from '@noble/hashes/sha2.js'
import type { LogMark } from '../../../kernel/index.ts'

/** The state of the library's SHA-256 besides its buffer. It has no public way to export that. */
const FIELDS = ['A', 'B', 'C', 'D', 'E', 'F', 'G', 'H', 'length', 'pos'] as const
type Inside = Record<(typeof FIELDS)[number], number> & { buffer: Uint8Array }

/** A LogMark as plain data. */
export type SavedLog = Omit<LogMark, 'hasher'> & { hasher: { words: number[]; buffer: Uint8Array } }

export function saveLog(mark: LogMark): SavedLog {
  const inside = mark.hasher as unknown as Inside
  return { ...mark, hasher: { words: FIELDS.map((name) => inside[name]), buffer: inside.buffer } }
}

export function loadLog(saved: SavedLog): LogMark {
  const hasher = sha256.create()
  const inside = hasher as unknown as Inside
  for (const [i, name] of FIELDS.entries()) inside[name] = saved.hasher.words[i]!
  inside.buffer.set(saved.hasher.buffer)
  return { ...saved, hasher }
}
