import { tryDecodeUtf8 } from '../contract/files.ts'

/** A number is a cell of a workbook, or a grade that is yet to be written in the file's notation. */
export type Cell = string | number

/** A row with the line of the file on which it begins. */
export interface Row {
  line: number
  cells: Cell[]
}

export interface Dialect {
  separator: string
  /** Whether the file begins with a byte order mark, by which Excel recognises UTF-8. */
  marked: boolean
  /** The decimal separator of numbers. */
  decimal: '.' | ','
}

const MARK = '\ufeff'
export const SEPARATORS = [',', ';', '\t']

/**
 * Decodes text as spreadsheets and editors save it: UTF-8 with or without a byte order mark, Windows-1252 or UTF-16.
 */
export function decodeText(bytes: Uint8Array): { text: string; marked: boolean } {
  const wide =
    bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf-16le' : bytes[0] === 0xfe && bytes[1] === 0xff ? 'utf-16be' : null
  const utf8 = tryDecodeUtf8(bytes)
  const text = utf8 ?? new TextDecoder(wide ?? 'windows-1252').decode(bytes)
  return { text: text.replace(MARK, ''), marked: utf8 === null || text.startsWith(MARK) }
}

/**
 * Follows RFC 4180, and leaves out empty rows. A misplaced quote is treated as text, so that it does not affect other
 * lines.
 */
export function parseCsv(text: string, separator: string): Row[] {
  const field = new RegExp(`(?: *"([^"]*(?:""[^"]*)*)" *|([^${separator}\r\n]*))(${separator}|\r\n|\r|\n|$)`, 'y')
  const rows: Row[] = []
  let line = 1
  let row: Row = { line, cells: [] }
  for (let match = field.exec(text); match !== null; match = field.exec(text)) {
    const [whole, quoted, bare = '', end] = match
    row.cells.push(quoted?.replaceAll('""', '"') ?? bare)
    line += whole.match(/\r\n|\r|\n/g)?.length ?? 0
    if (end === separator) continue
    if (row.cells.some((cell) => String(cell).trim() !== '')) rows.push(row)
    row = { line, cells: [] }
    if (end === '') break
  }
  return rows
}

/** Spreadsheets read a cell that begins like this as a formula. A ' in front makes it text. */
const FORMULA = /^[=+\-@\t\r]/
/** Matches negative numbers, and the dash that means no grade. They are not formulas. */
const NUMBER = /^[-+]?[\d.,]*( ?%)?$/

const asText = (text: string): string => (FORMULA.test(text) ? `'${text}` : text)
const quoted = (text: string, separator: string): string =>
  text.includes(separator) || /["\n\r]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text

export const csvCell = (value: Cell): string => (typeof value === 'number' ? String(value) : quoted(asText(value), ','))
export const csvText = (rows: readonly Cell[][]): string =>
  rows.map((row) => `${row.map(csvCell).join(',')}\r\n`).join('')

/** Writes rows in the dialect in which they were read, except that formulas become text. */
export function formatCsvInDialect({ separator, marked, decimal }: Dialect, rows: readonly Cell[][]): string {
  const textOf = (cell: Cell): string =>
    typeof cell === 'number' ? String(cell).replace('.', decimal) : NUMBER.test(cell) ? cell : asText(cell)
  return (
    (marked ? MARK : '') +
    rows.map((row) => `${row.map((cell) => quoted(textOf(cell), separator)).join(separator)}\r\n`).join('')
  )
}
