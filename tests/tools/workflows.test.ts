import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { ROOT } from '../../src/node/system/paths.ts'

interface Job {
  env?: Record<string, string>
  with?: Record<string, unknown>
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

it("the shards have root's own home for Firefox, and the history to select tests from", () => {
  const { env, steps } = jobOf('test', 'shard')
  expect(env).toMatchObject({ HOME: '/root' })
  expect(steps.find(({ uses }) => uses?.startsWith('actions/checkout'))?.with).toMatchObject({ 'fetch-depth': 0 })
})

it('only a release makes the shards run everything', () => {
  expect(commandsOf(jobOf('test', 'shard')).at(-1)).toMatch(
    /--workers 2 \$\{\{ inputs\.release && '--release' \|\| '' \}\}$/,
  )
  expect(parse(read('.github/workflows/test.yml'))).toHaveProperty('on.workflow_call.inputs.release.default', false)
  expect(jobOf('release', 'test').with).toEqual({ release: true })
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
