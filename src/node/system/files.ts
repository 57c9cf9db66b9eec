import { createHash, randomBytes } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { renameWithRetry } from '../../course/lesson/rename-with-retry.ts'

export const sha256 = (data: string | Uint8Array): string => createHash('sha256').update(data).digest('hex')

export const sha256File = (file: string): string => sha256(fs.readFileSync(file))

/** Writes to a temporary name and renames it, so that a stopped set-up never leaves half a file. */
export function writeAtomic(file: string, data: string | Uint8Array, mode = 0o666): void {
  fs.mkdirSync(path.dirname(file), { recursive: true })
  const temp = `${file}.${process.pid}.${randomBytes(3).toString('hex')}.tmp`
  fs.writeFileSync(temp, data, { mode })
  renameWithRetry(temp, file)
}

/** Replaces the folder `target` by the finished folder `temp`. */
export function replaceFolder(temp: string, target: string): void {
  fs.rmSync(target, { recursive: true, force: true, maxRetries: 5 })
  fs.mkdirSync(path.dirname(target), { recursive: true })
  renameWithRetry(temp, target)
}

/** Returns all files in `folder` as sorted relative paths with forward slashes; none if the folder is missing. */
export function listFiles(folder: string, skip: (relative: string) => boolean = () => false): string[] {
  if (!fs.existsSync(folder)) return []
  const found: string[] = []
  const walk = (relative: string): void => {
    for (const entry of fs.readdirSync(path.join(folder, relative), { withFileTypes: true })) {
      const name = relative === '' ? entry.name : `${relative}/${entry.name}`
      if (skip(name)) continue
      if (entry.isDirectory()) walk(name)
      else if (entry.isFile()) found.push(name)
    }
  }
  walk('')
  return found.sort()
}

/** Returns one hash for the content of all files in `folder`. It is part of a step's key. */
export function hashFolder(folder: string, skip?: (relative: string) => boolean): string {
  return sha256(
    listFiles(folder, skip)
      .map((name) => `${name} ${sha256File(path.join(folder, name))}`)
      .join('\n'),
  )
}

export const megabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(1)} MB`
