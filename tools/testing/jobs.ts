import { filesOf, quickFiles, runnerOf, type Runner } from './places.ts'
import { SUITES, type Suite } from './suites.ts'

/** The unit that is scheduled, timed and recorded: a part of the quick tests, a suite, or one batch of a suite. */
export interface Job extends Pick<Suite, 'isSerial'> {
  name: string
  /** Its suite, or its part of the quick tests. */
  suite: string
  /** `quick` runs in `npm test`, `core` in every CI run, and `rotating` when it is its turn. */
  tier: 'quick' | 'core' | 'rotating'
  runner: Runner | 'tools'
  /** Test files; or for `tools`, scripts with their arguments. */
  files: string[]
  /** Only the tests with the word `own` in their names run. `all` has the words of the whole suite. */
  batch?: { own: string; all: string[] }
}

const TOOLS = {
  // The host's package runs on an older Node, so its types are checked separately, without newer features.
  types: [
    'node_modules/typescript/bin/tsc -p .',
    'node_modules/typescript/bin/tsc -p tools/host',
    'node_modules/pyright/index.js -p python',
  ],
  lint: [
    'node_modules/oxlint/bin/oxlint --deny-warnings',
    'node_modules/knip/bin/knip.js --no-progress',
    'tools/testing/lint-python.ts',
    'tools/format.ts --check',
  ],
}

/** The folders of tests/ whose quick tests are long enough for a job of their own. */
const LARGE = ['checks', 'cli', 'course', 'grading', 'page', 'process', 'runtime', 'school', 'servers']

export function quickJobs(): Job[] {
  const job = (name: string, suite: string, runner: Job['runner'], files: string[]): Job => ({
    name,
    suite,
    tier: 'quick',
    runner,
    files,
  })
  const byFolder = Map.groupBy(
    quickFiles('node'),
    (file) => LARGE.find((folder) => file.startsWith(`tests/${folder}/`)) ?? 'other',
  )
  return [
    ...Object.entries(TOOLS).map(([name, scripts]) => job(name, name, 'tools', scripts)),
    ...[...byFolder].map(([folder, files]) => job(`node/${folder}`, 'node', 'node', files)),
    job('browser', 'browser', 'browser', quickFiles('browser')),
  ]
}

function jobsOf(suite: Suite): Job[] {
  const { name, batches, isCore, isSerial } = suite
  const files = filesOf(suite)
  const [runner, ...others] = new Set(files.map(runnerOf))
  if (!runner || others.length > 0)
    throw new Error(`tools/testing/suites.ts: ${name} needs test files, either all for Node or all for the browser`)
  const job: Job = { name, suite: name, tier: isCore ? 'core' : 'rotating', runner, files, isSerial }
  return batches?.map((own) => ({ ...job, name: `${name}/${own}`, batch: { own, all: batches } })) ?? [job]
}

/** The jobs of the complete run. */
export const allJobs = (): Job[] => [...quickJobs(), ...SUITES.flatMap(jobsOf)]

/** Returns the jobs that have one of these names, or whose suite has; all of them if there are no names. */
export function named(jobs: Job[], names: string[]): Job[] {
  const has = (job: Job, name: string): boolean => job.name === name || job.suite === name
  const unknown = names.filter((name) => !jobs.some((job) => has(job, name)))
  if (unknown.length > 0) {
    const suites = [...new Set(jobs.map(({ suite }) => suite))]
    throw new Error(`There is no suite ${unknown.join(', ')}. The suites: ${suites.join(', ')}`)
  }
  return jobs.filter((job) => names.length === 0 || names.some((name) => has(job, name)))
}

/** Matches the names of a batch's tests. `hops` does not match `host-hops`. */
export const batchPattern = (word: string): RegExp => new RegExp(String.raw`(?<![\w-])${word}(?![\w-])`)

/** For the files that belong to a job. */
export const fileNameOf = (job: Pick<Job, 'name'>): string => job.name.replaceAll('/', '.')
