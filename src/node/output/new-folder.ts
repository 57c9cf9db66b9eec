import fs from 'node:fs'
import path from 'node:path'
import { toFileBytes, type Files } from '../../contract/files.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { lockOutput } from './lock.ts'

/** [CM1] Writes files that are the user's from then on, so no later command replaces them. */
export function writeNewFolder(out: string, files: Files): void {
  using _lock = lockOutput(out)
  if (fs.existsSync(out) && (!fs.statSync(out).isDirectory() || fs.readdirSync(out).length > 0))
    throw new UsageError(`--out ${out} is not empty. Choose a new folder, so that nothing is overwritten.`)
  for (const [name, content] of Object.entries(files)) {
    const file = path.join(out, name)
    fs.mkdirSync(path.dirname(file), { recursive: true })
    fs.writeFileSync(file, toFileBytes(content))
  }
}
