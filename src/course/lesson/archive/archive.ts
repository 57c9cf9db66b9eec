import { readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { ARCHIVE } from '../../../contract/edition.ts'
import { UsageError } from '../../../contract/usage-error.ts'
import { isRecord } from '../../../lib/is-record.ts'
import { isFile } from '../lesson-folders.ts'
import { Contents, parseJson } from './contents.ts'
import { ENTRY_TYPES, entrySchema, listEntryReferences, type Entry, type EntryOfType } from './entries.ts'

const CONTENT = /^\["([0-9a-f]{16})",/
/** Both sides of a conflict are wanted, so Git's markers can be passed over. */
const PASSED_OVER = /^(\s*$|<{7}|={7}|>{7}|\|{7})/

/**
 * [D42] The editions of one lesson or template, in JSON Lines: an object for each entry, oldest first, and a pair
 * `[address, value]` for each content. No line depends on its place, so the union of two archives is an archive.
 */
export class Archive {
  readonly file: string
  readonly contents = new Contents((why) => damagedArchiveError(this.file, why))
  entries: Entry[] = []
  readonly #bytes: Buffer | null

  constructor(file: string, bytes: Buffer | null = isFile(file) ? readFileSync(file) : null) {
    this.file = file
    this.#bytes = bytes
    // Every command reads the entries of all built-in lessons, so their contents are not even decoded here.
    for (const [i, line] of (bytes ? linesOf(bytes) : []).entries()) {
      const start = line.toString('utf8', 0, 20)
      const address = CONTENT.exec(start)?.[1]
      if (address) this.contents.texts.set(address, line.subarray(start.length, line.lastIndexOf(']')))
      else if (!PASSED_OVER.test(start)) this.add(this.#entryIn(line.toString(), i + 1))
    }
  }

  get exists(): boolean {
    return this.#bytes !== null
  }

  /** Whether the file had this text, whatever its line endings. */
  isSavedAs(text: string): boolean {
    return text === (this.#bytes ?? '').toString().replaceAll('\r\n', '\n')
  }

  static ofLesson(folder: string): Archive {
    return new Archive(join(folder, ARCHIVE))
  }

  /** It lies beside the folder, all of which is a project that people run and copy. */
  static ofTemplate(folder: string): Archive {
    return new Archive(join(dirname(folder), `${basename(folder)}.${ARCHIVE}`))
  }

  #entryIn(line: string, number: number): Entry {
    const json = parseJson(line)
    if (entrySchema.safeParse(json).success) return json as Entry
    const isNewer = isRecord(json) && typeof json['type'] === 'string' && !ENTRY_TYPES.includes(json['type'])
    throw isNewer ? newerArchiveError(this.file) : damagedArchiveError(this.file, `line ${number} cannot be read`)
  }

  all<Type extends Entry['type']>(type: Type): EntryOfType<Type>[] {
    return this.entries.filter((entry): entry is EntryOfType<Type> => entry.type === type)
  }

  has(entry: Entry): boolean {
    return this.entries.some((other) => isSameEntry(entry, other))
  }

  /** Adds an entry, unless the archive has it. A draft gives way to the same edition from a release. */
  add(entry: Entry): void {
    const known = this.entries.findIndex((other) => isSameEntry(entry, other))
    if (known < 0) this.entries.push(entry)
    else if (this.entries[known]!['draft'] && !entry['draft']) this.entries[known] = entry
  }

  remove(isUnwanted: (entry: Entry) => boolean): void {
    this.entries = this.entries.filter((entry) => !isUnwanted(entry))
  }

  /** The archive as it is now, without the contents that no entry needs. Throws rather than write a damaged one. */
  text(): string {
    const needed = this.entries
      .map(listEntryReferences)
      .flatMap(({ listings, others }) => [
        ...others,
        ...listings.flatMap((listing) => [listing, ...Object.values(this.contents.listing(listing))]),
      ])
    const contents = [...new Set(needed)].sort().map((address) => [address, this.contents.get(address)])
    return [...this.entries, ...contents].map((line) => `${JSON.stringify(line)}\n`).join('')
  }
}

function linesOf(bytes: Buffer): Buffer[] {
  const lines: Buffer[] = []
  for (let start = 0; start < bytes.length; start += lines.at(-1)!.length + 1) {
    const end = bytes.indexOf('\n', start)
    lines.push(bytes.subarray(start, end < 0 ? undefined : end))
  }
  return lines
}

export const isSameEntry = (a: Entry, b: Entry): boolean => identityOf(a) === identityOf(b)

const identityOf = (entry: Entry): string =>
  JSON.stringify(entry.type === 'edition' ? [entry.id, entry['names'], entry.mails] : entry)

export const damagedArchiveError = (file: string, why: string): UsageError =>
  new UsageError(
    `${file} is damaged: ${why}. Restore it from version control: earlier work cannot be graded without it.`,
  )

export const newerArchiveError = (file: string): UsageError =>
  new UsageError(`${file} is from a newer version of Faultline. Update Faultline.`)
