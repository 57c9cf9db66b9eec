import { tryDecodeUtf8 } from '../../../../contract/files.ts'
import { formatThousands, LIMITS } from '../../../../contract/limits.ts'
import { toHex } from '../../../../lib/bytes.ts'
import { SYMLINK, type Entry, type Listing } from './listing.ts'
import { findDirectory, readDirectory, unpack, type ZipRecord } from '../../../../lib/zip.ts'

/** The limits for a zip or a folder. Up to this size, leaving out large binary files may still make a project fit. */
export const LOCAL_LIMITS: Listing['limits'] = {
  files: LIMITS.folderFiles,
  bytes: 4 * LIMITS.folderBytes,
  advice: 'Remove what the services do not need, or import only their folder.',
}

/** Bytes of a zip's list of files: several hundred thousand entries. */
const MAX_DIRECTORY_BYTES = 64 * 1024 * 1024
const INSTEAD = 'Unpack it on your computer, and import the folder.'
const AGAIN = 'Download or create the zip again.'

/** Other archives, by their first bytes. */
const ARCHIVES = { '1f8b': 'gzip', '377abcaf': '7z', '52617221': 'RAR', fd377a58: 'xz', '425a68': 'bzip2' }

/** [PG10] Lists the files of a zip without unpacking any. `language`: the browser's, such as "de-AT". */
export async function listZip(file: File, language: string): Promise<Listing> {
  const records = await recordsIn(file)
  const listing: Listing = {
    name: file.name.replace(/\.zip$/i, ''),
    origin: file.name,
    entries: [],
    left: [],
    start: '',
    notes: [],
    limits: LOCAL_LIMITS,
  }
  const guessed: string[] = []
  for (const record of records) {
    const utf8 = tryDecodeUtf8(record.name)
    // Windows PowerShell 5 writes backslashes, and macOS writes accents as characters of their own.
    const path = (utf8 ?? inCodePage(record.name, language))
      .normalize()
      .replaceAll('\\', '/')
      .replace(/^(\.\/)+/, '')
    if (path === '' || path.endsWith('/')) continue
    if (record.isEncrypted) throw new Error(`${file.name} is password-protected. ${INSTEAD}`)
    if (!record.isSupported) throw new Error(`${file.name} uses a compression method other than Deflate. ${INSTEAD}`)
    if (utf8 === null) guessed.push(path)
    if (record.isLink) listing.left.push({ path, why: SYMLINK })
    else listing.entries.push(entryOf(file, record, path))
  }
  if (guessed.length > 0)
    listing.notes.push(
      `The zip does not say how its file names are encoded. If names such as \`${guessed[0]}\` look wrong, import the folder instead.`,
    )
  return listing
}

const entryOf = (file: File, record: ZipRecord, path: string): Entry => ({
  path,
  size: record.size,
  read: () =>
    unpack(file, record).catch((cause: unknown) => {
      throw new Error(`${file.name} is damaged: ${path} cannot be unpacked. ${AGAIN}`, { cause })
    }),
})

async function recordsIn(file: File): Promise<ZipRecord[]> {
  if (file.size === 0) throw new Error(`${file.name} is empty. ${AGAIN}`)
  const head = toHex(new Uint8Array(await file.slice(0, 4).arrayBuffer()))
  const [, format] = Object.entries(ARCHIVES).find(([magic]) => head.startsWith(magic)) ?? []
  if (format !== undefined) throw new Error(`${file.name} is not a zip: its format is ${format}. ${INSTEAD}`)
  if (!head.startsWith('504b')) throw new Error(`${file.name} is not a zip. Choose a zip, or import a folder.`)
  const damaged = (cause: unknown): never => {
    throw new Error(`${file.name} is incomplete or damaged. ${AGAIN}`, { cause })
  }
  const directory = await findDirectory(file).catch(damaged)
  if (directory.size > MAX_DIRECTORY_BYTES && directory.size < file.size)
    throw new Error(
      `${file.name} has ${formatThousands(directory.count)} files, and the limit is ${formatThousands(LIMITS.folderFiles)}. ${LOCAL_LIMITS.advice}`,
    )
  return readDirectory(file, directory).catch(damaged)
}

/** The upper half of code page 437, which the zip format assumes and TextDecoder lacks. */
const CP_437 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u00a0'
const CODE_PAGES: [language: RegExp, encoding: string][] = [
  [/^(ru|uk|be|bg)\b/, 'ibm866'],
  [/^ja\b/, 'shift_jis'],
  [/^ko\b/, 'euc-kr'],
  [/^zh-(TW|HK|Hant)/, 'big5'],
  [/^zh\b/, 'gbk'],
]

/** Windows writes names in the code page of its language, and does not say which. The browser's is the best guess. */
function inCodePage(name: Uint8Array, language: string): string {
  const [, encoding] = CODE_PAGES.find(([pattern]) => pattern.test(language)) ?? []
  if (encoding !== undefined) return new TextDecoder(encoding).decode(name)
  return Array.from(name, (byte) => (byte < 128 ? String.fromCharCode(byte) : CP_437[byte - 128])).join('')
}
