import path from 'node:path'
import { ROOT, UNPACKED_VARIABLE } from './home.ts'

/** Replaces src/node/system/paths.ts in the installed command. */
export { CACHE, ROOT } from './home.ts'

/** The folder into which main.ts has unpacked the sandbox. */
export const UNPACKED = process.env[UNPACKED_VARIABLE] ?? ROOT

export const IMAGE = path.join(UNPACKED, 'public', 'sandbox')
/** The image, including files that only its compiler needs. */
export const PYODIDE = IMAGE
export const LOCK = path.join(ROOT, 'python', 'requirements.lock')
