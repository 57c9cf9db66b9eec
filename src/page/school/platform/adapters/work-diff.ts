/** A learner's files as a compressed diff against the starter. It still applies after the lesson has been corrected. */
import { diffArrays } from 'diff'
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate'
import * as z from 'zod/mini'
import { fromBase64, toBase64 } from '../../../../lib/base64.ts'
import { fileEditsSchema, fileOrNoneSchema, getFileText } from '../../../../contract/files.ts'
import type { FileEdits, Files } from '../../../../contract/files.ts'
import { stripConflictSuffix } from './merge-work.ts'
import { shortHash } from './short-hash.ts'

/** Replaces `drop` lines at line `at` with a text. The anchor is a hash of those lines and their context. */
const hunkSchema = z.tuple([z.int().check(z.minimum(0)), z.int().check(z.minimum(0)), z.string(), z.string()])
type Hunk = z.infer<typeof hunkSchema>
/**
 * The lesson's variant; for each changed path its hunks, its whole content, or null if it was deleted; and for a
 * milestone, the name of its starter.
 */
const diffSchema = z.tuple([
  z.int().check(z.minimum(0)),
  z.array(z.tuple([z.string().check(z.minLength(1)), z.union([z.array(hunkSchema), fileOrNoneSchema])])),
  z.optional(z.string()),
])

const CONTEXT_LINES = 2
/** Comparing takes quadratic time. A file with more changed lines is stored whole. */
const MAX_CHANGED_LINES = 1000
/** A diff of this size fits on no platform, so none that is read may unpack to more. */
const MAX_DIFF_BYTES = 1_000_000

export interface Work {
  /** Which of the lesson's variants the edits apply to; 0 if it has none. */
  variant: number
  edits: FileEdits
  /** Names the starter to which they were made. Only milestones have it, and only since version 1.1. */
  starter?: string | undefined
}

export type ReadWork = Work & { rejected: string[] }

const linesOf = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? []
const anchorOf = (lines: readonly string[], at: number, drop: number): string =>
  shortHash(lines.slice(Math.max(0, at - CONTEXT_LINES), at + drop + CONTEXT_LINES).join(''))

/** `starters` has the starter of each variant. Returns null if the work is too large for any platform. */
export function writeDiff({ variant, edits, starter }: Work, starters: readonly Files[]): string | null {
  const changes = Object.entries(edits).map(([path, file]) => {
    const before = getFileText(starters[variant]!, stripConflictSuffix(path))
    return [path, (typeof file === 'string' && before !== undefined ? hunksOf(before, file) : null) ?? file]
  })
  const bytes = strToU8(JSON.stringify([variant, changes, ...(starter === undefined ? [] : [starter])]))
  if (bytes.length > MAX_DIFF_BYTES) return null
  return toBase64(deflateSync(bytes, { level: 9 }))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '')
}

function hunksOf(before: string, after: string): Hunk[] | null {
  const lines = linesOf(before)
  const changes = diffArrays(lines, linesOf(after), { maxEditLength: MAX_CHANGED_LINES })
  if (changes === undefined) return null
  const hunks: { at: number; drop: number; text: string }[] = []
  let at = 0
  for (const { added, removed, value } of changes) {
    if (added || removed) {
      const last = hunks.at(-1)
      if (last === undefined || last.at + last.drop < at) hunks.push({ at, drop: 0, text: '' })
      if (removed) hunks.at(-1)!.drop += value.length
      else hunks.at(-1)!.text += value.join('')
    }
    if (!added) at += value.length
  }
  return hunks.map(({ at: line, drop, text }) => [line, drop, anchorOf(lines, line, drop), text])
}

/**
 * Applies a diff to the present starter. Returns null if it cannot be read. As with `patch`, lines that no longer have
 * a place go into a file that ends in .rej; `rejected` lists those files.
 */
export function readDiff(diff: string, starters: readonly Files[]): ReadWork | null {
  const parsed = diffSchema.safeParse(unpack(diff))
  if (!parsed.success) return null
  const variant = parsed.data[0] < starters.length ? parsed.data[0] : 0
  const [rejected, starter]: [string[], string | undefined] = [[], parsed.data[2]]
  const entries = parsed.data[1].flatMap(([path, change]): [string, unknown][] => {
    if (!Array.isArray(change)) return [[path, change]]
    const before = getFileText(starters[variant]!, stripConflictSuffix(path))
    const { text, rejects } = patched(before ?? '', change)
    if (rejects.length === 0) return [[path, text]]
    const file: [string, string][] = before === undefined ? [] : [[path, text]]
    rejected.push(`${path}.rej`)
    return [...file, [`${path}.rej`, rejects.map(rejectText).join('\n')]]
  })
  const edits = fileEditsSchema.safeParse(Object.fromEntries(entries))
  return edits.success && entries.every(([path]) => !path.startsWith('/'))
    ? { variant, edits: edits.data, rejected, ...(starter !== undefined && { starter }) }
    : null
}

function unpack(diff: string): unknown {
  try {
    const base64 = diff
      .replaceAll('-', '+')
      .replaceAll('_', '/')
      .padEnd(Math.ceil(diff.length / 4) * 4, '=')
    return JSON.parse(strFromU8(inflateSync(fromBase64(base64), { out: new Uint8Array(MAX_DIFF_BYTES) })))
  } catch {
    return null
  }
}

function patched(before: string, hunks: readonly Hunk[]): { text: string; rejects: Hunk[] } {
  const lines = linesOf(before)
  const rejects: Hunk[] = []
  let [text, done] = ['', 0]
  for (const hunk of hunks) {
    const at = placeOf(hunk, lines, done)
    if (at === null) {
      rejects.push(hunk)
      continue
    }
    text += lines.slice(done, at).join('') + hunk[3]
    done = at + hunk[1]
  }
  return { text: text + lines.slice(done).join(''), rejects }
}

/** Returns the line at which a hunk applies: its own, or else the only one from `first` on that has its anchor. */
function placeOf([at, drop, anchor]: Hunk, lines: readonly string[], first: number): number | null {
  const fits = (line: number): boolean =>
    line >= first && line + drop <= lines.length && anchorOf(lines, line, drop) === anchor
  if (fits(at)) return at
  const places = [...lines.keys(), lines.length].filter(fits)
  return places.length === 1 ? places[0]! : null
}

const rejectText = ([at, drop, , text]: Hunk): string =>
  `@@ Your change at line ${at + 1} of the earlier edition (lines removed: ${drop}) @@\n${text}`
