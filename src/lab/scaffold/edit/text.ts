/** Small edits of a text file that leave the rest of it, and its kind of line ending, as it is. */

/** Replaces a range. Line breaks in `inserted` become those of the file. */
export const splice = (text: string, from: number, to: number, inserted: string): string =>
  text.slice(0, from) + inserted.replaceAll('\n', /\r?\n/.exec(text)?.[0] ?? '\n') + text.slice(to)

export const lineStart = (text: string, at: number): number => (at === 0 ? 0 : text.lastIndexOf('\n', at - 1) + 1)

/** The offset after the line break that ends the line at `at`, or the end of the text. */
export const nextLine = (text: string, at: number): number => text.indexOf('\n', at) + 1 || text.length

export const indentAt = (text: string, at: number): string => /^[ \t]*/.exec(text.slice(lineStart(text, at)))![0]

/** Inserts whole lines at the start of a line, or at the end of a text that may lack its last line break. */
export function insertLines(text: string, at: number, lines: string): string {
  const isOpen = at === text.length && /[^\n\uFEFF]$/.test(text)
  return splice(text, at, at, `${isOpen ? '\n' : ''}${lines}\n`)
}

export const indented = (lines: string, indent: string): string => lines.replace(/^(?=.)/gm, indent)
