import os from 'node:os'
import path from 'node:path'

/** Faultline's folder in the user's cache. */
export function userCache(): string {
  const named = process.env['XDG_CACHE_HOME'] || (process.platform === 'win32' && process.env['LOCALAPPDATA'])
  return path.join(named ? path.resolve(named) : path.join(os.homedir(), '.cache'), 'faultline')
}
