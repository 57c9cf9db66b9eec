import { getFileText, type Files } from './files.ts'
import type { Lesson } from './lesson.ts'

/**
 * [G20] Which variant of a lesson these files belong to: the one with the most lines that they have at the same place.
 * Files that learners hand in, and drafts, need no further sign, and they keep their variant in other browsers. The
 * checks decide first: learners change their services, and may have copied them. Files that fit all alike belong to the
 * first.
 */
export function detectVariant(variants: readonly Pick<Lesson, 'start' | 'checks'>[], files: Readonly<Files>): number {
  const lines = new Map(
    Object.keys(files).map((path) => [path, new Set((getFileText(files, path) ?? '').split(/\r?\n/))]),
  )
  const shared = (own: Readonly<Files>): number =>
    Object.keys(own).reduce(
      (sum, path) =>
        sum + (getFileText(own, path) ?? '').split('\n').filter((line) => lines.get(path)?.has(line)).length,
      0,
    )
  const scores = variants.map(({ start, checks }) => ({ checks: shared(checks), start: shared(start) }))
  const best = scores.reduce((most, one) =>
    one.checks > most.checks || (one.checks === most.checks && one.start > most.start) ? one : most,
  )
  return scores.indexOf(best)
}

/** Puts drawn values into a text: `drawn_item` becomes "teapot", and `Drawn_item` becomes "Teapot". */
export function fillDrawnValues(text: string, values: Readonly<Record<string, string>>): string {
  const names = Object.keys(values).sort((a, b) => b.length - a.length)
  if (names.length === 0) return text
  return text.replace(new RegExp(`(drawn|Drawn)_(${names.join('|')})`, 'g'), (_, how: string, name: string) => {
    const value = values[name]!
    return how === 'Drawn' ? value[0]!.toUpperCase() + value.slice(1) : value
  })
}
