import { formatCsvInDialect, type Cell } from '../../grading/csv.ts'

/** A table to download. Its byte order mark makes Excel read it as UTF-8. */
export const csvResponse = (table: readonly Cell[][]): Response =>
  new Response(formatCsvInDialect({ separator: ',', marked: true, decimal: '.' }, table), {
    headers: { 'content-type': 'text/csv; charset=utf-8' },
  })
