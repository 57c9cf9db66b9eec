import { randomBytes } from 'node:crypto'

export { sha256 as hashOf } from '../node/system/files.ts'

/**
 * Returns 256 random bits for a link or a session. The database holds only the hash of a secret, so that a copy of it
 * lets nobody in.
 */
export const newSecret = (): string => randomBytes(32).toString('base64url')
