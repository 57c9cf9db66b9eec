import path from 'node:path'
import type { Lesson } from '../contract/lesson.ts'
import { UsageError } from '../contract/usage-error.ts'
import { prepareAttempts, type Attempt, type GradingRules, type IntakeRules } from './attempts.ts'
import { listSchemeNotes } from './class-totals.ts'
import { loadBareCourse, loadCourseOutline, warnOfCourseProblems } from './course.ts'
import { withExamAttempts } from './exam-rules.ts'
import { Groups } from './groups.ts'
import { Decisions } from './instructor-decisions.ts'
import { Catalogue } from './intake/catalogue.ts'
import { readSubmissions } from './intake/submissions.ts'
import { formatTruncatedList, type UnusedInput } from './intake/unused-inputs.ts'
import { SubmissionTimes } from './lateness/submission-time-tables.ts'
import { NOTHING_WITHHELD, readWithheld, type Withheld } from './grading-yaml.ts'
import { withSchemeTotals } from './report/report.ts'
import type { Results } from './results.ts'
import { detectTableLayout } from './roster/layout.ts'
import { Learners, type Learner } from './roster/match-uploads.ts'
import { Roster } from './roster/roster.ts'
import { submittedLessons } from './standings.ts'
import { readTable, type Table } from './spreadsheet.ts'

/** The files and folders that describe a class. */
export interface ClassInputs {
  course: string
  lesson?: string
  withheld?: string
  gradebook?: string
  roster?: string[]
  times?: string[]
  out: string
  randomRuns: number
  trustFileTimes?: boolean
}

/** A class as it is before any check has run. */
export interface Class {
  title: string
  /** The course's lessons/. */
  course: string
  /** The lessons that could have been submitted. `rules` has those that were. */
  offered: Lesson[]
  learners: Learner[]
  attempts: Attempt[]
  rules: GradingRules
  gradebook: Table | undefined
  unused: UnusedInput[]
  problems: string[]
  notes: string[]
  /** Adds the totals. */
  conclude(results: Results): Results
}

/**
 * Reads the course, the tables and the submissions. Downloads are unpacked into `scratch`, which is not needed
 * afterwards.
 */
export async function readClass(place: string, inputs: ClassInputs, scratch: string): Promise<Class> {
  const { gradebook, rosters, timetables } = await readTables(inputs)
  const course = await loadCourseOutline(inputs.course, inputs.lesson)
  const given = course.lessons
  const givenIds = given.map(({ id }) => id)
  const { others, withheld } = await readCourseWithheld(course, inputs)

  const catalogue = new Catalogue(given, others, (id) => withheld.policy(id).column)
  const projectFolders = new Set(
    given.flatMap(({ start }) =>
      Object.keys(start)
        .filter((file) => file.includes('/'))
        .map((file) => file.split('/')[0]!),
    ),
  )
  const own = [inputs.out, inputs.withheld, inputs.gradebook, ...(inputs.roster ?? []), ...(inputs.times ?? [])].filter(
    (file) => file !== undefined,
  )
  const { submissions, unused, ...intake } = await readSubmissions(place, catalogue, { projectFolders, scratch, own })
  if (submissions.length === 0) {
    const seen =
      unused.length === 0
        ? ''
        : ` It has only ${formatTruncatedList(unused.map((one) => `${one.place} (${one.why})`))}.`
    throw new UsageError(
      `${place} contains no submissions.${seen} Pass the platform's download, or a folder with a folder or a file for each learner.`,
    )
  }

  const roster = new Roster(rosters)
  const learners = new Learners(submissions, roster)
  const submitted = await course.load(submittedLessons(learners.all, givenIds))
  warnOfCourseProblems(submitted)
  const decisions = new Decisions(submitted.ids, withheld, learners)
  const groups = new Groups(
    given.filter(({ id }) => submitted.ids.includes(id)),
    withheld,
    learners,
  )
  const deadline = givenIds.map((id) => withheld.policy(id).due?.at).find((at) => at !== undefined)
  const times = new SubmissionTimes(timetables, learners, catalogue.names, deadline)
  const rules: IntakeRules = {
    lessons: await submitted.with(withheld),
    catalogue,
    withheld,
    decisions,
    groups,
    times,
    randomRuns: inputs.randomRuns,
    trustsFileTimes: inputs.trustFileTimes ?? false,
  }
  const { attempts, notes } = await prepareAttempts(learners.all, rules)
  return {
    title: course.title,
    course: course.folder,
    offered: given,
    learners: learners.all,
    attempts,
    rules,
    gradebook,
    unused,
    problems: [...groups.problems, ...listUnmatchedLearners(learners.all, gradebook, rosters)],
    notes: [
      ...intake.notes,
      ...learners.shared.map(
        (name) => `Several learners are called ${name}. The results add a number or a login to the name.`,
      ),
      ...submitted.ids.flatMap((id) => decisions.unmatched(id, 'extensions')),
      ...groups.notes,
      ...listSchemeNotes(withheld, givenIds, submitted.ids),
      ...times.unmatched,
      ...notes,
    ],
    conclude: (results) => withSchemeTotals(results, withheld),
  }
}

/** Reads --withheld. `others`: the course's lessons that --lesson has left out, which it may name too. */
export async function readCourseWithheld(
  { lessons, folder }: { lessons: readonly Lesson[]; folder: string },
  inputs: ClassInputs,
): Promise<{ others: Lesson[]; withheld: Withheld }> {
  const beside = inputs.lesson === undefined ? [] : await lessonsBeside(folder)
  const others = beside.filter(({ id }) => !lessons.some((one) => one.id === id))
  const ids = [...lessons, ...others].map(({ id }) => id)
  const written = inputs.withheld === undefined ? NOTHING_WITHHELD : await readWithheld(inputs.withheld, ids)
  return { others, withheld: withExamAttempts(written, lessons) }
}

/** With a gradebook, filling it in reports them instead. */
export function listUnmatchedLearners(
  learners: readonly Learner[],
  gradebook: Table | undefined,
  rosters: readonly Table[],
): string[] {
  const unlisted = gradebook || rosters.length === 0 ? [] : learners.filter(({ person }) => !person)
  return unlisted.length === 0
    ? []
    : [
        describeUnmatchedNames(
          'roster',
          unlisted.map(({ name }) => name),
        ),
      ]
}

export const describeUnmatchedNames = (table: string, names: readonly string[]): string =>
  `No reliable match in the ${table}: ${names.join(', ')}. Name their files after an email address, login or full name listed there, or pass a --roster with a column of these names.`

/** Moodle's worksheet is a roster and a table of times, whichever option gives it. */
export async function readTables({
  gradebook: file,
  roster = [],
  times = [],
}: ClassInputs): Promise<{ gradebook?: Table; rosters: Table[]; timetables: Table[] }> {
  const gradebook = file === undefined ? undefined : await readTable(file, 'a gradebook exported from Moodle or Canvas')
  const rosters = [
    ...(gradebook ? [gradebook] : []),
    ...(await Promise.all(roster.map((one) => readTable(one, 'a roster')))),
  ]
  const timetables = await Promise.all(times.map((one) => readTable(one, 'a table of times')))
  const isWorksheet = (table: Table): boolean => detectTableLayout(table).kind === 'worksheet'
  const isNew = (table: Table): boolean =>
    !rosters.some((other) => path.resolve(other.file) === path.resolve(table.file))
  return {
    gradebook,
    rosters: [...rosters, ...timetables.filter((one) => isWorksheet(one) && isNew(one))],
    timetables: [...rosters.filter(isWorksheet), ...timetables],
  }
}

/** All lessons of the course that a lesson belongs to. They are not graded, so their problems do not matter. */
async function lessonsBeside(folder: string): Promise<Lesson[]> {
  const isCourse = path.basename(path.resolve(folder)) === 'lessons'
  return isCourse ? (await loadBareCourse(folder)).map((loaded) => loaded.lesson) : []
}
