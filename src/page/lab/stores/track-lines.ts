import { diffArrays } from 'diff'
import { getFileText, type Files } from '../../../contract/files.ts'
import type { LineRange } from '../../../contract/location.ts'
import { withoutBom } from '../../../lib/without-bom.ts'

export interface Range {
  from: number
  to: number
}

export const linesOf = (text: string): string[] => withoutBom(text).split(/\r\n?|\n/)

/** Returns where lines of a text are after an edit. A line that was changed is in the place of what has replaced it. */
export function trackLines(before: string, after: string, { from, to }: Range): Range {
  if (before === after) return { from, to }
  const now = linesOf(after)
  const parts = diffArrays(linesOf(before), now)
  const numbers: number[] = []
  let next = 1
  for (const [i, { added, removed, value }] of parts.entries()) {
    const replacing = removed && parts[i + 1]?.added ? parts[i + 1]!.value.length : 1
    if (!added) numbers.push(...value.map((_, at) => next + (removed ? Math.min(at, replacing - 1) : at)))
    if (!removed) next += value.length
  }
  const moved = (line: number): number => Math.min(numbers[line - 1] ?? line, now.length)
  return { from: moved(from), to: moved(to) }
}

export const trackLine = (before: string, after: string, line: number): number =>
  trackLines(before, after, { from: line, to: line }).from

/** The same for lines of one of several files. */
export const trackRange = <T extends LineRange>(before: Files, after: Files, range: T): T => ({
  ...range,
  ...trackLines(getFileText(before, range.file) ?? '', getFileText(after, range.file) ?? '', range),
})
