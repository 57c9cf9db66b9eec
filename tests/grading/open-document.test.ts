import { describe, expect, it } from 'vitest'
import { gradebookFiles } from '../../src/grading/gradebook/write.ts'
import { parseSpreadsheet } from '../../src/grading/spreadsheet.ts'
import { createZip } from '../../src/node/archive/zip.ts'

const cell = (text: string, attributes = ''): string =>
  `<table:table-cell ${attributes}><text:p>${text}</text:p></table:table-cell>\n`
const empty = (count: number): string => `<table:table-cell table:number-columns-repeated="${count}"/>`
const row = (cells: string, count = 1): string =>
  `<table:table-row table:number-rows-repeated="${count}">${cells}</table:table-row>\n`
const sheet = (name: string, rows: string): string => `<table:table table:name="${name}">${rows}</table:table>`
const contentOf = (sheets: string): string =>
  `<?xml version="1.0"?>\n<office:document-content><office:body><office:spreadsheet>${sheets}</office:spreadsheet></office:body></office:document-content>`
const read = (content: string) => {
  const zip = createZip({ mimetype: 'application/vnd.oasis.opendocument.spreadsheet', 'content.xml': content })
  return parseSpreadsheet('a.ods', Buffer.from(zip), 'a roster')
}

describe('[GR10] an .ods file', () => {
  it('is read with its numbers, dates and repeated cells, and without its comments and padding', async () => {
    const comment = '<office:annotation><text:p>Ask them</text:p></office:annotation>'
    const rows = [
      row(['Name', 'A', 'B', 'Points', 'Submitted'].map((title) => cell(title)).join('') + empty(16_379)),
      row(empty(16_384), 2),
      row(
        `<table:table-cell>${comment}<text:p>Léarner<text:s/><text:span>O&#039;One</text:span> &amp; Co</text:p></table:table-cell>` +
          cell('-', 'table:number-columns-repeated="2"') +
          cell('12,5', 'office:value-type="float" office:value="12.5"') +
          cell('24.12.26', 'office:value-type="date" office:date-value="2026-12-24T23:59:00"'),
      ),
      row(`${cell('Learner Two')}<table:covered-table-cell/>${empty(1)}${cell('0', 'office:value="0"')}`, 2),
      row(empty(16_384), 1_048_570),
    ]
    const table = await read(contentOf(sheet('Notes', row(cell('Autumn'))) + sheet('Marks: 2026/27', rows.join(''))))
    expect(table.head).toEqual(['Name', 'A', 'B', 'Points', 'Submitted'])
    expect(table.rows).toEqual([
      { line: 4, cells: ["Léarner O'One & Co", '-', '-', 12.5, '2026-12-24T23:59:00'] },
      { line: 5, cells: ['Learner Two', '', '', 0, ''] },
      { line: 6, cells: ['Learner Two', '', '', 0, ''] },
    ])
    const written = await gradebookFiles(table, [table.head, table.rows[1]!.cells])
    expect((await parseSpreadsheet('b.xlsx', Buffer.from(written['gradebook.xlsx']!), '')).head).toEqual(table.head)
  })

  it.each([
    [contentOf(sheet('A', row(cell('x', 'table:number-columns-repeated="999999999"')))), 'more than 2000000 cells'],
    [contentOf(sheet('A', row(cell('x'), 999_999_999))), 'more than 2000000 cells'],
    [contentOf(sheet('A', row(cell('x'), 9999) + row(empty(9999) + cell('x')))), 'more than 2000000 cells'],
    ['\u0001 encrypted', 'has a password'],
    [contentOf(sheet('A', row(cell('x')))).slice(0, -9), 'cannot be read as a workbook'],
  ])('is refused with the way out if it is endless, encrypted or cut off (%#)', async (content, why) => {
    await expect(read(content)).rejects.toThrow(new RegExp(`^a.ods .*${why}.*save it as CSV`))
  })
})
