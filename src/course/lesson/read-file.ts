import type { FileContent, Files } from '../../contract/files.ts'
import type { SourceProblem } from '../../contract/lab.ts'
import { withoutBom } from '../../lib/without-bom.ts'

/** Files that people read and write in a lesson. */
const TEXT = /\.(py|md|ya?ml|toml|txt|json|ts|diff)$/

/** A text means the same with or without a byte order mark and Windows' line endings. */
const plainLines = (text: string): string => withoutBom(text).replaceAll('\r\n', '\n')

/** Adds a file of a lesson's folder to `files`, as the lesson reads it. */
export function addLessonFile(files: Files, path: string, file: FileContent, problems: SourceProblem[]): void {
  if (typeof file === 'string') files[path] = plainLines(file)
  else if (TEXT.test(path))
    problems.push({ file: path, line: 1, key: '', message: 'the file is not UTF-8 text', help: 'Save it as UTF-8.' })
  else files[path] = file
}
