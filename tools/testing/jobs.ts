import { CASES } from '../../bench/cases.ts'
import { LESSONS } from './course.ts'
import { savedSeconds } from './durations.ts'
import type { Place } from './inputs/project-files.ts'
import { runnerOf, testFiles, type Runner } from './places.ts'

/** The unit that is selected, timed and recorded: a tool, a test file, or one batch of a test file. */
export interface Job {
  /** For tests, the file's path in tests/ without its ending, and then the batch. */
  name: string
  runner: Runner | 'tools'
  /** A test file; or for a tool, a script with its arguments. */
  file: string
  /** `npm test` runs it. */
  isQuick: boolean
  /** Only the tests with the word `own` in their names run. `all` has the words of the whole file. */
  batch?: { own: string; all: string[] }
  /** The only lesson that it tests. */
  lesson?: string
  /** The only benchmark that it runs. */
  benchmark?: string
  /** It leaves out its costliest part (tests/brief.ts) until this folder changes, or until a release. */
  defersUntil?: Place
  /** For a tool: the files that it reads. */
  reads?: RegExp
}

/** A Node test file that takes at most this many seconds is quick. So is a new one, until its duration is saved. */
const QUICK_SECONDS = 1.5

/** These are quick however long they take. */
export const SAMPLES = [
  // A learner's journey in the browser.
  'browser/journey',
  // The rules for the whole tree, and the cheaper pins of the public surface.
  ...['docs', 'layering', 'wording', 'surface/schemas', 'surface/school-routes', 'surface/json-output', 'surface/lab'],
  // That lessons are archived, and that nothing relies on Linux's paths or line endings.
  ...['grading/editions/built-in', 'tools/windows-bundle', 'tools/windows-checkout'],
  // Each layer that is slow to test, for real.
  ...['process/service', 'checks/grade/lab', 'runtime/live-run', 'cli/daily', 'grading/lateness', 'school/step-times'],
  ...['lessons/sample', 'parity/sample', 'conformance/sample', 'parsers/quick', 'shell/limits'],
]

const SCRIPTS = /\.([cm]?ts|tsx|mjs)$|(^|\/)(package(-lock)?|tsconfig)\.json$/
const PYTHON = /^python\/|^package-lock\.json$/
const either = (...patterns: RegExp[]): RegExp => new RegExp(patterns.map(({ source }) => source).join('|'))

const TOOLS: [name: string, script: string, reads: RegExp][] = [
  ['types/typescript', 'node_modules/typescript/bin/tsc -p .', either(SCRIPTS, /^(src|tests|tools)\/.*\.json$/)],
  // The host's package runs on an older Node, so its types are checked separately, without newer features.
  ['types/host', 'node_modules/typescript/bin/tsc -p tools/host', SCRIPTS],
  ['types/python', 'node_modules/pyright/index.js -p python', PYTHON],
  ['lint/oxlint', 'node_modules/oxlint/bin/oxlint --deny-warnings', either(SCRIPTS, /^\.oxlintrc/)],
  ['lint/knip', 'node_modules/knip/bin/knip.js --no-progress', either(SCRIPTS, /^knip\.|\.html$|^\.github\//)],
  ['lint/ruff', 'tools/testing/lint-python.ts', either(PYTHON, /lint-python\.ts$/)],
  ['lint/format', 'tools/format.ts --check', either(SCRIPTS, PYTHON, /\.css$|^\.oxfmtrc/)],
]

const EXAM_BATCHES = ['all-tasks', 'batch-1', 'batch-2', 'batch-3', 'batch-4']

type Batch = Pick<Job, 'lesson' | 'benchmark' | 'defersUntil'> & { own: string }
const eachLesson = (defers: boolean): Batch[] =>
  LESSONS.map((id) => ({ own: id, lesson: id, ...(defers && { defersUntil: `lessons/${id}/` }) }))

/** The test files that are split into several jobs, by a word in the names of their tests. */
export const BATCHES: Record<string, Batch[]> = {
  'lessons/check': eachLesson(true),
  'lessons/survivors': eachLesson(true),
  'lessons/recordings': eachLesson(false),
  'lessons/exercises': eachLesson(false),
  'lessons/exam-tasks': EXAM_BATCHES.map((own) => ({ own, lesson: '08-capstone/04-exam' })),
  'browser/walk': eachLesson(true),
  'bench/short': Object.keys(CASES).map((own) => ({ own, benchmark: own, defersUntil: 'bench/' })),
}

const nameOf = (file: string): string => file.replace(/^tests\/|\.(test|spec)\.tsx?$/g, '')

function jobsOf(file: string): Job[] {
  const name = nameOf(file)
  const runner = runnerOf(file)
  if (!runner)
    throw new Error(`${file}: name a test for Node NAME.test.ts, and one for Chromium tests/browser/NAME.spec.ts`)
  const batches = BATCHES[name]
  const isQuick = SAMPLES.includes(name) || (runner === 'node' && (savedSeconds(name) ?? 0) <= QUICK_SECONDS)
  if (!batches) return [{ name, runner, file, isQuick }]
  const all = batches.map(({ own }) => own)
  return batches.map(({ own, ...more }) => ({
    name: `${name}/${own}`,
    runner,
    file,
    isQuick: false,
    batch: { own, all },
    ...more,
  }))
}

/** The jobs of the complete run. */
export const allJobs = (): Job[] => [
  ...TOOLS.map(([name, file, reads]): Job => ({ name, runner: 'tools', file, isQuick: true, reads })),
  ...testFiles().flatMap(jobsOf),
]

/**
 * Returns the jobs that have one of these names; all of them if there are none. A name is a runner, a test file, or
 * any whole part of a job's name, such as a folder or a lesson.
 */
export function named(jobs: Job[], names: string[]): Job[] {
  const has = (job: Job, name: string): boolean =>
    job.runner === name || `/${job.name}/`.includes(`/${nameOf(name.replaceAll('\\', '/')).replace(/\/$/, '')}/`)
  const unknown = names.filter((name) => !jobs.some((job) => has(job, name)))
  if (unknown.length > 0)
    throw new Error(
      `No job is called ${unknown.join(' or ')}. Name a folder or a file of tests/, or a lesson such as ` +
        `${LESSONS[0]}. \`npm run test:all -- --list --again\` lists all jobs.`,
    )
  return jobs.filter((job) => names.length === 0 || names.some((name) => has(job, name)))
}

/** Matches the names of these batches' tests. `hops` does not match `host-hops`. */
export const batchPattern = (...words: string[]): RegExp =>
  new RegExp(String.raw`(?<![\w-])(?:${words.join('|')})(?![\w-])`)

/** For the files that belong to a job. */
export const fileNameOf = (job: Pick<Job, 'name'>): string => job.name.replaceAll('/', '.')
