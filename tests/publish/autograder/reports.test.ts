import { existsSync, readFileSync, symlinkSync } from 'node:fs'
import path from 'node:path'
import * as fc from 'fast-check'
import MarkdownIt from 'markdown-it'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { annotation, annotations } from '../../../src/publish/autograder/annotations.ts'
import { classroom50Result, computePointScale } from '../../../src/publish/autograder/classroom50.ts'
import { buildFeedback } from '../../../src/publish/autograder/feedback.ts'
import { reportToGitHub } from '../../../src/publish/autograder/github.ts'
import { gradescopeResults, reportToGradescope, seedOfSubmitter } from '../../../src/publish/autograder/gradescope.ts'
import type { Manifest } from '../../../src/publish/autograder/manifest.ts'
import { markdownReport } from '../../../src/publish/autograder/markdown.ts'
import { parseGradeOutcome, type Check, type Grade } from '../../../src/publish/autograder/outcome.ts'
import { folder } from '../../cli/faultline.ts'

const check = (name: string, more: Partial<Check> = {}): Check => ({
  id: `checks/test_a.py::test_${name}`,
  title: name,
  seed: 1,
  outcome: 'passed',
  points: 2,
  hidden: false,
  message: '',
  hint: '',
  ...more,
})
const failed = (name: string, more: Partial<Check> = {}): Check =>
  check(name, { outcome: 'failed', message: `${name} was wrong`, ...more })
const grade = (checks: Check[], more: Partial<Grade> = {}): Grade => ({
  points: 2,
  pointsMax: 4,
  problem: '',
  checks,
  ...more,
})
const manifest = (platform: Manifest['platform']): Manifest => ({
  format: 'faultline-autograder',
  version: 1,
  platform,
  lesson: '01-part/01-hello',
  title: 'Hello',
  randomRuns: 1000,
  scale: 1,
  packages: [],
  withheldSeeds: [],
})
const NOT_STARTED = {
  service: 'orders',
  message: 'SyntaxError',
  traceback: 'Traceback',
  file: 'orders/main.py',
  line: 3,
}
const NOW = new Date('2026-03-04T05:06:07.089Z')

const made: (() => void)[] = []
function at(files: Record<string, string>): string {
  const { dir, remove } = folder(files)
  made.push(remove)
  vi.spyOn(process.stdout, 'write').mockReturnValue(true)
  return dir
}
afterEach(() => {
  for (const remove of made.splice(0)) remove()
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

/** Everything that any platform shows for a grade. */
function everything(given: Grade, withheldSeeds: number[] = []): string {
  const feedback = buildFeedback(given, withheldSeeds)
  return JSON.stringify([
    gradescopeResults(feedback),
    markdownReport('Hello', feedback),
    annotations(feedback, at({}), at({})),
    classroom50Result(feedback, 1, {}, NOW),
  ])
}

describe('feedback', () => {
  it('[AG4] has one row for each check, and takes the total from the grade', () => {
    const given = grade(
      [
        check('a'),
        check('a', { seed: 2 }),
        check('b'),
        failed('b', { seed: 2, hint: 'Look again.' }),
        failed('c', { guard: true, points: 0, cost: 1 }),
        check('d', { outcome: 'skipped' }),
      ],
      { points: 1 },
    )
    const feedback = buildFeedback(given, [])
    expect(gradescopeResults(feedback)).toEqual({
      score: 1,
      output: '1 of 4 points.',
      output_format: 'text',
      test_output_format: 'text',
      test_name_format: 'text',
      stdout_visibility: 'hidden',
      tests: [
        { name: 'a', status: 'passed', score: 2, max_score: 2, output: '', visibility: 'visible' },
        {
          name: 'b',
          status: 'failed',
          score: 0,
          max_score: 2,
          output: 'b was wrong\nHint: Look again.',
          visibility: 'visible',
        },
        { name: 'c', status: 'failed', output: expect.stringContaining('costs 1 point.'), visibility: 'visible' },
      ],
    })
    expect(classroom50Result(feedback, 1, {}, NOW)).toMatchObject({
      score: 1,
      'max-score': 4,
      datetime: '2026-03-04T05:06:07Z',
      tests: [{ score: 2 }, { score: 0 }, { 'test-name': 'c', passed: false, score: 0, 'max-score': 0 }],
    })
  })

  it('[AG4] gives a task of an exam the part of its points that it earned', () => {
    const sitting = { passed: false, reason: 'Too few points.', marks: [{ id: 'task', points: 4 }], notes: [] }
    expect(buildFeedback(grade([failed('a', { id: 'task', points: 5 })], { sitting }), [])).toMatchObject({
      notes: ['Not passed. Too few points.'],
      rows: [{ points: 4, pointsMax: 5 }],
    })
  })

  it('[AG4] gives Classroom 50 whole numbers', () => {
    expect([[1, 2], [0.5, 1.1], [0.25], [1 / 3]].map(computePointScale)).toEqual([1, 10, 100, 100])
    const feedback = buildFeedback(grade([check('a', { points: 0.1 + 0.2 })], { points: 0.1 + 0.2, pointsMax: 1 }), [])
    expect(classroom50Result(feedback, 10, {}, NOW)).toMatchObject({ score: 3, 'max-score': 10, tests: [{ score: 3 }] })
  })

  it('[AG4] shows a service that did not start once, at its line in the repository', () => {
    const blocked = ['a', 'b'].map((name) => failed(name, { message: NOT_STARTED.message }))
    const feedback = buildFeedback(grade(blocked, { points: 0, notStarted: NOT_STARTED }), [])
    expect(gradescopeResults(feedback).tests).toEqual([
      { name: 'orders did not start', status: 'failed', output: 'SyntaxError\n\nTraceback', visibility: 'visible' },
    ])
    expect(classroom50Result(feedback, 1, {}, NOW).tests).toEqual([
      { 'test-name': 'orders did not start', passed: false, score: 0, 'max-score': 4 },
    ])
    for (const file of ['orders/main.py', 'week 1/orders/main.py', 'main.py']) {
      const repository = at({ [file]: '', '.github/faultline/start/orders/main.py': '' })
      expect(annotations(feedback, repository, '')).toEqual([
        `::error file=${file},line=3,title=orders did not start::SyntaxError%0A%0ATraceback`,
      ])
    }
  })

  it('[AG4] still lists the checks that did not need that service', () => {
    const given = grade([check('a'), failed('b', { message: NOT_STARTED.message })], { notStarted: NOT_STARTED })
    expect(classroom50Result(buildFeedback(given, []), 1, {}, NOW).tests).toEqual([
      { 'test-name': 'orders did not start', passed: false, score: 0, 'max-score': 2 },
      { 'test-name': 'a', passed: true, score: 2, 'max-score': 2 },
    ])
  })

  it('[AG4] fails code that never finishes, although it has no failed check', () => {
    const feedback = buildFeedback(grade([], { points: 0, problem: 'the checks were stopped after 300 s' }), [])
    expect(classroom50Result(feedback, 1, {}, NOW).tests).toMatchObject([{ passed: false, 'max-score': 4 }])
  })

  it('[AG4] annotates the line of a failed check, if it is in the repository', () => {
    const repository = at({ 'lesson/checks/test_a.py': 'import pytest\n\ndef test_b(lab): ...\n' })
    const feedback = buildFeedback(grade([failed('b', { id: 'checks/test_a.py::test_b[x::y]' })]), [])
    const lesson = path.join(repository, 'lesson')
    expect(annotations(feedback, repository, lesson)).toEqual([
      '::error file=lesson/checks/test_a.py,line=3,title=b::b was wrong',
    ])
    expect(annotations(feedback, at({}), lesson)).toEqual(['::error title=b::b was wrong'])
  })

  it('[AG3] shows only the hint of a hidden check', () => {
    const shown = everything(grade([failed('SECRET', { hidden: true, hint: 'Think of retries.' })]))
    expect(shown).not.toContain('SECRET')
    expect(shown).toContain('Think of retries.')
  })

  it('[AG3] tells neither a withheld seed nor what happened on it', () => {
    const shown = everything(grade([check('a'), failed('a', { seed: 4711, message: 'SECRET' })]), [4711])
    expect(shown).not.toMatch(/SECRET|4711/)
    expect(shown).toContain('fails on one that your instructor added')
  })

  it('[AG3] keeps withheld checks and the total back until grades are published', () => {
    const withheld = failed('b', { id: 'checks/withheld/test_b_withheld.py::test_b' })
    const { output, tests, score } = gradescopeResults(buildFeedback(grade([check('a'), withheld]), []))
    expect(tests.map(({ visibility }) => visibility)).toEqual(['visible', 'after_published'])
    expect([score, output]).toEqual([2, expect.not.stringMatching(/\d/)])
  })

  it.each([
    ['deadline', 'after_due_date'],
    ['on-request', 'after_published'],
  ] as const)('[AG8] shows nothing of a result whose release is %s', (release, visibility) => {
    const feedback = { ...buildFeedback(grade([check('a'), failed('b')]), []), notes: ['Not passed.'] }
    const { output, tests } = gradescopeResults(feedback, release)
    expect(tests).toMatchObject([{ visibility, output: 'Not passed.' }, { visibility }, { visibility }])
    expect(output).not.toMatch(/\d|passed/)
  })
})

describe('text from learners', () => {
  const pieces = [
    '`',
    '\n```\n',
    '\n',
    '\r',
    '|',
    '<img src=x>',
    '[a](b)',
    '# ',
    '*',
    '\\',
    '&amp;',
    '::error::',
    '%0A',
    ',',
    'a',
  ]
  const text = fc.array(fc.constantFrom(...pieces), { minLength: 1 }).map((parts) => `a${parts.join('')}z`)

  it('[AG7] stays text in Markdown', async () => {
    const markdown = new MarkdownIt({ html: true })
    const tags = (words: string): unknown =>
      markdown
        .render(markdownReport(words, buildFeedback(grade([failed(words)], { problem: words }), [])))
        .match(/<[^>]*>/g)
    await fc.assert(
      fc.property(text, (words) => {
        expect(tags(words)).toEqual(tags('plain'))
      }),
      { seed: 1 },
    )
  })

  it('[AG7] stays within one workflow command', async () => {
    await fc.assert(
      fc.property(text, (words) => {
        const parts = /^::error file=([^,:\r\n]*),title=([^,:\r\n]*)::([^\r\n]*)$/.exec(
          annotation(words, words, { file: words }),
        )
        expect(parts?.slice(1).map(decodeURIComponent)).toEqual([words, words, words])
      }),
      { seed: 1 },
    )
  })

  it('[AG7] cannot outgrow the limits of a release or of annotations', () => {
    const checks = Array.from({ length: 200 }, (_, i) => failed(`c${i}`, { message: 'x'.repeat(1e5) }))
    const feedback = buildFeedback(grade(checks), [])
    expect(markdownReport('Hello', feedback).length).toBeLessThan(125_000)
    expect(annotations(feedback, at({}), '')).toHaveLength(10)
  })

  it('[AG7] cannot redirect the result with a link', () => {
    const [repository, other] = [at({}), at({ file: 'kept' })]
    symlinkSync(path.join(other, 'file'), path.join(repository, 'result.json'))
    expect(
      reportToGitHub(
        { kind: 'graded', grade: grade([failed('a')]) },
        manifest('classroom50'),
        repository,
        '',
        () => {},
      ),
    ).toBe(0)
    expect(readFileSync(path.join(other, 'file'), 'utf8')).toBe('kept')
  })
})

describe('no grade', () => {
  const results = (one: Grade): unknown => ({ results: [{ best: { grade: one } }] })

  it("[AG5] tells the learner's problems from the autograder's", () => {
    expect(parseGradeOutcome({ results: [], ungraded: [{ problem: 'no main.py' }] })).toEqual({
      kind: 'unusable',
      problem: 'no main.py',
    })
    const killed = "the sandbox's process ended with SIGKILL"
    expect(parseGradeOutcome({ results: [], ungraded: [{ problem: killed }] }).kind).toBe('broken')
    expect(parseGradeOutcome(results(grade([check('a')], { problem: killed }))).kind).toBe('broken')
    const kinds = [{}, { isUngraded: true }, { isUngraded: true, isTransient: true }].map(
      (why) => parseGradeOutcome(results(grade([], { problem: 'it went wrong', ...why }))).kind,
    )
    expect(kinds).toEqual(['graded', 'unusable', 'broken'])
  })

  it.each(['unusable', 'broken'] as const)('[AG5] leaves Gradescope no score if the outcome is %s', (kind) => {
    const [root, lines] = [at({ 'results/results.json': '{"score": 1}' }), [] as string[]]
    const code = reportToGradescope({ kind, problem: 'no main.py' }, manifest('gradescope'), root, (line) =>
      lines.push(line),
    )
    expect([code, lines]).toEqual([2, ['Not graded: no main.py']])
    expect(existsSync(path.join(root, 'results/results.json'))).toBe(false)
  })

  it('[AG5] leaves Classroom 50 no score to collect', () => {
    const repository = at({ summary: '' })
    vi.stubEnv('GITHUB_STEP_SUMMARY', path.join(repository, 'summary'))
    expect(
      reportToGitHub({ kind: 'unusable', problem: 'no main.py' }, manifest('classroom50'), repository, '', () => {}),
    ).toBe(2)
    expect(existsSync(path.join(repository, 'result.json'))).toBe(false)
    expect(readFileSync(path.join(repository, 'summary'), 'utf8')).toMatch(/not graded[^]*no main\.py/)
  })
})

it("[AG6] finds a candidate's seed by email address before name", () => {
  const root = at({ 'submission_metadata.json': '{"users": [{"email": "One@school.example", "name": "Learner One"}]}' })
  expect(seedOfSubmitter({ 'Learner One': 1, 'one@school.example': 0 }, root)).toBe(0)
  expect(seedOfSubmitter({ 'learner one': 1 }, root)).toBe(1)
  expect(seedOfSubmitter({ 'Learner Two': 2 }, root)).toBeUndefined()
})
