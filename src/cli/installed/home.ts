import os from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

/** The installed package. The command writes nothing into it. */
export const ROOT = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '..', '..', '..')

function cacheOfUser(): string {
  const named = process.env['XDG_CACHE_HOME'] || (process.platform === 'win32' && process.env['LOCALAPPDATA'])
  return named ? path.resolve(named) : path.join(os.homedir(), '.cache')
}

export const CACHE = path.join(cacheOfUser(), 'faultline')

/** The environment variable in which main.ts tells the other modules and processes where the sandbox is unpacked. */
export const UNPACKED_VARIABLE = 'FAULTLINE_UNPACKED'
