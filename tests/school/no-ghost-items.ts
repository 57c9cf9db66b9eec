import fs from 'node:fs'
import path from 'node:path'
import type { Files } from '../../src/contract/files.ts'
import type { LessonFolder } from '../../src/contract/lesson-folder.ts'
import { listFiles } from '../../src/node/system/files.ts'

function read(name: string): Files {
  const folder = path.join(import.meta.dirname, 'no-ghost-items', name)
  return Object.fromEntries(listFiles(folder).map((file) => [file, fs.readFileSync(path.join(folder, file), 'utf8')]))
}

export const GHOSTS: LessonFolder = { id: 'own/no-ghost-items', files: read('lesson'), withheld: read('withheld') }

export const IN_OTHER_FILE = read('other-file')
