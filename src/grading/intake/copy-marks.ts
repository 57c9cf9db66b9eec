import { posix } from 'node:path'
import { selectTextFiles, type Files } from '../../contract/files.ts'
import { withoutCopyMark } from './lesson-names.ts'

const stemOf = (file: string): string => posix.parse(file).name

function unmarked(file: string): string {
  const { dir, name, ext } = posix.parse(file)
  return posix.join(dir, withoutCopyMark(name) + ext)
}

/**
 * [GR2] Returns the original names of a project's files that a browser or a platform has numbered, such as prices.py for
 * prices-1.py. A name such as step_2.py may be the learner's own, so a file is renamed only if another one refers to it
 * by the plain name, none does by the numbered one, and nothing else has or claims the plain name.
 */
export function findOriginalNames(files: Files, isTaken: (file: string) => boolean): Map<string, string> {
  const marked = Object.keys(files).filter((file) => unmarked(file) !== file && !isTaken(file))
  if (marked.length === 0) return new Map()
  const words = new Set(Object.values(selectTextFiles(files)).flatMap((text) => text.match(/[\p{L}\p{N}_-]+/gu) ?? []))
  const claims = [...Map.groupBy(marked, unmarked)].filter(
    ([plain, [file, ...others]]) =>
      others.length === 0 &&
      !Object.hasOwn(files, plain) &&
      !isTaken(plain) &&
      words.has(stemOf(plain)) &&
      !words.has(stemOf(file!)),
  )
  return new Map(claims.map(([plain, [file]]) => [file!, plain]))
}
