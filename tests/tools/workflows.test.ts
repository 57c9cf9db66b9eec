import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { ROOT } from '../../src/node/system/paths.ts'
import { readArguments } from '../../tools/testing/arguments.ts'

interface Job {
  env?: Record<string, string>
  strategy: { matrix: Record<string, string[]> }
  steps: { run?: string; uses?: string; with?: Record<string, unknown> }[]
}

const read = (file: string): string => fs.readFileSync(path.join(ROOT, file), 'utf8')
const jobOf = (workflow: string, name: string): Job =>
  (parse(read(`.github/workflows/${workflow}.yml`)) as { jobs: Record<string, Job> }).jobs[name]!
const commandsOf = ({ steps }: Job): string[] => steps.flatMap(({ run }) => run ?? [])

it.skipIf(spawnSync('actionlint', ['-version']).error)('our GitHub workflows are valid (needs actionlint)', () => {
  const workflows = fs.globSync('.github/workflows/*.yml', { cwd: ROOT })
  expect(workflows).not.toEqual([])
  expect(spawnSync('actionlint', workflows, { cwd: ROOT, encoding: 'utf8' })).toMatchObject({ status: 0, stdout: '' })
})

it("the tests have root's own home for Firefox, and the history to select jobs from", () => {
  const nearest = jobOf('test', 'nearest')
  for (const { env } of [nearest, jobOf('nightly', 'shard')]) expect(env).toMatchObject({ HOME: '/root' })
  const checkout = nearest.steps.find(({ uses }) => uses?.startsWith('actions/checkout'))
  expect(checkout?.with).toMatchObject({ 'fetch-depth': 0 })
})

it('the shards make a complete run, and a release gets their results', () => {
  const { shard, results, ...others } = readArguments(
    commandsOf(jobOf('nightly', 'shard'))
      .at(-1)!
      .replaceAll(/\$\{\{.*?\}\}/g, '6')
      .split(' ')
      .slice(4),
    {},
  )
  expect([shard, others]).toEqual([
    { index: 6, count: 6 },
    { minutes: Infinity, names: [], workers: 2 },
  ])
  const artifact = (job: Job, verb: string) =>
    job.steps.find(({ uses }) => uses?.startsWith(`actions/${verb}-artifact`))!.with as Record<string, string>
  const uploaded = artifact(jobOf('nightly', 'shard'), 'upload')
  expect(uploaded['path']!.replace(/\$\{\{.*\}\}/, '6')).toBe(results)
  expect(path.matchesGlob(uploaded['name']!, artifact(jobOf('release', 'build'), 'download')['pattern']!)).toBe(true)
})

it('Windows and macOS run scripts, a template and a lesson that exist', () => {
  const job = jobOf('test', 'first-use')
  expect(job.strategy.matrix['os']!.map((os) => os.split('-')[0])).toEqual(['windows', 'macos'])
  const named = (pattern: RegExp): string[] => commandsOf(job).flatMap((command) => pattern.exec(command)?.[1] ?? [])
  const { scripts } = JSON.parse(read('package.json')) as { scripts: object }
  expect(named(/^npm run (\S+)/).filter((name) => name in scripts)).toEqual(['setup', 'build'])
  const places = [
    ...named(/faultline doctor (\S+)/),
    ...named(/playwright test (\S+)/),
    ...named(/playwright test .* -g (\S+)/).map((lesson) => `lessons/01-rest-apis/${lesson}`),
  ]
  expect(places.map((place) => fs.existsSync(path.join(ROOT, place)))).toEqual([true, true, true])
})
