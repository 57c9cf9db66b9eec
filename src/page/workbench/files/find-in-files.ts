import { withoutBom } from '../../../lib/without-bom.ts'

export interface Query {
  text: string
  matchesCase: boolean
  isPattern: boolean
}

/** Offsets in a line: of the first character, and after the last. */
type Range = [number, number]

export interface FoundLine {
  /** From 1. */
  line: number
  /** The first match. */
  range: Range
  /** The line from shortly before its first match. Every second piece is a match. */
  pieces: string[]
}

export interface FileMatches {
  files: { path: string; lines: FoundLine[] }[]
  /** More than `MAX_MATCHED_LINES` lines match. */
  isCut: boolean
}

export type SearchResult = FileMatches | { error: string }

export const MAX_MATCHED_LINES = 500
/** How many characters of a line are shown before its first match, and from there on. */
const SHOWN = { before: 14, after: 160 }

/** Finds the lines that match, as grep does. A pattern can take for ever, so only a worker may call this. */
export function findInFiles(texts: Readonly<Record<string, string>>, query: Query): SearchResult {
  let pattern: RegExp
  try {
    const source = query.isPattern ? query.text : query.text.replaceAll(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`)
    pattern = new RegExp(source, query.matchesCase ? 'g' : 'gi')
  } catch (error) {
    // Browsers put the pattern itself before the reason.
    return { error: `This is not a valid regular expression: ${String(error).split(': ').at(-1)!.toLowerCase()}.` }
  }
  const files: FileMatches['files'] = []
  let count = 0
  for (const path of Object.keys(texts).sort()) {
    // The editor does not count a byte order mark as a column.
    const lines = withoutBom(texts[path]!).split(/\r\n?|\n/)
    if (lines.at(-1) === '') lines.pop()
    for (const [i, text] of lines.entries()) {
      const found = findInLine(text, pattern)
      if (found === null) continue
      if (++count > MAX_MATCHED_LINES) return { files, isCut: true }
      if (files.at(-1)?.path !== path) files.push({ path, lines: [] })
      files.at(-1)!.lines.push({ line: i + 1, ...found })
    }
  }
  return { files, isCut: false }
}

function findInLine(text: string, pattern: RegExp): Omit<FoundLine, 'line'> | null {
  const all = Array.from(text.matchAll(pattern), ({ index, 0: match }): Range => [index, index + match.length])
  const ranges = all.filter(([from, to]) => from < to)
  const range = ranges[0] ?? all[0]
  if (range === undefined) return null
  const indent = Math.min(range[0], text.length - text.trimStart().length)
  const [start, end] = [Math.max(indent, range[0] - SHOWN.before), range[0] + SHOWN.after]
  const cuts = [start, ...ranges.filter(([from]) => from < end).flat(), end].map((at) => Math.min(at, end))
  const pieces = cuts.slice(1).map((to, i) => text.slice(cuts[i], to))
  if (start > indent) pieces[0] = `…${pieces[0]}`
  return { range, pieces }
}
