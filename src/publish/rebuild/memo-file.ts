import fs from 'node:fs'
import path from 'node:path'
import v8 from 'node:v8'
import { crc32 } from 'node:zlib'
import { sha256, writeAtomic } from '../../node/system/files.ts'
import { CACHE } from '../../node/system/paths.ts'

/** [K63] Files in which a command keeps what it has worked out. Losing one only costs time. */

const MEMOS = path.join(CACHE, 'builds')
/** A file in the cache is deleted once it is this old. */
const MAX_AGE_MS = 30 * 24 * 3_600_000
const CHECKSUM_BYTES = 4

/** Returns the file in the cache for whatever `about` names. */
export const memoFile = (...about: string[]): string => path.join(MEMOS, sha256(JSON.stringify(about)).slice(0, 24))

/** Returns undefined if the file is missing or damaged, or if it was written with another key. */
export function readMemo<T>(file: string, key: string): T | undefined {
  try {
    const bytes = fs.readFileSync(file)
    const content = bytes.subarray(CHECKSUM_BYTES)
    return bytes.readUInt32LE() === crc32(content) && content.toString('latin1', 0, 64) === sha256(key)
      ? (v8.deserialize(content.subarray(64)) as T)
      : undefined
  } catch {
    return undefined
  }
}

/** Only the user can read the file, since it may hold solutions and exams. */
export function writeMemo(file: string, key: string, value: unknown): void {
  const bytes = Buffer.concat([Buffer.alloc(CHECKSUM_BYTES), Buffer.from(sha256(key)), v8.serialize(value)])
  bytes.writeUInt32LE(crc32(bytes.subarray(CHECKSUM_BYTES)))
  try {
    writeAtomic(file, bytes, 0o600)
    removeOldMemos()
  } catch {
    /* The cache may be read-only or full, and other commands tidy it too. */
  }
}

let isTidied = false

function removeOldMemos(): void {
  if (isTidied) return
  isTidied = true
  for (const file of fs.readdirSync(MEMOS).map((name) => path.join(MEMOS, name)))
    if (fs.statSync(file).mtimeMs < Date.now() - MAX_AGE_MS) fs.rmSync(file)
}
