import type { Cell } from '../csv.ts'
import type { Layout } from '../roster/layout.ts'
import { parseCellNumber, readCellText, type Table } from '../spreadsheet.ts'

/** What the gradebook needs to know of a lesson. `column` and `outOf` are the instructor's. */
export interface Assignment {
  id: string
  title: string
  pointsMax: number
  column?: string
  outOf?: number
}

/** A column of grades, and what full marks are in it. Without `index`, it is yet to be added. */
export interface Column {
  index?: number
  title: string
  maximum: number
}

/** Moodle's default for a new grade item. */
const MOODLE_MAXIMUM = 100

/** [GR6] Finds a lesson's column and its scale. Returns why not, if either is in doubt. */
export function findGradeColumn(
  table: Table,
  layout: Layout,
  { title, pointsMax, column, outOf }: Assignment,
): Column | string {
  const heads = table.head.map((head) => readCellText(head).normalize('NFKC'))
  const wanted = readCellText(column ?? title)
    .normalize('NFKC')
    .toLowerCase()
  const kindless = (head: string): string => head.replace(/\s*\([^()]*\)$/, '')
  const isCalled = (head: string): boolean =>
    [head, kindless(head)].some((text) => text.toLowerCase() === wanted || text.toLowerCase().endsWith(`: ${wanted}`))
  const called = heads.map((_, i) => i).filter((i) => !layout.names.includes(i) && isCalled(heads[i]!))
  if (called.length === 0) {
    if (column !== undefined)
      return `it has no column "${column}". Its columns are: ${heads.filter((_, i) => !layout.names.includes(i)).join(', ')}`
    return { title, maximum: outOf ?? (layout.kind === 'canvas' ? pointsMax : MOODLE_MAXIMUM) }
  }

  // Moodle can export an item as points, percentage, letter and feedback, but imports only points.
  const holdsPoints = (i: number): boolean =>
    layout.kind === 'canvas' ||
    (!/\((percentage|letter|feedback)\)$/i.test(heads[i]!) &&
      layout.people.every(
        ({ cells }) =>
          ['', '-'].includes(readCellText(cells[i])) || isExcused(cells[i]) || !Number.isNaN(parseCellNumber(cells[i])),
      ))
  const [index, ...others] = called.filter(holdsPoints)
  if (index === undefined) return `the column "${heads[called[0]!]}" has no points. Export the grades as "Real"`
  if (others.length > 0)
    return `${[index, ...others].map((i) => `"${heads[i]}"`).join(' and ')} all match. Choose one with --column, or as \`column\` in grading.yaml`
  const head = heads[index]!
  const stated = layout.maxima ? parseCellNumber(layout.maxima.cells[index]) : NaN
  if (stated > 0 && outOf !== undefined && outOf !== stated)
    return `the column "${head}" is out of ${stated}, not out of ${outOf}. Correct one of the two`
  // A heading that is just the title was added by an earlier run, on the default scale.
  const isOurs = layout.kind === 'other' && head === kindless(head)
  const maximum = stated > 0 ? stated : (outOf ?? (isOurs ? MOODLE_MAXIMUM : undefined))
  if (maximum === undefined)
    return `the maximum of the column "${head}" is unknown. Set it with --out-of N, or as \`out_of\` in grading.yaml`
  const above = layout.people.find(({ cells }) => parseCellNumber(cells[index]) > maximum)
  if (above && !(stated > 0))
    return `line ${above.line} has ${above.cells[index]} in the column "${head}", so its maximum cannot be ${maximum}. Set the maximum with --out-of N`
  return { index, title: head, maximum }
}

/** Moodle's worksheet has the grade just before its maximum. Source: mod/assign/gradingtable.php */
export function worksheetColumn({ head, rows }: Table): Column | string {
  const named = head.findIndex((title) => /^maximum grade$/i.test(readCellText(title)))
  const isMaximum = (i: number): boolean =>
    rows.every(({ cells }) => parseCellNumber(cells[i]) > 0 && cells[i] === rows[0]!.cells[i])
  const status = head.findIndex((title) => /^(status|statut|estado|stato)$/i.test(readCellText(title)))
  const at = named >= 0 ? named : head.findLastIndex((_, i) => i > status + 1 && isMaximum(i))
  if (at < 0 || !isMaximum(at))
    return 'it has no maximum grade, so the assignment is probably graded on a scale. Set its grade type to "Point" in Moodle'
  return { index: at - 1, title: readCellText(head[at - 1]), maximum: parseCellNumber(rows[0]!.cells[at]) }
}

/** "No" in the languages in which a worksheet is recognised. */
const NO = /^(no|nein|non|não|nee|nej|nei)$/i

/**
 * [GR10] Whether Moodle ignores this row of a worksheet. "Grade can be changed" follows the grade and its maximum, or
 * the state of the marking workflow. Source: mod/assign/gradingtable.php
 */
export const isLocked = (cells: readonly Cell[], grade: number): boolean =>
  cells.slice(grade + 2, grade + 4).some((cell) => NO.test(readCellText(cell)))

export const isExcused = (cell: string | number | undefined): boolean => /^(ex|excused)$/i.test(readCellText(cell))
