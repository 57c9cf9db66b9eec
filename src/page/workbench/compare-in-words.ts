import { isSameContent, type FileContent } from '../../contract/files.ts'
import { describeBinary } from '../editor/binary.ts'

type Version = FileContent | null

const describe = (file: Version): string =>
  file === null ? 'no file' : typeof file === 'object' ? describeBinary(file) : file === '' ? 'an empty file' : 'text'

/** [U120] Says how two versions of a file compare, or returns null if a comparison of their lines shows it. */
export function compareInWords(path: string, mine: Version, theirs: Version, whose: string): string | null {
  if (isSameContent(mine, theirs))
    return `Your ${path} is the same as ${whose.charAt(0).toLowerCase() + whose.slice(1)}.`
  const both = `Yours: ${describe(mine)}. ${whose}: ${describe(theirs)}.`
  if (!mine && !theirs) return `${path} differs. ${both}`
  const isBinary = [mine, theirs].some((file) => file !== null && typeof file === 'object')
  return isBinary ? `${path} differs, and cannot be shown as text. ${both}` : null
}
