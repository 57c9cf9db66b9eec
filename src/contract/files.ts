import * as z from 'zod/mini'
import { fromBase64, isBase64, toBase64 } from '../lib/base64.ts'
import { isRecord } from '../lib/is-record.ts'

/**
 * A file: text if its bytes are valid UTF-8, otherwise the bytes as base64. Both are plain data that survives a
 * structured clone, JSON and browser storage, and neither can be mistaken for the other.
 */
export type FileContent = string | BinaryFile
export interface BinaryFile {
  readonly base64: string
}

/** Files by absolute or workspace-relative POSIX path. */
export type Files = Record<string, FileContent>
/** Changes to files; null marks a deleted file. */
export type FileEdits = Record<string, FileContent | null>

/** Decodes a file's text, or returns null if its bytes are not UTF-8. Keeps a byte order mark. */
export function tryDecodeUtf8(bytes: ArrayBuffer | Uint8Array): string | null {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes)
  } catch {
    return null
  }
}

export const toFileContent = (bytes: Uint8Array): FileContent => tryDecodeUtf8(bytes) ?? { base64: toBase64(bytes) }
export const toFileBytes = (file: FileContent): Uint8Array<ArrayBuffer> =>
  typeof file === 'string' ? new TextEncoder().encode(file) : fromBase64(file.base64)

/** The file's size in bytes, computed without decoding it. */
export const computeBinarySize = (file: BinaryFile): number =>
  (file.base64.length / 4) * 3 - (/=*$/.exec(file.base64.slice(-2))?.[0].length ?? 0)

type MaybeFile = FileContent | null | undefined
/** Whether two files hold the same bytes. Two missing files are equal, too. */
export const isSameContent = (a: MaybeFile, b: MaybeFile): boolean =>
  a === b || (typeof a === 'object' && typeof b === 'object' && a !== null && b !== null && a.base64 === b.base64)

/** A file's text; undefined if the file is missing or not text. */
export const getFileText = (files: Readonly<Files>, path: string): string | undefined => {
  const file = Object.hasOwn(files, path) ? files[path] : undefined
  return typeof file === 'string' ? file : undefined
}

/** The files that are text. */
export const selectTextFiles = (files: Readonly<Files>): Record<string, string> =>
  Object.fromEntries(Object.entries(files).filter((entry): entry is [string, string] => typeof entry[1] === 'string'))

const contentSchema: z.ZodMiniType<FileContent> = z.union([
  z.string(),
  z.strictObject({ base64: z.string().check(z.refine(isBase64, 'is not base64')) }),
])

/**
 * A schema for files with any name. A zod record would drop `__proto__`. Valid input is returned as it is, without a
 * copy.
 */
function byPath<T>(file: z.ZodMiniType<T>): z.ZodMiniType<Record<string, T>> {
  return z.custom<Record<string, T>>(isRecord).check((context) => {
    for (const [path, content] of Object.entries(context.value)) {
      if (path.split('/').includes('..'))
        context.issues.push({ code: 'custom', input: path, path: [path], message: 'points outside the project' })
      if (typeof content === 'string') continue
      const read = file.safeParse(content)
      if (!read.success) context.issues.push({ code: 'custom', input: content, path: [path], message: 'is not a file' })
    }
  })
}
export const filesSchema = byPath(contentSchema)
export const fileOrNoneSchema = z.nullable(contentSchema)
export const fileEditsSchema = byPath(fileOrNoneSchema)

/** The differences of `files` from `start`. */
export function computeFileEdits(start: Readonly<Files>, files: Readonly<Files>): FileEdits {
  const changed = Object.entries(files).filter(
    ([path, file]) => !Object.hasOwn(start, path) || !isSameContent(start[path], file),
  )
  const gone = Object.keys(start)
    .filter((path) => !Object.hasOwn(files, path))
    .map((path): [string, null] => [path, null])
  return Object.fromEntries<FileContent | null>([...changed, ...gone])
}

export function applyEdits(start: Readonly<Files>, edits: Readonly<FileEdits>): Files {
  const entries = Object.entries({ ...start, ...edits })
  return Object.fromEntries(entries.filter((entry): entry is [string, FileContent] => entry[1] !== null))
}
