import type { Logger } from 'pino'
import type { Database } from './database.ts'

/** A PostgreSQL server, or the folder of the embedded database. Without a folder, that is kept in memory. */
export type DatabasePlace = { url: string } | { folder?: string }

/** Opens a school's database as it is, without migrating it. */
export const openDatabase = async (place: DatabasePlace, log: Logger): Promise<Database> =>
  'url' in place
    ? (await import('./on-server.ts')).connectToServer(place.url, log)
    : (await import('./embedded.ts')).openEmbedded(place.folder, log)
