import path from 'node:path'
import { ensureChromium, findChromium } from '../../src/cli/browser/chromium.ts'
import { getErrorMessage } from '../../src/lib/error-message.ts'
import { run } from '../../src/node/bootstrap/run.mjs'
import { ROOT } from '../../src/node/system/paths.ts'
import { siteOf } from '../../tests/browser/sites.ts'
import type { Job } from './jobs.ts'

const opens = ({ runner, file }: Job, site: string): boolean => runner === 'browser' && siteOf(file) === site

/** A command builds the page that it needs, but within the time limit of its test. */
const mayNeedPage = (job: Job): boolean => !job.isQuick && !job.lesson

const BUILDS: Record<string, (job: Job) => boolean> = {
  'tools/setup.ts': ({ runner }) => runner !== 'tools',
  'tools/build.ts --local': (job) => opens(job, 'real') || mayNeedPage(job),
  'tools/fixture-site.ts': (job) => opens(job, 'fixture'),
  'tools/build.ts --any-course': mayNeedPage,
}

/** Builds in processes of their own, because the bundler never gives its memory back. */
export async function build(scripts: string[], signal?: AbortSignal): Promise<void> {
  for (const [script, ...args] of scripts.map((line) => line.split(' ')))
    if ((await run(process.execPath, [path.join(ROOT, script!), ...args], { signal })) !== 0)
      throw new Error('The tests cannot run without the build.')
}

/** Makes what these jobs use, unless it is stopped. A build whose sources have not changed takes a moment. */
export async function prepare(jobs: Job[], stop: AbortSignal): Promise<void> {
  const scripts = Object.keys(BUILDS).filter((script) => jobs.some(BUILDS[script]!))
  await build(scripts, stop).catch((error: unknown) => {
    if (!stop.aborted) throw error
  })
}

const needsChromium = ({ runner, name }: Job): boolean =>
  runner === 'browser' || /^(bench\/short|cli\/installed)\//.test(name)

/** Installs Chromium if these jobs need it and that is allowed. Returns the jobs that cannot run without it. */
export function provideChromium(jobs: Job[]): Job[] {
  const needing = jobs.filter(needsChromium)
  if (needing.length === 0 || findChromium() !== null) return []
  try {
    ensureChromium()
    return []
  } catch (error) {
    console.log(getErrorMessage(error))
    return needing
  }
}
