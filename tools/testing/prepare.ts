import path from 'node:path'
import { ensureChromium } from '../../src/cli/browser/chromium.ts'
import { run } from '../../src/node/bootstrap/run.mjs'
import { ROOT } from '../../src/node/system/paths.ts'
import { siteOf } from '../../tests/browser/sites.ts'
import type { Inputs } from './inputs/inputs.ts'
import type { Job } from './jobs.ts'

const opens = ({ runner, file }: Job, site: string): boolean => runner === 'browser' && siteOf(file) === site

/** Returns the scripts that make what these jobs use, with their arguments. */
export function buildsFor(jobs: Job[], inputs: Inputs): string[] {
  const tests = jobs.filter(({ runner }) => runner !== 'tools')
  // A command builds the page that it needs, but within the time limit of its test. No quick test needs one.
  const runs = (job: Job, file: string): boolean => !job.isQuick && inputs.runs(job, file)
  const builds: Record<string, (job: Job) => boolean> = {
    'tools/setup.ts': () => true,
    'tools/build.ts --local': (job) =>
      opens(job, 'real') ||
      inputs.mentions(job, /\b(UNPACKED_)?DIST\b/) ||
      (job.runner === 'node' && runs(job, 'src/cli/commands/open.ts')),
    'tools/fixture-site.ts': (job) => opens(job, 'fixture'),
    'tools/build.ts --any-course': (job) => runs(job, 'src/publish/site/built-page.ts'),
  }
  return Object.keys(builds).filter((script) => tests.some(builds[script]!))
}

/** Builds in processes of their own, because the bundler never gives its memory back. */
export async function build(scripts: string[]): Promise<void> {
  for (const [script, ...args] of scripts.map((line) => line.split(' ')))
    if ((await run(process.execPath, [path.join(ROOT, script!), ...args])) !== 0)
      throw new Error('The tests cannot run without the build.')
}

export async function prepare(jobs: Job[], inputs: Inputs): Promise<void> {
  await build(buildsFor(jobs, inputs))
  if (jobs.some(({ runner, isQuick }) => runner === 'browser' || !isQuick))
    process.env['CHROMIUM_PATH'] = ensureChromium()
}
