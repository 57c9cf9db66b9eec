import type { Row } from '../csv.ts'
import { readCellText, type Table } from '../spreadsheet.ts'

/** Which platform has exported a table, and which of its columns say who a row is about. */
export interface Layout {
  /** `worksheet` is Moodle's grading worksheet of one assignment. `other` includes Moodle's gradebook. */
  kind: 'canvas' | 'worksheet' | 'other'
  /** The columns that make up the name, given name first. */
  names: number[]
  /** The columns that may identify a person, such as a login or an address. */
  ids: number[]
  /** The rows that are about people. */
  people: Row[]
  /** The rows that sum up the others. */
  totals?: Row[]
  /** Canvas's row with the maximum of each column. */
  maxima?: Row
}

const GIVEN = /^(first ?name|given ?name|forename|vorname|prénom|nombre|voornaam)$/
const FAMILY = /^(last ?name|family ?name|surname|nachname|nom( de famille)?|apellidos?(\(s\))?|achternaam)$/
const FULL =
  /^((full|student|learner|display) ?)?name$|^(student|learner|vollständiger name|nom complet|nombre completo)$/

/** Spreadsheets' tables and registrars' reports end with such a row. */
const SUMMARY = /^((grand|sub) ?)?(totals?|sum(me|a)?|count|average|mean|gesamt(ergebnis|summe)?|totaal)\b[\s:\d]*$/i

function isTotal({ cells }: Row): boolean {
  const texts = cells.map(readCellText)
  return SUMMARY.test(texts.find(Boolean) ?? '') && !texts.some((text) => text.includes('@'))
}

/** "Participant 17" in any language. Source: Moodle, mod/assign/gradingtable.php, col_recordid */
export const participantNumber = (cell: string): string | undefined => /^\p{L}[^\d@]*?(\d+)$/u.exec(cell)?.[1]

export function detectTableLayout({ head, rows }: Table): Layout {
  const titles = head.map((title) => readCellText(title).toLowerCase().replaceAll('_', ' '))
  const columns = titles.map((_, i) => i)
  const find = (pattern: RegExp): number => titles.findIndex((title) => pattern.test(title))

  // Source: canvas-lms, lib/gradebook_importer.rb
  const isSplit = titles[0] === 'lastname' && titles[1] === 'firstname'
  if (titles[isSplit ? 2 : 1] === 'id' && (isSplit || titles[0]!.includes('student'))) {
    const id = isSplit ? 2 : 1
    const ids = columns.filter((i) => i === id || /^(sis (user|login) id|integration id)$/.test(titles[i]!))
    const maxima = rows.find(({ cells }) => /points possible/i.test(readCellText(cells[0])))
    const people = rows.filter((row) => row !== maxima && [0, ...ids].some((i) => readCellText(row.cells[i]) !== ''))
    return { kind: 'canvas', names: isSplit ? [1, 0] : [0], ids, people, maxima }
  }

  const status = find(/^(status|statut|estado|stato)$/)
  const prefixes = new Set(rows.map(({ cells }) => readCellText(cells[0]).replace(/\d+$/, '')))
  if (
    status > 0 &&
    head.length >= 6 &&
    prefixes.size === 1 &&
    rows.every(({ cells }) => participantNumber(readCellText(cells[0])))
  ) {
    return { kind: 'worksheet', names: status > 1 ? [1] : [], ids: columns.slice(2, status), people: rows }
  }

  // Moodle's headings are in the user's language, but those of grades end with their kind: "Quiz 1 (Real)".
  const isGraded = (title: string): boolean => title.endsWith(')') && !FAMILY.test(title)
  const graded = titles.findIndex(isGraded)
  const isId = (i: number): boolean => /login|user|\bid|mail|github|folder|file/.test(titles[i]!)
  const personal = columns.filter((i) => graded < 0 || i < graded || (isId(i) && !isGraded(titles[i]!)))
  const isText = (i: number): boolean => rows.every(({ cells }) => !/[\d@]/.test(readCellText(cells[i])))
  const [given, family, full] = [find(GIVEN), find(FAMILY), find(FULL)]
  const names =
    given >= 0 && family >= 0
      ? [given, family]
      : given >= 0 && full >= 0
        ? [given, full]
        : full >= 0
          ? [full]
          : personal.slice(0, 2).filter((i) => isText(i) && !isId(i))
  const ids = personal.filter((i) => !names.includes(i))
  return { kind: 'other', names, ids, people: rows.filter((row) => !isTotal(row)), totals: rows.filter(isTotal) }
}
