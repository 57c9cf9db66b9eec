import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { userCache } from '../../course/lesson/user-cache.ts'

/** The installed package. The command writes nothing into it. */
export const ROOT = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '..', '..', '..')

export const CACHE = userCache()

/** The environment variable in which main.ts tells the other modules and processes where the sandbox is unpacked. */
export const UNPACKED_VARIABLE = 'FAULTLINE_UNPACKED'
