import { CASES } from '../../bench/cases.ts'
import { LESSONS } from './course.ts'
import { runnerOf, testFiles, type Runner } from './places.ts'
import { isQuick } from './quick.ts'

/** The unit that is selected and timed: a tool, a test file, or one batch of a test file. */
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
}

const TOOLS = {
  'types/typescript': 'node_modules/typescript/bin/tsc -p .',
  // The host's package runs on an older Node, so its types are checked separately, without newer features.
  'types/host': 'node_modules/typescript/bin/tsc -p tools/host',
  'types/python': 'node_modules/pyright/index.js -p python',
  'lint/oxlint': 'node_modules/oxlint/bin/oxlint --deny-warnings',
  'lint/knip': 'node_modules/knip/bin/knip.js --no-progress',
  'lint/ruff': 'tools/testing/lint-python.ts',
  'lint/format': 'tools/format.ts --check',
}

const EXAM_BATCHES = ['all-tasks', 'batch-1', 'batch-2', 'batch-3', 'batch-4']
const EACH_LESSON = LESSONS.map((id) => ({ own: id, lesson: id }))

/** The test files that are split into several jobs, by a word in the names of their tests. */
export const BATCHES: Record<string, { own: string; lesson?: string }[]> = {
  'lessons/check': EACH_LESSON,
  'lessons/survivors': EACH_LESSON,
  'lessons/recordings': EACH_LESSON,
  'lessons/exam-tasks': EXAM_BATCHES.map((own) => ({ own, lesson: '08-capstone/04-exam' })),
  'browser/walk': EACH_LESSON,
  'bench/short': Object.keys(CASES).map((own) => ({ own })),
}

const nameOf = (file: string): string => file.replace(/^tests\/|\.(test|spec)\.tsx?$/g, '')

function jobsOf(file: string): Job[] {
  const name = nameOf(file)
  const runner = runnerOf(file)
  if (!runner)
    throw new Error(`${file}: name a test for Node NAME.test.ts, and one for Chromium tests/browser/NAME.spec.ts`)
  const batches = BATCHES[name]
  if (!batches) return [{ name, runner, file, isQuick: isQuick(name) }]
  const all = batches.map(({ own }) => own)
  return batches.map(({ own, lesson }) => ({
    name: `${name}/${own}`,
    runner,
    file,
    isQuick: false,
    batch: { own, all },
    lesson,
  }))
}

/** The jobs of the complete run. */
export const allJobs = (): Job[] => [
  ...Object.entries(TOOLS).map(([name, file]): Job => ({ name, runner: 'tools', file, isQuick: true })),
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
        `${LESSONS[0]}. \`npm run test:all -- --list\` lists all jobs.`,
    )
  return jobs.filter((job) => names.length === 0 || names.some((name) => has(job, name)))
}

/** Matches the names of these batches' tests. `hops` does not match `host-hops`. */
export const batchPattern = (...words: string[]): RegExp =>
  new RegExp(String.raw`(?<![\w-])(?:${words.join('|')})(?![\w-])`)

/** For the files that belong to a job. */
export const fileNameOf = (job: Pick<Job, 'name'>): string => job.name.replaceAll('/', '.')
