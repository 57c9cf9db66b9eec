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
