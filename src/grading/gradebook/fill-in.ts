import { roundPoints } from '../best-attempt.ts'
import type { Cell, Row } from '../csv.ts'
import { formatTruncatedList } from '../intake/unused-inputs.ts'
import type { Results } from '../results.ts'
import { detectTableLayout, participantNumber } from '../roster/layout.ts'
import type { Learner } from '../roster/match-uploads.ts'
import { parseCellNumber, readCellText, type Table } from '../spreadsheet.ts'
import { findGradeColumn, isExcused, isLocked, worksheetColumn, type Assignment, type Column } from './columns.ts'
import type { WrittenGrades } from './written-grades.ts'

export interface FilledGradebook {
  /** The headings, then the rows. */
  rows: Cell[][]
  /** The learners with a grade who have no row. */
  unmatched: string[]
  /** Grades that could not be written. */
  problems: string[]
  notes: string[]
  /** Includes those of earlier runs. */
  written: WrittenGrades
}

/**
 * Canvas reads columns with these names as its own totals. Older versions accept them only at the end (canvas-lms,
 * lib/gradebook_importer.rb).
 */
const TOTAL = /(Current|Final|Override) (Score|Points|Grade)/

/**
 * [GR6] Writes each lesson's grades into its column of the gradebook, or into a new one. Changes nothing else, and
 * replaces a grade only with an override, or if it is among the `earlier` ones.
 */
export function writeGradesIntoTable(
  table: Table,
  { standings, excused }: Pick<Results, 'standings' | 'excused'>,
  assignments: readonly Assignment[],
  learners: readonly Learner[],
  earlier: WrittenGrades = [],
): FilledGradebook {
  const written = new Map(earlier.map((one) => [JSON.stringify(one), one]))
  const layout = detectTableLayout(table)
  const isCanvas = layout.kind === 'canvas'
  const head: Cell[] = [...table.head]
  const cells = new Map<Row | undefined, Cell[]>(table.rows.map((row) => [row, [...row.cells]]))
  const addedMaxima = isCanvas && !layout.maxima ? [head.map((_, i): Cell => (i === 0 ? 'Points Possible' : ''))] : []
  const rows = [head, ...addedMaxima, ...cells.values()]
  const maxima = addedMaxima[0] ?? cells.get(layout.maxima)
  const rowOf = new Map(learners.map(({ name, person }) => [name, cells.get(person?.rows.get(table))]))
  const problems: string[] = []
  const notes =
    table.above.length > 0
      ? [`The lines above the headings of ${table.file} were left out, because platforms cannot import them.`]
      : []

  const graded = assignments.filter(({ id }) => [...standings, ...excused].some(({ lesson }) => lesson === id))
  const forWorksheet = layout.kind === 'worksheet' ? lessonsOfWorksheet(table, graded, learners) : undefined
  if (forWorksheet && forWorksheet.length > 1) {
    problems.push(
      `${table.file} is the worksheet of one assignment, but there are grades for ${formatTruncatedList(forWorksheet.map(({ id }) => id))}. Choose one with --lesson.`,
    )
  }
  const chosen = forWorksheet ? (forWorksheet.length === 1 ? forWorksheet : []) : graded
  const columns = chosen.map((assignment) => ({
    assignment,
    column: forWorksheet ? worksheetColumn(table) : findGradeColumn(table, layout, assignment),
  }))
  // New columns go to the right of all others that get grades, so they move none of those.
  let end = isCanvas ? table.head.findLastIndex((title) => title !== '' && !TOTAL.test(title)) + 1 : head.length
  const add = ({ title, maximum }: Column): number => {
    for (const row of rows) row.splice(end, 0, row === head ? title : row === maxima ? maximum : isCanvas ? '' : '-')
    return end++
  }
  for (const {
    assignment: { id, pointsMax },
    column,
  } of columns) {
    const isShared =
      typeof column !== 'string' &&
      column.index !== undefined &&
      columns.some(
        (other) =>
          other.assignment.id !== id && typeof other.column !== 'string' && other.column.index === column.index,
      )
    if (typeof column === 'string' || isShared) {
      problems.push(
        `The grades of ${id} are not in the gradebook: ${typeof column === 'string' ? column : `"${column.title}" is the column of another lesson too`}.`,
      )
      continue
    }
    const index = column.index ?? add(column)
    const [kept, foreign, locked]: [string[], string[], string[]] = [[], [], []]
    for (const { learner, points, pointsMax: most, override } of standings.filter(({ lesson }) => lesson === id)) {
      const row = rowOf.get(learner)
      const grade = roundPoints((points / (most || 1)) * column.maximum)
      if (!row) continue
      const before = parseCellNumber(row[index])
      const isFree =
        ['', '-'].includes(readCellText(row[index])) ||
        before === grade ||
        written.has(JSON.stringify([id, learner, before]))
      if (isExcused(row[index])) kept.push(learner)
      else if (!isFree && !override) {
        const same = Number.isNaN(before) ? '' : `, which is {points: ${roundPoints((before * most) / column.maximum)}}`
        foreign.push(`${learner} (${row[index]} instead of ${grade}${same})`)
      } else {
        if (forWorksheet && isLocked(row, index) && before !== grade) locked.push(learner)
        row[index] = grade
        written.set(JSON.stringify([id, learner, grade]), [id, learner, grade])
      }
    }
    if (locked.length > 0)
      problems.push(
        `${id}: Moodle will ignore the new grades of ${formatTruncatedList(locked, 10)}, because their grades are locked or overridden in Moodle's gradebook (an import under Grades counts as an override). Remove the lock or override and download the worksheet again, or pass the gradebook's export as --gradebook.`,
      )
    const absent = excused
      .filter(({ lesson, learner }) => lesson === id && rowOf.get(learner))
      .map(({ learner }) => learner)
    if (isCanvas) for (const learner of absent) rowOf.get(learner)![index] = 'EX'
    else if (absent.length > 0)
      notes.push(
        `${id}: Moodle cannot import excused grades. Exclude the grade in Moodle for ${formatTruncatedList(absent, 10)}.`,
      )
    const scale =
      column.maximum === pointsMax ? `out of ${pointsMax}` : `scaled from ${pointsMax} to ${column.maximum} points`
    notes.push(
      `${id}: the grades are in the ${column.index === undefined ? 'new ' : ''}column "${column.title}", ${scale}.${column.index === undefined ? ' To use an existing one, name it with --column or in grading.yaml.' : ''}`,
    )
    if (kept.length > 0) notes.push(`${id}: left as excused in the gradebook: ${formatTruncatedList(kept, 10)}.`)
    if (foreign.length > 0)
      problems.push(
        `${id}: the gradebook already has different grades, which were left as they are: ${formatTruncatedList(foreign, 10)}. To keep one, set those points as an override in grading.yaml. To replace it, empty its cell in ${table.file}.`,
      )
  }
  const unmatched = [
    ...new Set(standings.filter(({ lesson }) => chosen.some(({ id }) => id === lesson)).map(({ learner }) => learner)),
  ].filter((learner) => !rowOf.get(learner))
  return { rows, unmatched, problems, notes, written: [...written.values()] }
}

/** The lessons that were submitted to a worksheet's assignment, or all of them if no upload has one of its numbers. */
function lessonsOfWorksheet(
  { rows }: Table,
  graded: readonly Assignment[],
  learners: readonly Learner[],
): readonly Assignment[] {
  const numbers = new Set(rows.map(({ cells }) => participantNumber(readCellText(cells[0]))))
  const own = learners
    .flatMap(({ submissions }) => submissions)
    .filter(({ uploads }) => uploads[0]!.owner.platform === 'moodle' && numbers.has(uploads[0]!.owner.number))
  const lessons = new Set(own.flatMap(({ found }) => found.map(({ lesson }) => lesson)))
  return lessons.size === 0 ? graded : graded.filter(({ id }) => lessons.has(id))
}
