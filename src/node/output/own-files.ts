import fs from 'node:fs'
import path from 'node:path'
import * as z from 'zod'
import { UsageError } from '../../contract/usage-error.ts'
import { listFiles, sha256, writeAtomic } from '../system/files.ts'

/** The list, in an output folder, of the files that each command has written there. */
export const OWN_FILES = '.faultline-files.json'

/** A file's path in the folder, and the digest of what was written. */
const entrySchema = z.tuple([z.string().refine((name) => !name.split(/[/\\]/).includes('..')), z.string()])
const listSchema = z.record(z.string(), z.array(entrySchema))
type Entry = z.infer<typeof entrySchema>

export type Contents = Readonly<Record<string, string | Uint8Array>>

/** One kind of output, such as a site. Several kinds can share a folder. */
export interface Output {
  /** Its key in the list. */
  name: string
  /** Returns the files that a release without the list has written. `wanted`: the names that are to be written now. */
  findUnlisted(folder: string, wanted: readonly string[]): string[]
  /** Whether an earlier file stays even if it is not written again. */
  isKept?(name: string): boolean
  /** Whether the user's own file of this name takes the place of ours. */
  isOptional?(name: string): boolean
}

const MAX_NAMED = 10

/**
 * [CM1] Writes files into a folder, and removes those that the same output wrote earlier. A file that somebody else
 * has added or changed is never touched: if one is in the way, nothing is written. Returns the names that it wrote.
 */
export function writeOwnFiles(folder: string, output: Output, files: Contents): string[] {
  const at = (name: string): string => path.join(folder, name)
  const list = readList(folder)
  const own = findOwn(folder, list[output.name], () => output.findUnlisted(folder, Object.keys(files)))
  const wanted = new Map(Object.entries(files).map(([name, content]) => [name, digestOf(content)]))
  const isInTheWay = ([name, digest]: Entry): boolean =>
    !own.has(name) && fs.existsSync(at(name)) && digestOfFile(at(name)) !== digest
  const foreign = [...wanted].filter(isInTheWay).map(([name]) => name)
  refuse(foreign.filter((name) => !output.isOptional?.(name)).map(at))
  for (const name of foreign) wanted.delete(name)

  const record = (entries: Entry[]): void =>
    writeAtomic(at(OWN_FILES), `${JSON.stringify({ ...list, [output.name]: entries })}\n`)
  // Both versions count for now, so that a command that is killed halfway can be repeated.
  record([...own, ...wanted])
  for (const name of own.keys()) {
    if (wanted.has(name) || output.isKept?.(name)) continue
    removeFile(folder, name)
    own.delete(name)
  }
  for (const name of wanted.keys()) writeAtomic(at(name), files[name]!)
  record([...new Map([...own, ...wanted])].sort(([a], [b]) => (a < b ? -1 : 1)))
  return [...wanted.keys()]
}

/** Returns the names of the files that an output has written into a folder. */
export const listOwnFiles = (folder: string, output: Output): string[] =>
  readList(folder)[output.name]?.map(([name]) => name) ?? []

/** Reads files of a folder, by default all of them. */
export const readContents = (folder: string, names = listFiles(folder)): Contents =>
  Object.fromEntries(names.map((name) => [name, fs.readFileSync(path.join(folder, name))]))

/** A damaged list counts as none. */
function readList(folder: string): z.infer<typeof listSchema> {
  try {
    return listSchema.parse(JSON.parse(fs.readFileSync(path.join(folder, OWN_FILES), 'utf8')))
  } catch {
    return {}
  }
}

/** Returns the digests of the files that are still as they were written. */
function findOwn(folder: string, listed: Entry[] | undefined, findUnlisted: () => string[]): Map<string, string> {
  const own = new Map<string, string>()
  for (const [name, written] of listed ?? findUnlisted().map((one) => [one] as const)) {
    const digest = digestOfFile(path.join(folder, name))
    if (digest !== null && (written ?? digest) === digest) own.set(name, digest)
  }
  return own
}

const digestOfFile = (file: string): string | null =>
  fs.existsSync(file) && fs.lstatSync(file).isFile() ? digestOf(fs.readFileSync(file)) : null

/** Line endings do not count, because Git changes them on Windows. It takes a file with an early NUL for binary. */
function digestOf(content: string | Uint8Array): string {
  const bytes = Buffer.from(content)
  const isText = !bytes.subarray(0, 8000).includes(0)
  return sha256(isText ? bytes.toString('latin1').replaceAll('\r\n', '\n') : bytes).slice(0, 16)
}

function refuse(files: readonly string[]): void {
  if (files.length === 0) return
  const more = files.length > MAX_NAMED ? [`and ${files.length - MAX_NAMED} more`] : []
  throw new UsageError(
    [
      'nothing was written, because it would replace files that this command did not write, or that have been edited:',
      ...[...files.slice(0, MAX_NAMED), ...more].map((line) => `  ${line}`),
      'Move or delete them, and run the command again.',
    ].join('\n'),
  )
}

/** Also removes the folders that this leaves empty. */
function removeFile(folder: string, name: string): void {
  fs.rmSync(path.join(folder, name), { force: true })
  for (let parent = path.dirname(name); parent !== path.dirname(parent); parent = path.dirname(parent)) {
    const place = path.join(folder, parent)
    if (!fs.lstatSync(place).isDirectory() || fs.readdirSync(place).length > 0) return
    fs.rmdirSync(place)
  }
}
