import { readFile } from 'node:fs/promises'
import { decodeText } from '../contract/decode-text.ts'
import { tryDecodeUtf8 } from '../contract/files.ts'
import { getErrorMessage } from '../lib/error-message.ts'
import { UsageError } from '../contract/usage-error.ts'
import { parseCsv, type Cell, type Dialect, type Row } from './csv.ts'
import { openDocumentSheets, type Sheet } from './open-document.ts'

/** A gradebook, a roster or a table of times, from a CSV file or a workbook. */
export interface Table {
  file: string
  head: string[]
  /** The rows below the headings. Each has as many cells as `head`. */
  rows: Row[]
  /** The rows above the headings, such as a title. */
  above: Row[]
  dialect: Dialect
  /** The name of the sheet, if the table is from a workbook. */
  sheet?: string
}

/**
 * A cell as a person reads it: without surrounding space, with ordinary spaces, and without a spreadsheet's text mark.
 */
export const readCellText = (cell: Cell | undefined): string =>
  String(cell ?? '')
    .normalize()
    .replace(/[\u200b\ufeff]/g, '')
    .replace(/\s+/g, ' ')
    .trim()
    .replace(/^'/, '')

/** Reads 1,000.50, 1.000,50 and 1 000,50 alike. Returns NaN for anything else. */
export function parseCellNumber(cell: Cell | undefined): number {
  const text = readCellText(cell).replaceAll(' ', '')
  return /^-?[\d.,]*\d$/.test(text) ? Number(text.replace(/[.,](?=.*[.,])/g, '').replace(',', '.')) : NaN
}

/** `what`: the table that is expected, for messages, such as "the gradebook that Moodle or Canvas has exported". */
export async function readTable(file: string, what: string): Promise<Table> {
  const bytes = await readFile(file).catch((error: NodeJS.ErrnoException) => {
    throw new UsageError(
      `${file}: ${error.code === 'ENOENT' ? 'there is no such file' : `it cannot be read (${error.code})`}. Give ${what}.`,
    )
  })
  return parseSpreadsheet(file, bytes, what)
}

/** Reads the content of a file with the name `file`. */
export async function parseSpreadsheet(file: string, bytes: Buffer, what: string): Promise<Table> {
  const isZip = bytes.toString('hex', 0, 4) === '504b0304'
  if (bytes.toString('hex', 0, 4) === 'd0cf11e0' || (!isZip && bytes.includes('opendocument.spreadsheet'))) {
    throw new UsageError(`${file} is an .xls or .fods file, or has a password. Save it as .xlsx, .ods or CSV.`)
  }
  const table = isZip ? await fromWorkbook(file, bytes) : fromCsv(file, bytes)
  if (table.rows.length === 0 || table.head.length === 0) {
    throw new UsageError(`${file} is not ${what}: it needs a row of headings, and below it a row for each learner.`)
  }
  return table
}

const SEPARATORS: Record<string, string> = { ',': 'commas', ';': 'semicolons', '\t': 'tabs' }

export function fromCsv(file: string, bytes: Uint8Array): Table {
  const whole = decodeText(bytes)
  // Tables are written as UTF-8, so one that was in another encoding needs the mark too.
  const marked = whole !== tryDecodeUtf8(bytes)
  // Excel takes such a first line as the name of the separator.
  const text = whole.replace(/^"?sep=."?[,;\t]*(?=\r?\n)/i, '')
  const tables = Object.keys(SEPARATORS).map((separator) =>
    tableOf(file, parseCsv(text, separator), { separator, marked, decimal: '.' }),
  )
  const table = chooseSeparator(tables)
  const numbers = table.rows.flatMap(({ cells }) => cells.map(readCellText))
  const count = (pattern: RegExp): number => numbers.filter((cell) => pattern.test(cell)).length
  const decimal = count(/^-?[\d. ]+,\d+( ?%)?$/) > count(/^-?[\d, ]+\.\d+( ?%)?$/) ? ',' : '.'
  return { ...table, dialect: { ...table.dialect, decimal } }
}

/** `tables`: one file, read with each separator. Headings count most, because names and numbers contain commas too. */
function chooseSeparator(tables: Table[]): Table {
  const isKnown = ({ head, rows }: Table): number => Number(rows.length > 0 && head.some(isKnownHeading))
  const filled = ({ rows }: Table): number => rows.flatMap(({ cells }) => cells.filter(Boolean)).length
  const byFit = (a: Table, b: Table): number =>
    isKnown(b) - isKnown(a) || b.head.length - a.head.length || (a.head.length > 1 ? filled(b) - filled(a) : 0)
  const [best, next] = tables.toSorted(byFit) as [Table, Table]
  if (best.head.length <= 1 || byFit(best, next) < 0) return best
  const [one, other] = [best, next].map(({ dialect }) => SEPARATORS[dialect.separator])
  throw new UsageError(
    `${best.file}: its columns could be separated by ${one} or by ${other}. Put each heading in double quotes, or save the table as .xlsx.`,
  )
}

async function fromWorkbook(file: string, bytes: Buffer): Promise<Table> {
  const sheets = await sheetsOf(bytes).catch((error: unknown) => {
    throw new UsageError(
      `${file} cannot be read as a workbook (${getErrorMessage(error)}). Export it again, or save it as CSV.`,
    )
  })
  const dialect: Dialect = { separator: ',', marked: true, decimal: '.' }
  const tables = sheets.map(({ sheet, rows }): Table => ({ ...tableOf(file, rows, dialect), sheet }))
  return tables.find(({ head }) => head.some(isKnownHeading)) ?? tables[0]!
}

const sheetsOf = async (bytes: Buffer): Promise<Sheet[]> => openDocumentSheets(bytes) ?? excelSheets(bytes)

async function excelSheets(bytes: Buffer): Promise<Sheet[]> {
  const { default: readWorkbook } = await import('read-excel-file/node')
  return (await readWorkbook(bytes, { trim: false })).map(({ sheet, data }) => ({
    sheet,
    rows: data
      .map((cells, i): Row => ({ line: i + 1, cells: cells.map(cellOf) }))
      .filter(({ cells }) => cells.some((cell) => cell !== '')),
  }))
}

/** A workbook's dates have no time zone. The library returns them as UTC, sometimes a millisecond early. */
const cellOf = (value: unknown): Cell =>
  value instanceof Date
    ? new Date(Math.round(value.getTime() / 1000) * 1000).toISOString().slice(0, 19)
    : typeof value === 'number'
      ? value
      : String(value ?? '')

const isKnownHeading = (cell: Cell): boolean =>
  /^(student|learner|(full |first ?|last ?|sur|user|vor|nach)?name|e-?mail([ -]adresse| address)?|identifier|login)$/i.test(
    readCellText(cell),
  )

/** People put titles and dates above a table. Its headings are the first row that is about as wide as the widest. */
function tableOf(file: string, all: Row[], dialect: Dialect): Table {
  const top = all.slice(0, 20)
  const filled = top.map(({ cells }) => cells.filter((cell) => readCellText(cell) !== '').length)
  const widest = Math.max(0, ...filled)
  const known = top.findIndex(({ cells }, i) => filled[i]! >= widest / 2 && cells.some(isKnownHeading))
  const at = known >= 0 ? known : filled.findIndex((count) => count > widest * 0.7)
  const [head, ...rows] = all.slice(Math.max(at, 0))
  const width = rows.reduce((most, { cells }) => Math.max(most, cells.length), head?.cells.length ?? 0)
  const padded = (cells: Cell[]): Cell[] => [...cells, ...Array<string>(width - cells.length).fill('')]
  // Some programs export an empty first column.
  const first = Math.max(
    0,
    padded(head?.cells ?? []).findIndex((cell, i) => cell !== '' || rows.some(({ cells }) => (cells[i] ?? '') !== '')),
  )
  const cut = (cells: Cell[]): Cell[] => padded(cells).slice(first)
  return {
    file,
    dialect,
    head: cut(head?.cells ?? []).map(String),
    rows: rows.map(({ line, cells }) => ({ line, cells: cut(cells) })),
    above: all.slice(0, Math.max(at, 0)),
  }
}
