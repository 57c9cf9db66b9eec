import { resolve, sep } from 'node:path'
import { fileURLToPath } from 'node:url'

/** The folder that contains Faultline's own lessons/ and sandbox-templates/, in the source and in the package alike. */
export const BUILT_IN = resolve(fileURLToPath(new URL('../../..', import.meta.url)))

/** Whether a path lies in an installed copy of Faultline, into which no command may write. */
export const isInstalled = (path: string): boolean =>
  BUILT_IN.split(sep).includes('node_modules') && resolve(path).startsWith(BUILT_IN + sep)
