import { toFileBytes, type FileContent } from '../../contract/files.ts'

/**
 * Decodes a package list, whatever its encoding. PowerShell's `pip freeze > requirements.txt` writes UTF-16. Apart from
 * comments, a list is ASCII.
 */
export function decodePackageList(file: FileContent): string {
  if (typeof file === 'string' && !file.includes('\0')) return file.replace(/^\uFEFF/, '')
  const bytes = toFileBytes(file)
  const isBig = (bytes[0] === 0xfe && bytes[1] === 0xff) || (bytes[0] === 0 && bytes[1] !== 0)
  const isWide = isBig || (bytes[0] === 0xff && bytes[1] === 0xfe) || bytes[1] === 0
  return new TextDecoder(isBig ? 'utf-16be' : isWide ? 'utf-16le' : 'windows-1252').decode(bytes)
}
