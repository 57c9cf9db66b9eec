import { searchPath } from '../interpreter/state.ts'
import type { Call } from '../system/call.ts'
import { toAbsolutePath } from '../system/disk.ts'
import { Unsupported } from '../system/errors.ts'
import { getMissingCommandAdvice } from './missing-commands.ts'

export interface ScriptFile {
  path: string
  bytes: Uint8Array
  mode: number
}

/** The container's own file for a command. A name without a slash is looked for in PATH, and with `alsoHere` in the working directory. */
export function findScript(call: Call, name: string, alsoHere = false): ScriptFile | null {
  const folders = name.includes('/')
    ? ['.']
    : [...(alsoHere ? ['.'] : []), ...searchPath(call.context.env).filter(Boolean)]
  return call.machine.disk((disk) => {
    const path = folders
      .map((folder) => toAbsolutePath(call.path(folder), name))
      .find((one) => disk.status(one)?.kind === 'file')
    return path === undefined ? null : { path, bytes: disk.read(path), mode: disk.get(path).mode }
  })
}

export function missingFileError(path: string, status: number): Unsupported {
  const help = 'Its Dockerfile, or the folder of `build`, does not put it there.'
  const error = new Unsupported(`there is no file ${path} in the container`, help, status)
  error.limitation.isMissingFile = true
  return error
}

/** Where a command is, as `which` says. One that is not known to be missing counts as a script of a Python package. */
export function locate(call: Call, name: string): string | null {
  const own = findScript(call, name)?.path
  return own ?? (name.includes('/') || getMissingCommandAdvice(name) !== null ? null : `/usr/local/bin/${name}`)
}
