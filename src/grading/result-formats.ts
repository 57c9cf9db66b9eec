import { isTotalInDoubt } from '../contract/scheme.ts'
import { escapeHtml } from '../lib/escape-html.ts'
import { csvText, type Cell } from './csv.ts'
import { hasTime } from './lateness/attempt-timing.ts'
import { commonMistakes, summariseGradedChecks, type Results } from './results.ts'

/** The results for other programs. Grading the same submissions again writes the same bytes. */

/** One row for each learner and lesson. Without a grade, the points are empty, and the problem says why. */
export function resultsCsv({ learners, standings, ungraded, missing, excused }: Results): string {
  const firstLine = (text: string): string => text.split('\n')[0]!
  const without = (learner: string, lesson: string, problem: string, comment = ''): Cell[] => [
    learner,
    lesson,
    '',
    '',
    0,
    '',
    '',
    problem,
    comment,
  ]
  const graded = new Set(standings.map(({ learner, lesson }) => `${lesson} ${learner}`))
  const waiting = Map.groupBy(
    ungraded.filter(({ learner, lesson }) => !graded.has(`${lesson} ${learner}`)),
    ({ learner, lesson }) => `${lesson} ${learner}`,
  )
  const rows = [
    ...standings.map(({ learner, lesson, points, pointsMax, attempts, best, comment = '' }): Cell[] => [
      learner,
      lesson,
      points,
      pointsMax,
      attempts.length,
      best && hasTime(best) ? new Date(best.at).toISOString() : '',
      best?.late ? 'yes' : 'no',
      firstLine(best?.grade.problem || best?.grade.notStarted?.message || ''),
      comment,
    ]),
    ...[...waiting.values()].map((same) =>
      without(
        same[0]!.learner,
        same[0]!.lesson,
        same.map(({ place, problem }) => `${place} is not graded: ${firstLine(problem)}`).join(' '),
      ),
    ),
    ...missing.map(({ learner, lesson, comment }) => without(learner, lesson, 'nothing was submitted', comment)),
    ...excused.map(({ learner, lesson, comment }) => without(learner, lesson, 'excused', comment)),
  ]
  const order = new Map<Cell | undefined, number>(learners.map((name, i) => [name, i]))
  rows.sort((a, b) => order.get(a[0])! - order.get(b[0])! || (a[1]! < b[1]! ? -1 : 1))
  return csvText([
    ['learner', 'lesson', 'points', 'of', 'attempts', 'handed in', 'late', 'problem', 'comment'],
    ...rows,
  ])
}

/** [GR12] One row for each learner. */
export const totalsCsv = (totals: NonNullable<Results['totals']>): string =>
  csvText([
    ['learner', 'total', 'of', 'dropped'],
    ...totals.map(({ learner, total, outOf, lessons }): Cell[] => {
      const dropped = Object.keys(lessons).filter((id) => lessons[id] === 'dropped')
      return isTotalInDoubt(Object.values(lessons)) ? [learner, '', '', ''] : [learner, total, outOf, dropped.join(' ')]
    }),
  ])

export function resultsJson({
  course,
  edition,
  lessonEditions,
  faultline,
  standings,
  ungraded,
  missing,
  excused,
  totals,
  unused,
  problems,
  notes,
  similar,
  places,
}: Results): string {
  const mistakes = commonMistakes(standings)
  const all = {
    format: 'faultline-grades',
    version: 1,
    course,
    edition,
    lessonEditions,
    faultline,
    results: standings,
    ungraded,
    missing,
    excused,
    totals,
    unused,
    problems,
    notes,
    mistakes,
    places,
    similar,
  }
  return `${JSON.stringify(all, null, 2)}\n`
}

/** Characters that XML cannot represent. */
const NOT_IN_XML =
  /[\x00-\x08\x0b\x0c\x0e-\x1f\x7f\ufffe\uffff]|[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]/g

/** Escapes text for HTML and XML. */
export const escapeMarkup = (text: string): string =>
  escapeHtml(text.replace(NOT_IN_XML, '\ufffd')).replaceAll("'", '&#39;')

export function resultsJunit({ standings, ungraded }: Results): string {
  const all = [
    ...standings.flatMap(({ learner, lesson, best }) => (best ? [{ learner, lesson, grade: best.grade }] : [])),
    ...ungraded.map(({ learner, lesson, place, problem }) => ({
      learner,
      lesson,
      grade: { checks: [], problem: `${place} is not graded: ${problem}` },
    })),
  ]
  const suites = all.map(({ learner, lesson, grade }) => {
    const checks = summariseGradedChecks(grade.checks)
    const failed = checks.filter(({ passed }) => !passed).length
    const cases = checks.map(
      ({ id, title, passed, message, hint }) =>
        `    <testcase classname="${escapeMarkup(id)}" name="${escapeMarkup(title)}">${passed ? '' : `<failure message="${escapeMarkup(message)}">${escapeMarkup(hint)}</failure>`}</testcase>`,
    )
    const error =
      grade.problem === ''
        ? []
        : [
            `    <testcase classname="${escapeMarkup(lesson)}" name="the checks can run"><error message="${escapeMarkup(grade.problem)}"/></testcase>`,
          ]
    const count = checks.length + error.length
    return [
      `  <testsuite name="${escapeMarkup(`${learner}: ${lesson}`)}" tests="${count}" failures="${failed}" errors="${error.length}">`,
      ...cases,
      ...error,
      '  </testsuite>',
    ].join('\n')
  })
  return ['<?xml version="1.0" encoding="UTF-8"?>', '<testsuites>', ...suites, '</testsuites>', ''].join('\n')
}
