import fs from 'node:fs'
import path from 'node:path'

/**
 * [CM5] Makes a folder for keys or personal data. Only its owner can open it, and it tells Git to ignore it, since it
 * often lies in a course's repository. A folder that exists already is the user's, and stays as it is.
 */
export function makePrivateFolder(folder: string): void {
  fs.mkdirSync(path.dirname(path.resolve(folder)), { recursive: true })
  const isNew = fs.mkdirSync(folder, { recursive: true, mode: 0o700 }) !== undefined
  if (isNew) fs.writeFileSync(path.join(folder, '.gitignore'), '# This folder holds keys or personal data.\n*\n')
}
