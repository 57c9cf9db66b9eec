import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { listCourseEditions } from '../../contract/course-editions.ts'
import { plural } from '../../lib/plural.ts'
import { offsetAt } from '../../lib/time-zone.ts'
import { sha256 } from '../../node/system/files.ts'
import { readCourse } from '../../course/lesson/course.ts'
import { FAILED, OK } from '../../node/errors.ts'
import type { Attempt } from '../../grading/attempts.ts'
import { gradeAll, type BatchOptions } from '../../grading/grade-in-parallel.ts'
import { describeUnmatchedNames, readClass, type Class, type ClassInputs } from '../../grading/read-class.ts'
import {
  compareSubmissions,
  collectProgramsToCompare,
  withoutGroupCopies,
  withoutPartners,
} from '../../grading/compare-submissions.ts'
import { evidenceText } from '../../grading/evidence.ts'
import { writeGradesIntoTable, type FilledGradebook } from '../../grading/gradebook/fill-in.ts'
import { gradebookFiles } from '../../grading/gradebook/write.ts'
import { readWrittenGrades, WRITTEN_GRADES_FILE, type WrittenGrades } from '../../grading/gradebook/written-grades.ts'
import { staleGradebooks, writeResults } from '../../grading/write-results.ts'
import { openSchoolDownload } from '../../grading/intake/school-download.ts'
import { selectLearnerFiles } from '../../grading/learner-files.ts'
import { locateMistakes } from '../../grading/locate-mistakes.ts'
import { buildCodeListings } from '../../grading/report/code-listing.ts'
import { feedbackZips } from '../../grading/report/feedback.ts'
import { reportPages } from '../../grading/report/pages.ts'
import type { Report } from '../../grading/report/report.ts'
import type { Results } from '../../grading/results.ts'
import { listSolutionJobs, listUnusedWithheldChecks } from '../../grading/solutions.ts'
import { computeStandings } from '../../grading/standings.ts'
import { formatGradingSummary } from '../../grading/terminal-summary.ts'
import { resultsCsv, resultsJson, resultsJunit, totalsCsv } from '../../grading/result-formats.ts'
import { printLine, printJson } from '../output/print.ts'
import { courseVersion, faultlineVersion } from '../../node/versions.ts'
import { withManualPaths } from '../../node/manual-paths.ts'
import { lockOutput } from '../../node/output/lock.ts'
import { makePrivateFolder } from '../../node/output/private-folder.ts'

export interface GradeCommand extends ClassInputs, BatchOptions {
  column?: string
  outOf?: number
  json?: boolean
  locate?: boolean
  /** false: do not grade the solution with what is withheld. */
  proof?: boolean
}

/** `faultline grade SUBMISSIONS`: grades a whole class. Repeating it gives the same result. */
export async function gradeCommand(place: string, options: GradeCommand): Promise<number> {
  const { out } = options
  // Shards can work side by side, because each grade has a file of its own.
  using lock = lockOutput(out, options.shard ? 'shared' : 'exclusive')
  const scratch = await mkdtemp(path.join(tmpdir(), 'faultline-class-'))
  const group = await openClass(place, options, scratch).finally(() => rm(scratch, { recursive: true, force: true }))
  const { learners, attempts, rules, gradebook } = group
  const solutions = options.proof === false ? [] : listSolutionJobs(group)
  const work = [...solutions, ...attempts]
  makePrivateFolder(out)
  const grades = await gradeAll(work, options)
  const left = new Set(work.filter(({ key }) => !grades.has(key)).map(({ key }) => key)).size
  if (left > 0 || (options.shard && !lock.take('exclusive'))) {
    printLine(
      `${plural(grades.size, 'submission')} graded; ${left} left for the other shards. When all shards are done, run the same command without --shard to write the results.`,
    )
    return OK
  }

  const byKey = new Map(attempts.map((attempt) => [attempt.key, attempt]))
  const outcomes = computeStandings(learners, attempts, grades, rules, solutions)
  const filled = fillGradebook(group, outcomes, options, await readWrittenGrades(out))
  const gradebooks = gradebook && filled ? await gradebookFiles(gradebook, filled.rows) : {}
  const unmatched = filled?.unmatched ?? []
  const { course } = group
  const [edition] = listCourseEditions(group.offered)
  const compared = withoutGroupCopies(outcomes.standings, rules.groups)
  const comparison = await compareSubmissions(
    collectProgramsToCompare(compared, rules.lessons, (key) => byKey.get(key)!.files),
  )
  const unweighted: Results = {
    ...outcomes,
    course: { title: group.title, version: await courseVersion(course) },
    ...(edition && { edition }),
    lessonEditions: Object.fromEntries(
      [...rules.lessons].flatMap(([id, { lesson }]) => (lesson.edition ? [[id, lesson.edition]] : [])),
    ),
    faultline: await faultlineVersion(),
    learners: learners.map(({ name }) => name),
    unused: group.unused,
    problems: [
      ...group.problems,
      ...outcomes.problems,
      ...listUnusedWithheldChecks(group),
      ...comparison.problems,
      ...(filled?.problems ?? []),
      ...(unmatched.length > 0 ? [describeUnmatchedNames('gradebook', unmatched)] : []),
    ],
    notes: [...group.notes, ...(filled?.notes ?? [])],
    ...(options.locate && { places: await locateMistakes(outcomes.standings, byKey, options) }),
    similar: withoutPartners(comparison.similar, rules.groups),
  }
  const results = group.conclude(unweighted)
  const evidence = await addEvidence(results, byKey)
  const report: Report = {
    results,
    look: { title: group.title, colour: readCourse(course).settings.colour },
    codeOf(key) {
      const { lesson, graded, files } = byKey.get(key)!
      return buildCodeListings(graded.lesson, selectLearnerFiles(rules.lessons.get(lesson)!, files))
    },
    offsetOf(lesson, at) {
      const { timeZone, due } = rules.withheld.policy(lesson)
      return timeZone ? offsetAt(at, timeZone) : (due?.offset ?? 0)
    },
  }
  const feedback = await feedbackZips(report, learners, rules.groups)
  writeResults(out, {
    ...evidence,
    ...gradebooks,
    ...(filled && { [WRITTEN_GRADES_FILE]: JSON.stringify(filled.written) }),
    ...feedback,
    ...reportPages(report),
    'results.csv': resultsCsv(results),
    ...(results.totals && { 'results-totals.csv': totalsCsv(results.totals) }),
    'results.json': resultsJson(results),
    'junit.xml': resultsJunit(results),
  })

  const stale = staleGradebooks(out, Object.keys(gradebooks)).map(
    (file) => `${file} is from an earlier run. Pass --gradebook to update it.`,
  )
  process.stderr.write(withManualPaths(formatGradingSummary({ ...results, notes: [...results.notes, ...stale] })))
  const { standings, ungraded, missing, unused, problems } = results
  const graded = new Set(standings.map(({ learner }) => learner)).size
  const paths = (files: object): string =>
    Object.keys(files)
      .map((name) => path.join(out, name))
      .join(', ')
  if (options.json) {
    const counts = { out, learners: graded, results: standings.length }
    printJson({
      ...counts,
      unclear: ungraded.map((one) => one.place),
      ...(filled && { unmatched }),
      unused: unused.map((one) => one.place),
      missing,
      problems,
    })
  } else {
    const rest = [
      ungraded.length > 0 && `${ungraded.length} not graded`,
      missing.length > 0 && `${missing.length} not submitted`,
    ].filter(Boolean)
    printLine(
      `${plural(graded, 'learner')}, ${plural(standings.length, 'result')}: ${path.join(out, 'index.html')}${rest.length > 0 ? ` (${rest.join(', ')})` : ''}`,
    )
    if (filled) printLine(`The gradebook to import: ${path.join(out, 'gradebook.csv')}`)
    printLine(`Feedback for the learners: ${paths(feedback)}`)
  }
  return ungraded.length + problems.length > 0 ? FAILED : OK
}

async function openClass(place: string, inputs: ClassInputs, scratch: string): Promise<Class> {
  const download = await openSchoolDownload(place, scratch)
  if (download === undefined) return readClass(place, inputs, scratch)
  return (await import('../../school/download/read.ts')).readDownloadedClass(download, inputs)
}

function fillGradebook(
  { gradebook, rules, learners, offered }: Class,
  outcomes: Pick<Results, 'lessons' | 'standings' | 'excused'>,
  { column, outOf }: GradeCommand,
  earlier: WrittenGrades,
): FilledGradebook | undefined {
  const titles = Map.groupBy(offered, ({ title }) => title)
  const assignments = outcomes.lessons.map(({ id, title, pointsMax }) => {
    const policy = rules.withheld.policy(id)
    return {
      id,
      title: titles.get(title)!.length === 1 ? title : `${title} [${id}]`,
      pointsMax,
      column: policy.column ?? column,
      outOf: policy.outOf ?? outOf,
    }
  })
  return gradebook && writeGradesIntoTable(gradebook, outcomes, assignments, learners, earlier)
}

/** Gives each result the hash of its evidence, if it has any. Returns the evidence by file name. */
async function addEvidence(
  { standings, faultline, course }: Results,
  byKey: ReadonlyMap<string, Attempt>,
): Promise<Record<string, string>> {
  const files: Record<string, string> = {}
  for (const standing of standings) {
    if (!standing.best || standing.best.grade.checks.length === 0) continue
    const { files: own, graded } = byKey.get(standing.best.key)!
    const text = await evidenceText(graded.lesson, own, standing.best.grade, {
      faultline,
      course: course.version,
    })
    standing.evidence = sha256(text)
    files[`evidence/${standing.evidence}.json`] = text
  }
  return files
}
