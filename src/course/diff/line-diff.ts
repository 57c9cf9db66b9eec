import { diffArrays } from 'diff'
import { computeBinarySize, type FileContent } from '../../contract/files.ts'

export interface DiffLine {
  sign: ' ' | '+' | '-'
  text: string
  /** In the old file for a removed line, and otherwise in the new one. */
  number: number
}

/** Stands where lines are left out. `number` is that of the line after it. */
export interface Gap extends Omit<DiffLine, 'sign'> {
  sign: '⋯'
}

/** Files that differ in more lines, or have more, would take long to compare. They count as replaced. */
const MAX_EDITS = 1000
const MAX_LINES = 20_000

/** Returns all lines of two versions of a file. Null is a missing file, and line endings make no difference. */
export function diffLines(before: FileContent | null, after: FileContent | null): DiffLine[] {
  const [old, now] = [splitLines(before), splitLines(after)]
  const changes = old.length + now.length > MAX_LINES ? undefined : diffArrays(old, now, { maxEditLength: MAX_EDITS })
  const replaced = [
    { value: old, added: false, removed: true },
    { value: now, added: true, removed: false },
  ]
  let [oldNumber, newNumber] = [0, 0]
  return (changes ?? replaced).flatMap(({ value, added, removed }) =>
    value.map((text): DiffLine => {
      if (!added) oldNumber++
      if (!removed) newNumber++
      return { sign: added ? '+' : removed ? '-' : ' ', text, number: removed ? oldNumber : newNumber }
    }),
  )
}

/** Keeps the changes with `context` lines around each, and puts a gap wherever lines are left out before one. */
export function foldLines(lines: readonly DiffLine[], context: number): (DiffLine | Gap)[] {
  const isShown = lines.map((_, i) =>
    lines.slice(Math.max(0, i - context), i + context + 1).some(({ sign }) => sign !== ' '),
  )
  return lines.flatMap((line, i) => {
    if (!isShown[i]) return []
    return i === 0 || isShown[i - 1] ? [line] : [{ sign: '⋯', text: `line ${line.number}`, number: line.number }, line]
  })
}

/** Returns the changes with three lines around each, or a remark that there are none. */
export function listChanges(before: FileContent | null, after: FileContent | null): (DiffLine | Gap)[] {
  const lines = foldLines(diffLines(before, after), 3)
  return lines.length > 0 ? lines : [{ sign: '⋯', text: 'No lines differ.', number: 1 }]
}

function splitLines(file: FileContent | null): string[] {
  if (file === null || file === '') return []
  if (typeof file !== 'string') return [`(${computeBinarySize(file)} bytes of binary data)`]
  return file.replace(/\r?\n$/, '').split(/\r?\n/)
}
