import type { SourceProblem } from '../../contract/lab.ts'
import { UsageError } from '../../contract/usage-error.ts'
import type { Row } from '../csv.ts'
import type { LessonNames } from '../intake/lesson-names.ts'
import type { Owner } from '../intake/owner-from-file-name.ts'
import { formatTruncatedList } from '../intake/unused-inputs.ts'
import { detectTableLayout, participantNumber } from '../roster/layout.ts'
import type { Learner, Learners } from '../roster/match-uploads.ts'
import { readCellText, type Table } from '../spreadsheet.ts'
import { detectDateOrder, readTime, type WrittenTime } from './dates.ts'

/** What a table says about one submission. */
export interface ListedTime {
  source: 'table' | 'worksheet'
  time: WrittenTime
  /** Whether Moodle calls it late; undefined if the worksheet is not in English. */
  isMarkedLate?: boolean
  /** An extension granted in Moodle. */
  extension?: WrittenTime
  /** The extra time that a school gave to a sitting. */
  extraMinutes?: number
}

export const EXTRA_MINUTES = 'extra minutes'
const EXAMPLE = 'Write it like 2026-12-24 23:59, or with a time zone: 2026-12-24 23:59+01:00.'

/** [GR4] When learners have submitted, by Moodle's grading worksheets and by the instructor's own tables. */
export class SubmissionTimes {
  /** For each table with rows that name nobody in the class, a sentence that lists them. */
  readonly unmatched: string[] = []
  readonly #byParticipant = new Map<string, ListedTime>()
  readonly #byLearner = new Map<Learner, Map<string, ListedTime>>()

  readonly #deadline: number | undefined

  /** `deadline`: any of the course's, for dates without a year. */
  constructor(tables: readonly Table[], learners: Learners, lessons: LessonNames, deadline?: number) {
    this.#deadline = deadline
    for (const table of tables) {
      const problems: SourceProblem[] = []
      const complain = ({ line }: Row, message: string, help: string): void => {
        problems.push({ file: table.file, line, key: '', message, help })
      }
      if (detectTableLayout(table).kind === 'worksheet') this.#addWorksheet(table, complain)
      else this.#addTable(table, learners, lessons, complain)
      if (problems.length > 0) throw new UsageError(`${table.file} cannot be used:`, problems.slice(0, 10))
    }
  }

  /** The instructor's own table comes first, so that it can correct a platform. */
  of(learner: Learner, lesson: string, { platform, number }: Owner): ListedTime | undefined {
    const own = this.#byLearner.get(learner)
    return own?.get(lesson) ?? own?.get('') ?? (platform === 'moodle' ? this.#byParticipant.get(number) : undefined)
  }

  /** The time of submission is the first column of times, and that of grading the second. */
  #addWorksheet(table: Table, complain: Complain): void {
    const titles = table.head.map((title) => readCellText(title).toLowerCase())
    const named = titles.indexOf('last modified (submission)')
    const column = named >= 0 ? named : titles.findIndex((title) => title.endsWith(')'))
    const status = titles.indexOf('status')
    for (const [row, time] of timesIn(table, column, complain, this.#deadline)) {
      const state = readCellText(row.cells[status])
      const extension = readTime(/Extension granted until:(.*?\d:\d\d(?: [AP]M)?)/i.exec(state)?.[1] ?? '') ?? undefined
      const isMarkedLate = named >= 0 ? /\blate\b/.test(state) : undefined
      this.#byParticipant.set(participantNumber(readCellText(row.cells[0]))!, {
        source: 'worksheet',
        time,
        isMarkedLate,
        extension,
      })
    }
  }

  #addTable(table: Table, learners: Learners, lessons: LessonNames, complain: Complain): void {
    const titles = table.head.map((title) => readCellText(title).toLowerCase())
    const hasTimes = (i: number): boolean => table.rows.some(({ cells }) => /\d:\d\d/.test(readCellText(cells[i])))
    const timed = titles.map((_, i) => i).filter(hasTimes)
    const [column, ...others] = timed.length > 1 ? timed.filter((i) => /submi|handed/.test(titles[i]!)) : timed
    if (column === undefined || others.length > 0) {
      throw new UsageError(
        `${table.file} needs one column with dates and times of day. Call it "submitted". ${EXAMPLE}`,
      )
    }
    const lessonColumn = titles.indexOf('lesson')
    const { names, ids } = detectTableLayout(table)
    const unknown: string[] = []
    for (const [row, time] of timesIn(table, column, complain, this.#deadline)) {
      const texts = [
        ...ids
          .filter(
            (i) =>
              !timed.includes(i) &&
              i !== lessonColumn &&
              /login|user|id\b|identifier|mail|folder|file|repo|learner|student/.test(titles[i]!),
          )
          .map((i) => readCellText(row.cells[i])),
        names.map((i) => readCellText(row.cells[i])).join(' '),
        readCellText(row.cells[0]),
      ]
      const found = texts.map(learners.named)
      const [learner] = found.find(({ length }) => length === 1) ?? []
      const extra = readCellText(row.cells[titles.indexOf(EXTRA_MINUTES)])
      if (!/^\d*$/.test(extra))
        complain(row, `"${extra}" is not a number of minutes`, 'Write a whole number, such as 30.')
      const listed: ListedTime = { source: 'table', time, ...(extra !== '' && { extraMinutes: Number(extra) }) }
      const named = readCellText(row.cells[lessonColumn])
      const [lesson = '', ...more] = lessons.within(named)
      if (named !== '' && (lesson === '' || more.length > 0))
        complain(
          row,
          `the course has no lesson "${named}"`,
          "Write the name of the lesson's folder. If it is a class's own lesson, add it to the course (docs/teaching/GRADING.md).",
        )
      else if (!learner && found.some(({ length }) => length > 1))
        complain(row, 'this row could refer to several learners', 'Write a login or an address.')
      else if (!learner) unknown.push(`${texts.at(-1)} (line ${row.line})`)
      else if (this.#byLearner.get(learner)?.has(lesson))
        complain(row, `${learner.name} is listed twice`, 'Keep one row for each learner, or add a column "lesson".')
      else
        this.#byLearner.set(
          learner,
          (this.#byLearner.get(learner) ?? new Map<string, ListedTime>()).set(lesson, listed),
        )
    }
    if (unknown.length > 0)
      this.unmatched.push(
        `${table.file} has times for people who are not in the class: ${formatTruncatedList(unknown)}.`,
      )
  }
}

type Complain = (row: Row, message: string, help: string) => void

/** The rows that have a time in this column. */
function timesIn({ rows }: Table, column: number, complain: Complain, near?: number): [Row, WrittenTime][] {
  const order = detectDateOrder(rows.map(({ cells }) => readCellText(cells[column])))
  return rows.flatMap((row): [Row, WrittenTime][] => {
    const text = readCellText(row.cells[column])
    if (text === '' || text === '-') return []
    const time = readTime(text, order, near)
    if (time === null)
      complain(
        row,
        `"${text}" ${readTime(text, 'day') ? 'may have the day or the month first' : 'is not a date with a time of day'}`,
        EXAMPLE,
      )
    return time === null ? [] : [[row, time]]
  })
}
