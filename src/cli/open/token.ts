import { createHash, randomBytes } from 'node:crypto'
import { mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { CACHE } from '../../node/system/paths.ts'

/** Returns an id for a folder, derived from its real path. */
export const folderId = (root: string): string => createHash('sha256').update(root).digest('hex').slice(0, 16)

/**
 * Returns the token of a folder. It is the same at each start, so that an open page continues to work when the command
 * is started again. It is stored where only this user can read it.
 */
export function ensureFolderToken(id: string, places = path.join(CACHE, 'open')): string {
  const file = path.join(places, id)
  try {
    const kept = readFileSync(file, 'utf8')
    if (/^[0-9a-f]{32}$/.test(kept)) return kept
  } catch {
    /* There is no token before the first start. */
  }
  const token = randomBytes(16).toString('hex')
  mkdirSync(places, { recursive: true, mode: 0o700 })
  writeFileSync(file, token, { mode: 0o600 })
  return token
}

/** Returns the token for a folder's host; undefined if there is no such folder, which the command reports itself. */
export function hostToken(dir: string, places?: string): string | undefined {
  try {
    return ensureFolderToken(`host-${folderId(realpathSync(dir))}`, places)
  } catch {
    return undefined
  }
}
