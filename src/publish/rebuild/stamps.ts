import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { BUILT_IN } from '../../course/lesson/built-in.ts'
import { PROGRAM } from '../../node/sandbox/places.ts'
import { LOCK, ROOT } from '../../node/system/paths.ts'

/**
 * Returns a digest of the sizes and times of all files in some places. Faultline's own are too many to read at each
 * command, and no program can write a file without moving its ctime.
 */
export function stampOf(places: readonly string[]): string {
  const lines: string[] = []
  function add(place: string): void {
    const stat = fs.statSync(place, { throwIfNoEntry: false })
    if (stat?.isDirectory()) addFolder(place)
    else lines.push(`${place} ${stat?.size} ${stat?.mtimeMs} ${stat?.ctimeMs}`)
  }
  function addFolder(folder: string): void {
    for (const entry of fs.readdirSync(folder, { withFileTypes: true })) {
      if (entry.name === 'node_modules' || entry.name === '__pycache__') continue
      if (entry.isDirectory()) addFolder(folder + path.sep + entry.name)
      else add(folder + path.sep + entry.name)
    }
  }
  places.forEach(add)
  return createHash('sha256').update(lines.join('\n')).digest('hex')
}

let known: string | undefined

/** [K60] Changes with the command, its built-in lessons and templates, and Node. */
export const stampOfFaultline = (): string =>
  (known ??= `${process.version} ${stampOf([
    // The lock file stands for the libraries.
    ...PROGRAM.filter((place) => path.basename(place) !== 'node_modules'),
    path.join(ROOT, 'package-lock.json'),
    LOCK,
    path.join(BUILT_IN, 'lessons'),
    path.join(BUILT_IN, 'sandbox-templates'),
  ])}`)
