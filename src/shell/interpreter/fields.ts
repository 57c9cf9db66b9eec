import { escapeWildcards, hasWildcard, wildcard, withoutBackslashes } from '../syntax/patterns.ts'
import type { Word } from '../syntax/tree.ts'
import { toAbsolutePath } from '../system/disk.ts'
import type { ShellState } from './state.ts'

/** A piece of an expanded word. `splits`: it comes from an expansion without quotes. null separates two fields. */
export type Piece = { text: string; quoted: boolean; splits: boolean } | null
type Field = NonNullable<Piece>[]

export const joinPieces = (pieces: readonly Piece[]): string => pieces.map((piece) => piece?.text ?? ' ').join('')

/** The text in which only the pieces without quotes keep their special characters. */
export const toGlobPattern = (pieces: readonly Piece[], escape = escapeWildcards): string =>
  pieces.map((piece) => (piece === null ? ' ' : piece.quoted ? escape(piece.text) : piece.text)).join('')

/** Splits at the characters of IFS. Blanks among them only separate fields; any other also ends an empty one. */
export function split(pieces: readonly Piece[], separators: string): Field[] {
  const fields: Field[] = []
  let field: Field = []
  let isAfterBlank = false
  const close = (): void => {
    fields.push(field)
    field = []
  }
  for (const piece of pieces) {
    if (piece === null) {
      if (field.length > 0) close()
    } else if (!piece.splits) field.push(piece)
    else
      for (const c of piece.text) {
        const last = field.at(-1)
        if (!separators.includes(c)) {
          if (last?.splits) last.text += c
          else field.push({ ...piece, text: c })
        } else if (last || (!/\s/.test(c) && !isAfterBlank)) {
          close()
          isAfterBlank = /\s/.test(c)
        } else if (!/\s/.test(c)) isAfterBlank = false
      }
  }
  if (field.length > 0) close()
  return fields
}

/** The paths that a field matches, or else its own text. */
export function glob(field: Field, shell: ShellState): string[] {
  const pattern = toGlobPattern(field)
  if (shell.options.has('f') || pattern.length > 1000 || !hasWildcard(pattern)) return [joinPieces(field)]
  const found = shell.machine.disk((disk) => {
    let paths = ['']
    for (const [i, step] of pattern.split('/').entries()) {
      const regex = hasWildcard(step) ? wildcard(step) : null
      paths = paths.flatMap((path) => {
        const folder = i === 0 ? '' : `${path}/`
        if (!regex) return [folder + withoutBackslashes(step)]
        return disk
          .names(toAbsolutePath(shell.cwd, folder))
          .filter((name) => regex.test(name) && (!name.startsWith('.') || step.startsWith('.')))
          .map((name) => folder + name)
      })
    }
    return paths.filter((path) => {
      const status = disk.status(toAbsolutePath(shell.cwd, path), path.endsWith('/'))
      return status !== null && (!path.endsWith('/') || status.kind === 'folder')
    })
  })
  return found.length > 0 || shell.options.has('nullglob') ? found : [joinPieces(field)]
}

const BRACES = /\{(?:(-?\d+)\.\.(-?\d+)|([^{},]*,[^{}]*))\}/

/** Bash's {1..30} and {a,b}, where the braces hold nothing but text. */
export function expandBraces(word: Word, shell: ShellState): Word[] {
  for (const [i, part] of word.entries()) {
    if (part.kind !== 'text' || part.quoted) continue
    const match = BRACES.exec(part.text)
    if (!match) continue
    const [from, to] = [Number(match[1]), Number(match[2])]
    const items = match[3]?.split(',')
    const length = items?.length ?? Math.abs(to - from) + 1
    shell.machine.charge(length)
    const width = /^0\d/.test(match[1] ?? '') ? match[1]!.length : 0
    const [before, after] = [part.text.slice(0, match.index), part.text.slice(match.index + match[0].length)]
    return (items ?? Array.from({ length }, (_, n) => String(from + n * Math.sign(to - from)).padStart(width, '0')))
      .map((item) => word.with(i, { ...part, text: before + item + after }))
      .flatMap((one) => expandBraces(one, shell))
  }
  return [word]
}
