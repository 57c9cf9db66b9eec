import { readFileSync } from 'node:fs'
import path from 'node:path'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import type { GradedAttempt } from '../../src/grading/best-attempt.ts'
import { computeLessonGrade, NO_EXCEPTIONS } from '../../src/grading/lesson-grade.ts'
import { csvCell } from '../../src/grading/csv.ts'
import type { Grade } from '../../src/grading/grader.ts'
import { NO_POLICY, type LessonPolicy } from '../../src/grading/grading-yaml.ts'
import { buildCodeListings } from '../../src/grading/report/code-listing.ts'
import { reportPages } from '../../src/grading/report/pages.ts'
import { commonMistakes, type Results, type Standing } from '../../src/grading/results.ts'
import { escapeMarkup, resultsCsv, resultsJunit } from '../../src/grading/result-formats.ts'
import { HOSTILE } from '../../tools/grading/hostile.ts'
import { ROOT } from '../../src/node/system/paths.ts'

const LESSON = '04-resilience/01-timeouts'

function attempt(
  at: number,
  points: number,
  { failed = [], daysLate = 0, ...grade }: { failed?: string[]; daysLate?: number } & Partial<Grade> = {},
): Omit<GradedAttempt, 'counted'> {
  const checks = ['t1', 't2'].map((id) => ({
    id,
    title: id,
    seed: 1,
    outcome: failed.includes(id) ? ('failed' as const) : ('passed' as const),
    points: 2,
    hidden: id === 't2',
    hint: `hint ${id}`,
    hash: '',
    message: grade.notStarted?.message ?? `${id} broke`,
  }))
  return {
    place: `a${at}`,
    at,
    timeSource: 'table',
    late: daysLate > 0,
    daysLate,
    problem: '',
    notes: [],
    key: `k${at}`,
    grade: { points, pointsMax: 4, problem: '', checks, ...grade },
  }
}

const rank = (attempts: Omit<GradedAttempt, 'counted'>[], policy: LessonPolicy) =>
  computeLessonGrade(attempts, { ...NO_EXCEPTIONS, ...policy, checksMax: 4 })

function standing(learner: string, ...attempts: Omit<GradedAttempt, 'counted'>[]): Standing {
  const { points, best, attempts: ranked } = rank(attempts, NO_POLICY)
  return { learner, lesson: LESSON, points: points!, pointsMax: 4, evidence: '', best, attempts: ranked }
}

const resultsOf = (standings: Standing[], more: Partial<Results> = {}): Results => ({
  course: { title: '', version: '1' },
  faultline: '1',
  lessons: [{ id: LESSON, title: 'Timeouts', pointsMax: 4 }],
  learners: standings.map(({ learner }) => learner),
  standings,
  ungraded: [],
  missing: [],
  excused: [],
  unused: [],
  problems: [],
  notes: [],
  similar: [],
  ...more,
})

/** `codes`: each learner's main.py, by the key of their grade. */
const pagesOf = (results: Results, codes: Record<string, string> = {}): Record<string, string> =>
  reportPages({
    results,
    look: { title: results.course.title },
    offsetOf: () => 0,
    codeOf: (key) =>
      buildCodeListings(
        { start: { 'main.py': 'given = 1\n' }, solution: { 'main.py': '' } },
        { 'main.py': codes[key] ?? '' },
      ),
  })
const pageOf = (pages: Record<string, string>, start: string): string =>
  Object.entries(pages)
    .find(([name]) => name.startsWith(start))![1]
    .replace(/<style>[^]*<\/style>/, '')
const wordsOf = (page: string): string => page.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ')

/**
 * Any code units, including lone surrogates and control characters, with more of those that have a special meaning in
 * some format.
 */
const unit = fc.oneof(
  fc.integer({ min: 0, max: 0xffff }).map((code) => String.fromCharCode(code)),
  fc.constantFrom(...'<>&"\'=+-@\t\r\n,;/'),
)
const anyText = fc.array(unit, { maxLength: 12 }).map((units) => units.join(''))

it('[GR5] counts the best of the attempts that are allowed, and late ones as the instructor says', () => {
  const of = (policy: Partial<LessonPolicy>) =>
    rank([attempt(30, 4, { daysLate: 2 }), attempt(10, 1), attempt(20, 3), { ...attempt(15, 1), key: 'k10' }], {
      ...NO_POLICY,
      ...policy,
    }).best
  expect(of({})).toMatchObject({ counted: 4, at: 30 })
  expect(of({ attempts: 2 })).toMatchObject({ counted: 3, at: 20 })
  expect(of({ late: 0.5 })).toMatchObject({ counted: 3, at: 20, late: false })
  expect(of({ late: 0, penaltyPerDay: 0.1 })).toMatchObject({ counted: 3.2, at: 30, late: true })
  expect(of({ late: 0.9, penaltyPerDay: 0.6 })).toMatchObject({ counted: 3.6, at: 30 })
})

it('[GR7] lists the mistakes that most learners make first, and a service that did not start as one', () => {
  const notStarted = {
    service: 'orders',
    message: 'orders did not start',
    traceback: 'SyntaxError: expected',
    file: 'main.py',
    line: 2,
  }
  const standings = [
    standing('a', attempt(1, 2, { failed: ['t1'] })),
    standing('b', attempt(2, 0, { failed: ['t1', 't2'] })),
    standing('c', attempt(3, 0, { failed: ['t1', 't2'], notStarted })),
  ]
  expect(commonMistakes(standings).map(({ check, learners }) => [check, learners])).toEqual([
    ['t1', ['a', 'b']],
    ['not-started', ['c']],
    ['t2', ['b']],
  ])
  const pages = pagesOf(resultsOf(standings), { k3: 'given = 1\ndef f()\n' })
  expect(wordsOf(pageOf(pages, 'learners/c-'))).toContain(
    'orders did not start SyntaxError: expected 2 checks could not run because of this.',
  )
  expect(pageOf(pages, 'learners/c-')).toContain('<code data-line="2" class="fault">')
  expect(wordsOf(pageOf(pages, 'learners/b-'))).toContain(
    't1 0 of 2 t1 broke Hint: hint t1 ✗ t2 0 of 2 t2 broke Hint: hint t2',
  )
})

it('[GR7] has totals and the distribution, in which a learner without a grade is no zero', () => {
  const results = resultsOf(
    [standing('a', attempt(1, 4)), standing('b', attempt(2, 1)), standing('c', attempt(3, 1))],
    {
      learners: ['a', 'b', 'c', 'd', 'e'],
      ungraded: [{ learner: 'd', lesson: LESSON, place: 'd.7z', problem: 'no.' }],
      missing: [{ learner: 'e', lesson: LESSON }],
    },
  )
  const page = pageOf(pagesOf(results), 'index')
  expect(wordsOf(page)).toContain('Learners 5 Average 50% Median 25% Late 0 Not graded 1 Not submitted 1')
  expect(page.match(/aria-label="[^"]*: [1-9] learners?"/g)).toEqual([
    'aria-label="20 to 29%: 2 learners"',
    'aria-label="100%: 1 learner"',
  ])
  expect(resultsCsv(results).split('\r\n').slice(4, 6)).toEqual([
    `d,${LESSON},,,0,,,d.7z is not graded: no.,`,
    `e,${LESSON},,,0,,,nothing was submitted,`,
  ])
})

it('[GR7] marks the lines that two learners share, whatever their names', () => {
  const results = resultsOf([standing('a', attempt(1, 4)), standing('b', attempt(2, 4))], {
    similar: [{ lesson: LESSON, learners: ['a', 'b'], share: 80 }],
  })
  const page = pageOf(
    pagesOf(results, { k1: 'given = 1\nx = f(y)\nreturn [1]\n', k2: 'given = 1\nsum = add(z)  # mine\n' }),
    'similar/',
  )
  expect([...page.matchAll(/<code data-line="\d" class="(\w*)"/g)].map(([, mark]) => mark)).toEqual([
    '',
    'shared',
    'changed',
    '',
    'shared',
  ])
})

it('[G8] is proved with a submission for each thing that the manual says one could gain', () => {
  const manual = readFileSync(path.join(ROOT, 'docs/teaching/GRADING.md'), 'utf8')
  const rows = [...manual.slice(manual.indexOf('| it tries to |')).matchAll(/^\| (.+?) \| .+ \|$/gm)]
    .slice(1)
    .map(([, tries]) => tries!)
  expect(HOSTILE.map(({ tries }) => rows.find((row) => row.startsWith(tries)))).toEqual(rows)
})

it('[G9] keeps text as text, whatever it is', async () => {
  expect(csvCell('=1+1')).toBe("'=1+1")
  expect(csvCell('@a,"b"')).toBe('"\'@a,""b"""')
  const tagsOf = (text: string): string[][] => {
    const name = `${text}.`
    const results = resultsOf(
      [{ ...standing(name, { ...attempt(1, 1, { failed: ['t1'] }), place: name, notes: [name] }), comment: name }],
      {
        course: { title: name, version: name },
        lessons: [{ id: LESSON, title: name, pointsMax: 4 }],
        notes: [name],
        unused: [{ place: name, why: name }],
        similar: [{ lesson: LESSON, learners: [name, name], share: 50 }],
        ungraded: [{ learner: name, lesson: '', place: name, problem: name }],
      },
    )
    expect(resultsJunit(results).match(/<testsuite /g)).toHaveLength(2)
    return Object.entries(pagesOf(results, { k1: `# ${text.replace(/[\r\n]/g, '')}` })).map(([file, page]) => {
      expect(file).toMatch(/^[\w./-]+$/)
      expect(page).not.toContain('\u202e')
      return page.match(/<\/?\w*|"/g)!
    })
  }
  const harmless = tagsOf('a')
  await fc.assert(
    fc.property(anyText, (name) => {
      expect(/^"?[=+\-@\t\r]/.test(csvCell(name))).toBe(false)
      expect(escapeMarkup(name)).not.toMatch(/[<>"']|[\x00-\x08]/)
      expect(tagsOf(name)).toEqual(harmless)
    }),
    { seed: 7, numRuns: 100, examples: [['<script>"\u202e']] },
  )
})
