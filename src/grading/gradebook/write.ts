import { unzipSync } from 'fflate'
import { createZip } from '../../node/archive/zip.ts'
import { formatCsvInDialect, type Cell } from '../csv.ts'
import type { Table } from '../spreadsheet.ts'

export const GRADEBOOK_FILES = ['gradebook.csv', 'gradebook.xlsx'] as const

/**
 * Writes a gradebook in the form in which it came, though any workbook becomes .xlsx. A workbook also gets a CSV file,
 * the only kind that Canvas and Moodle import.
 */
export async function gradebookFiles(
  { dialect, sheet }: Table,
  rows: readonly Cell[][],
): Promise<Record<string, string | Uint8Array>> {
  const [csv, xlsx] = GRADEBOOK_FILES
  if (sheet === undefined) return { [csv]: formatCsvInDialect(dialect, rows) }
  const { default: writeWorkbook } = await import('write-excel-file/node')
  const workbook = await writeWorkbook(
    rows.map((row) => row.map((cell) => (cell === '' ? null : cell))),
    // An .ods file allows names that Excel does not.
    { sheet: sheet.replaceAll(/[[\]/\\:*?]/g, ' ').slice(0, 31) || 'Grades' },
  ).toBuffer()
  return { [csv]: formatCsvInDialect(dialect, rows), [xlsx]: repacked(workbook) }
}

/** Gives the files in a workbook a fixed time, so that the same grades give the same bytes. */
const repacked = (workbook: Uint8Array): Uint8Array =>
  createZip(Object.fromEntries(Object.entries(unzipSync(workbook)).sort(([a], [b]) => (a < b ? -1 : 1))))
