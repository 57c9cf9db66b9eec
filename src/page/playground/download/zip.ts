import { zipSync, type Zippable } from 'fflate'
import { toFileBytes, type Files } from '../../../contract/files.ts'

const UNIX = 3

/** Returns a zip that unpacks to `folder`. */
export function createProjectZip(files: Files, folder: string): Uint8Array<ArrayBuffer> {
  const entries: Zippable = {}
  for (const [path, file] of Object.entries(files)) {
    // A project keeps no file modes, but Docker can only start a script that is executable.
    const mode = typeof file === 'string' && file.startsWith('#!') ? 0o100755 : 0o100644
    entries[`${folder}/${path}`] = [toFileBytes(file), { os: UNIX, attrs: mode << 16 }]
  }
  return zipSync(entries) as Uint8Array<ArrayBuffer>
}
