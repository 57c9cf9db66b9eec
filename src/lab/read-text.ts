import type { Files } from '../contract/files.ts'
import { createProblems, type Problems } from './problems.ts'

/** The text of a file; undefined if there is none. A file that is not UTF-8 is reported. */
export function readText(files: Readonly<Files>, path: string, { list }: Problems): string | undefined {
  const file = Object.hasOwn(files, path) ? files[path] : undefined
  if (typeof file !== 'object') return file
  createProblems(path, list).add(
    { line: 1 },
    '',
    `${path} is not UTF-8 text`,
    'Save it as UTF-8: most editors have "Save with encoding", and PowerShell has `Out-File -Encoding utf8`.',
  )
  return undefined
}
