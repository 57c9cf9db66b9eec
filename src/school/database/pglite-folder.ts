import path from 'node:path'
import { ROOT } from '../../node/system/paths.ts'

/** Returns the folder with PGlite's WebAssembly and data. The installed command has src/cli/installed/pglite-folder.ts. */
export const pgliteFolder = async (): Promise<string> => path.join(ROOT, 'node_modules/@electric-sql/pglite/dist')
