import type { RosterEntry, RosterImport } from '../../contract/school-teach.ts'
import { UsageError } from '../../contract/usage-error.ts'
import { detectTableLayout } from '../../grading/roster/layout.ts'
import { readFullName } from '../../grading/roster/roster.ts'
import { parseSpreadsheet, readCellText, type Table } from '../../grading/spreadsheet.ts'
import { LIMITS } from '../limits.ts'

export type NewRosterEntry = Omit<RosterEntry, 'id'>

const MAX_ROSTER_ENTRIES = 5000

const EMAIL = /^[^\s@]+@[^\s@]+\.[^\s@]+$/
/** Headings of a student number, the likeliest first. Canvas's own ID means nothing to a registrar. */
const NUMBER_HEADINGS = [
  /sis user id|(student|matri[ck]ul?\w*|matrikel|registration|enrol+ment|candidate|id)\W*(id|no|nr|num)/,
  /\b(sid|uin|uid|nid|emplid|puid|pid)\b|étudiant|matr[ií]cula|studentnummer/,
  /\bid\b|num|\bn[or]\b/,
  /login|user/,
]

/** The columns that the instructor has chosen, counted from 0. Null: the roster has no such column. */
export type ChosenColumns = Partial<Record<'studentNumber' | 'email', number | null | undefined>>

function columnsOf({ head, rows }: Table, ids: readonly number[]): { number?: number; email?: number } {
  const values = (i: number): string[] => rows.map(({ cells }) => readCellText(cells[i])).filter((text) => text !== '')
  const filled = ids.filter((i) => values(i).length > 0)
  const email = filled.find((i) => values(i).filter((text) => EMAIL.test(text)).length > values(i).length / 2)
  const others = filled.filter((i) => i !== email && !/phone|tel\b|mobile|room|group|section/i.test(head[i]!))
  const titled = NUMBER_HEADINGS.flatMap((pattern) =>
    others.filter((i) => pattern.test(readCellText(head[i]).toLowerCase().replaceAll('_', ' '))),
  )
  return { ...(titled[0] !== undefined && { number: titled[0] }), ...(email !== undefined && { email }) }
}

/** [SC63] Reads a class's roster from a CSV file or a workbook. Throws a UsageError that names the file and the line. */
export async function readRoster(
  file: string,
  bytes: Buffer,
  chosen: ChosenColumns = {},
): Promise<Pick<RosterImport, 'columns' | 'headings' | 'read' | 'notes'> & { people: NewRosterEntry[] }> {
  const table = await parseSpreadsheet(file, bytes, 'a roster')
  const layout = detectTableLayout(table)
  if (layout.people.length > MAX_ROSTER_ENTRIES)
    throw new UsageError(`${file} has ${layout.people.length} rows, and a roster can have up to ${MAX_ROSTER_ENTRIES}.`)
  if (layout.names.length === 0)
    throw new UsageError(`${file} has no column of names. Use the heading Name, or First name and Last name.`)
  if (table.head.some((heading) => EMAIL.test(readCellText(heading)) || /^\d{4,}$/.test(readCellText(heading))))
    throw new UsageError(`${file} has no headings. Add a first row such as: Name, Student number, Email.`)
  const guessed = columnsOf(table, layout.ids)
  const choose = (own: number | null | undefined, guess: number | undefined): number | undefined => {
    if (own != null && own >= table.head.length) throw new UsageError(`${file} has no column ${own + 1}.`)
    return own === undefined ? guess : (own ?? undefined)
  }
  const [number, email] = [choose(chosen.studentNumber, guessed.number), choose(chosen.email, guessed.email)]
  const [people, notes, seen] = [
    [] as NewRosterEntry[],
    [] as string[],
    new Map<string, { line: number; person: NewRosterEntry }>(),
  ]
  for (const { line } of layout.totals ?? []) notes.push(`${file}, line ${line} is a total, and was left out.`)
  for (const row of layout.people) {
    const place = `${file}, line ${row.line}`
    const cell = (i: number | undefined): string =>
      i === undefined ? '' : readCellText(row.cells[i]).replace(/^-$/, '')
    const person = { name: readFullName(row, layout), studentNumber: asWholeNumber(cell(number)), email: cell(email) }
    if (Object.values(person).some((text) => text.length > LIMITS.name || /\p{Cc}|\p{Cs}/u.test(text)))
      throw new UsageError(
        `${place}: a value has control characters, or more than ${LIMITS.name} characters. Correct it.`,
      )
    if (/^\d[.,]\d+E\+\d+$/i.test(person.studentNumber))
      throw new UsageError(
        `${place}: the spreadsheet has rounded the number to ${person.studentNumber}. Format that column as text, and fill it in again.`,
      )
    const ids = [person.studentNumber, person.email].filter((id) => id !== '')
    const twin = ids.map((id) => seen.get(idKey(id))).find((one) => one !== undefined)
    if (person.name === '') notes.push(`${place} has no name, and was left out.`)
    else if (twin?.person.name === person.name) notes.push(`${place} repeats line ${twin.line}, and was left out.`)
    else if (twin)
      throw new UsageError(
        `${place} has the same student number or email address as line ${twin.line}. Correct one of them.`,
      )
    else {
      if (ids.length === 0 && (number ?? email) !== undefined)
        notes.push(`${place} has no student number and no email address.`)
      if (person.email !== '' && !EMAIL.test(person.email))
        notes.push(
          `${place} has “${person.email}”, which is not an email address. Correct it, and import the file again.`,
        )
      for (const id of ids) seen.set(idKey(id), { line: row.line, person })
      people.push(person)
    }
  }
  if (number === undefined && email !== undefined && chosen.studentNumber === undefined)
    notes.push(`No column of ${file} was recognised as the student number. If there is one, choose it.`)
  if ((number ?? email) === undefined)
    notes.push(`${file} has no Student number or Email column, so learners can be matched only by their names.`)
  const heading = (...some: (number | undefined)[]): string =>
    some.flatMap((i) => (i === undefined ? [] : [readCellText(table.head[i])])).join(', ')
  return {
    people,
    notes,
    headings: table.head.map(readCellText),
    read: { studentNumber: number ?? null, email: email ?? null },
    columns: { name: heading(...layout.names), studentNumber: heading(number), email: heading(email) },
  }
}

/** A spreadsheet that takes a student number for a quantity gives it decimals, or separates its thousands. */
const asWholeNumber = (id: string): string =>
  /^\d{1,3}([,.'’ ])\d{3}(\1\d{3})*([.,]0{1,2})?$|^\d{4,}[.,]0{1,2}$/.test(id)
    ? id.replace(/[.,]0{1,2}$/, '').replaceAll(/\D/g, '')
    : id

/** A number or an address as it is compared. Spreadsheets drop leading zeros, and people type spaces. */
export const idKey = (id: string): string =>
  asWholeNumber(id.normalize('NFKC').trim())
    .toLowerCase()
    .replaceAll(/\s/g, '')
    .replace(/^0+(?=\d+$)/, '')
