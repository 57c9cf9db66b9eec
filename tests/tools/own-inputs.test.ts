import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { ROOT } from '../../src/node/system/paths.ts'
import { totalSeconds } from '../../tools/testing/durations.ts'
import { Inputs } from '../../tools/testing/inputs/inputs.ts'
import { allJobs, named, type Job } from '../../tools/testing/jobs.ts'
import { buildsFor } from '../../tools/testing/prepare.ts'
import { tempFolder } from './temp.ts'

// @reads src/ tools/ tests/
// @ignores docs/ lessons/ README.md CONTRIBUTING.md SECURITY.md CHANGELOG.md deploy/ .ci/ .github/

const JOBS = allJobs()
const inputs = new Inputs()
const affectedBy = (file: string): Job[] => JOBS.filter((job) => inputs.uses(job, file))
const uses = (name: string, file: string): boolean => named(JOBS, [name]).every((job) => inputs.uses(job, file))

it('the jobs that run labs depend on the engine, the Python in it, and the lock', () => {
  for (const name of ['lessons/check', 'browser/walk', 'page-check', 'installed/install', 'parity/aio', 'postgres/lab'])
    for (const file of [
      'src/kernel/world.ts',
      'src/shell/execute.ts',
      'python/faultline/plugin.py',
      'package-lock.json',
    ])
      expect(uses(name, file), `${name}: ${file}`).toBe(true)
  for (const file of ['docs/CLI.md', 'src/page/ui/App.tsx', 'tests/browser/page.ts'])
    expect(uses('conformance/promql', file), file).toBe(false)
})

it('an edit to a page of the manual takes a minute, and does not build the course', () => {
  const affected = affectedBy('docs/learning/DEBUGGING.md')
  expect(affected.map(({ name }) => name)).toContain('docs')
  // The package contains the manual and a page without lessons, and a test follows its links.
  expect(buildsFor(affected, inputs)).toEqual([
    'tools/setup.ts',
    'tools/fixture-site.ts',
    'tools/build.ts --any-course',
  ])
  expect(totalSeconds(affected)).toBeLessThanOrEqual(60)
})

it("an edit to a lesson runs its own jobs, and no other lesson's", () => {
  const lesson = '03-event-driven/07-read-models'
  const affected = affectedBy(`lessons/${lesson}/lesson.md`)
  expect(affected.filter((job) => job.lesson)).toEqual(named(JOBS, [lesson]))
})

it('an edit to the school or to a server runs no lesson that lacks it', () => {
  expect(affectedBy('src/school/server.ts').filter(({ lesson }) => lesson)).toEqual([])
  expect(['school/serve', 'school-journey', 'page-check'].map((name) => uses(name, 'src/school/server.ts'))).toEqual([
    true,
    true,
    false,
  ])
  const kafka = 'src/servers/brokers/kafka/kafka.ts'
  expect(['04-outbox', '01-timeouts'].map((lesson) => uses(lesson, kafka))).toEqual([true, false])
})

it('an edit to the school runs only the benchmarks and the installation that have one', () => {
  const names = affectedBy('src/school/grades/changes.ts').map(({ name }) => name)
  expect(names.filter((name) => /^(bench\/short|cli\/installed)\//.test(name)).sort()).toEqual([
    'bench/short/class-embedded',
    'bench/short/class-postgres',
    'bench/short/school-embedded',
    'bench/short/school-postgres',
    'cli/installed/school',
  ])
  expect(['limits-line', 'idle'].map((name) => uses(`short/${name}`, 'bench/cases/limits.ts'))).toEqual([true, false])
})

it('the files that a command opens are traced', () => {
  const log = path.join(tempFolder({}), 'reads')
  const script = "import { readFile } from 'node:fs/promises'; await readFile('README.md'); await readFile('LICENSE')"
  spawnSync(process.execPath, ['--import=./tests/trace-reads.ts', '--input-type=module', '-e', script], {
    cwd: ROOT,
    env: { ...process.env, TEST_READS: log },
  })
  expect(fs.readFileSync(log, 'utf8')).toContain('tests/tools/own-inputs.test.ts\tREADME.md\n')
})

it('npm run release refuses where no test has run', () => {
  const env = { ...process.env, TEST_RECORDS: tempFolder({}) }
  expect(spawnSync(process.execPath, ['tools/release.mjs'], { cwd: ROOT, env, encoding: 'utf8' })).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(`not run on these sources (${JOBS.length} jobs)`),
  })
})
