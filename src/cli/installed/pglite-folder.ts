import path from 'node:path'
import { unpackedFolder } from './packed/folder.ts'
import { CACHE, ROOT } from './paths.ts'

/** Replaces src/school/database/pglite-folder.ts in the installed command. */
export const pgliteFolder = async (): Promise<string> =>
  path.join(await unpackedFolder(ROOT, 'database', CACHE), 'pglite')
