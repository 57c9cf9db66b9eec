import { exec, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { parse as parseToml } from 'smol-toml'
import { afterEach, describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { selectTextFiles } from '../../src/contract/files.ts'
import { listUnlockedProjects } from '../../src/contract/repository.ts'
import { readExported } from '../../src/cli/commands/export.ts'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { parsePinnedVersions } from '../../src/lab/export/dockerfile.ts'
import { exportProject } from '../../src/lab/export/project.ts'
import { withoutExport } from '../../src/lab/export/strip-export.ts'
import { lockProject } from '../../src/lab/export/uv-lock.ts'
import { readLab } from '../../src/lab/read-lab.ts'
import { readKit } from '../../src/node/python-sources.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { buildExportedProject } from '../../src/page/playground/download/adapters/export-project.ts'
import { prepare, Servers } from '../../tools/conformance/servers/pool.ts'
import { folder } from '../cli/faultline.ts'

const LESSON = path.join(ROOT, 'lessons/09-ship-it/20-project-6')
const [PYPROJECT, LOCK, WORKFLOW] = ['services/pyproject.toml', 'services/uv.lock', '.github/workflows/ci.yml']

const kit = await readKit()
const { lesson } = await loadLesson(LESSON)
const solved = selectTextFiles({ ...lesson.start, ...lesson.solution })
/** What "Download the project" gives a learner who has these files in place of the solution's. */
const download = (changes: Record<string, string> = {}): Record<string, string> =>
  selectTextFiles(buildExportedProject(lesson, { ...solved, ...changes }, false))
const project = download()
const withPackage = (requirement: string): string =>
  solved[PYPROJECT]!.replace('"uvicorn', `"${requirement}", "uvicorn`)
const versionsIn = (lock: string): Map<string, string> =>
  new Map((parseToml(lock)['package'] as { name: string; version: string }[]).map((one) => [one.name, one.version]))

describe('[D18] the download of the last milestone', () => {
  it('has a workflow that needs neither Faultline nor a setting', () => {
    expect(project[WORKFLOW]).not.toMatch(/faultline|vars\.|secrets\./i)
    expect(project['README.md']).not.toMatch(/npx|faultline (test|swarm)/)
    expect(project['FAULTLINE.md']).toContain('faultline swarm . --checks tests')
  })

  it('locks the packages that the project needs, from PyPI and in the versions of the sandbox', () => {
    const [locked, sandbox] = [versionsIn(project[LOCK]!), parsePinnedVersions(kit.lock)]
    expect([...locked.keys()]).toEqual(expect.arrayContaining(['tickets', 'starlette', 'psycopg-binary', 'ruff']))
    expect(locked.has('alembic')).toBe(false)
    const differing = [...versionsIn(kit.projectPackages)].filter(([name, one]) => (sandbox.get(name) ?? one) !== one)
    expect(differing, 'run tools/sandbox/project-lock.ts').toEqual([])
    expect(new Set(project[LOCK]!.match(/(?<=:\/\/)[^/]+/g))).toEqual(new Set(['pypi.org', 'files.pythonhosted.org']))
    expect(listUnlockedProjects(project)).toEqual([])
  })

  it('follows the learner’s own list of packages, and keeps their own lock', () => {
    expect(versionsIn(download({ [PYPROJECT]: withPackage('Alembic>=1') })[LOCK]!).has('mako')).toBe(true)
    expect(download({ [LOCK]: '# Mine.\n' })[LOCK]).toBe('# Mine.\n')
  })

  it.each([
    [withPackage('arrow'), 'no matching version of `arrow`'],
    [withPackage('tenacity<1'), 'no matching version of `tenacity`'],
    [withPackage('redis[hiredis]'), 'no matching version of `redis`'],
    [withPackage("redis; os_name == 'nt'"), 'only uv itself can resolve'],
    [solved[PYPROJECT]!.replace('>=3.14', '>=3.13'), 'its `requires-python` is not `>=3.14`'],
  ])('says why it has no lock file, and what to do: %#', (pyproject, reason) => {
    const made = download({ [PYPROJECT]: pyproject })
    expect(listUnlockedProjects(made)).toEqual([PYPROJECT])
    expect(made['FAULTLINE.md']).toContain(`${reason}. Run \`uv lock\``)
  })

  it('locks nothing that is not TOML', () => {
    expect(lockProject('[project', kit.projectPackages)).toEqual({ obstacle: 'it is not valid TOML' })
  })

  it('describes the learner’s own project to an assistant, and asks for hints before answers', () => {
    const notes = download({ 'services/refunds.py': '"""Gives money back."""\n' })['AGENTS.md']!
    for (const part of [
      'hints before answers',
      '| `sales` | `uvicorn sales:app --host 0.0.0.0 --port 8001` | `services/` |',
      '| `db` | `postgres:17` |',
      '- `services/refunds.py`: Gives money back.',
      'runs these in `services`, with `postgres:17` running',
      'uv sync --locked\nuv run ruff check\nuv run mypy .\nuv run pytest\n',
      '- No seat is sold twice, and nobody is turned away while there is room.',
    ])
      expect(notes).toContain(part)
    expect(download({ 'AGENTS.md': 'Mine.' })['AGENTS.md']).toBe('Mine.')
    expect(download({ [WORKFLOW]: 'jobs: [' })['AGENTS.md']).not.toContain('runs these')
  })

  it('has the same additions from the command line, and an import takes them away', async () => {
    const made = exportProject(await readExported(LESSON, true), kit)
    expect([made[LOCK], made['AGENTS.md']]).toEqual([project[LOCK], project['AGENTS.md']])
    expect(withoutExport(project).removed).toEqual(expect.arrayContaining([LOCK, 'AGENTS.md']))
  })
})

interface Job {
  defaults: { run: { 'working-directory': string } }
  services: { postgres: { image: string; env: Record<string, string> } }
  steps: { run?: string }[]
}

const hasPython = spawnSync('uv', ['python', 'find', '3.14', '--no-python-downloads']).status === 0
const hasPostgres = 'version' in prepare('postgres', () => {})

describe.skipIf(!hasPython || !hasPostgres)('[D18] on CPython (needs uv, Python 3.14 and PostgreSQL)', () => {
  let made: ReturnType<typeof folder>
  afterEach(() => made.remove())
  const job = (parse(project[WORKFLOW]!) as { jobs: { test: Job } }).jobs.test
  const run = (command: string, settings: Record<string, string> = {}) =>
    new Promise<{ passed: boolean; output: string }>((resolve) => {
      const cwd = path.join(made.dir, job.defaults.run['working-directory'])
      exec(command, { cwd, env: { ...process.env, ...settings } }, (error, stdout, stderr) =>
        resolve({ passed: error === null, output: stdout + stderr }),
      )
    })

  it('the workflow’s commands pass, and its tests notice a missing row lock', { timeout: 600_000 }, async () => {
    made = folder(project)
    const { image, env } = job.services.postgres
    const { services } = readLab({
      'compose.yaml': JSON.stringify({ services: { db: { image, environment: env } } }),
    }).lab!
    await new Servers().with(services, false, async (running) => {
      const address = `postgres:${env['POSTGRES_PASSWORD']}@${running.get('db')!.address}/${env['POSTGRES_DB']}`
      const settings = { TEST_DATABASE_URL: `postgresql+psycopg://${address}` }
      // The first command installs uv, which this machine has.
      const commands = job.steps.flatMap((step) => step.run ?? []).slice(1)
      expect(commands).toHaveLength(4)
      for (const command of commands) {
        const { passed, output } = await run(command, settings)
        expect(passed, `${command}\n${output}`).toBe(true)
      }

      const ledger = path.join(made.dir, 'services/ledger.py')
      fs.writeFileSync(ledger, project['services/ledger.py']!.replace(', with_for_update=True', ''))
      expect((await run('uv run pytest -k rush', settings)).output).toMatch(/FAILED.*test_a_rush_sells_each_seat_once/)
    })
  })

  it('uv accepts the lock of other packages, and refuses one that is out of date', { timeout: 120_000 }, async () => {
    const pyproject = withPackage('Pydantic_Settings >=2, <99').replace(/\[dependency-groups]\n.*/, '')
    made = folder(download({ [PYPROJECT]: pyproject.replace('psycopg[binary]', 'psycopg') }))
    expect(await run('uv lock --check')).toMatchObject({ passed: true })
    fs.writeFileSync(path.join(made.dir, PYPROJECT), withPackage('tenacity'))
    expect((await run('uv sync --locked')).output).toContain('needs to be updated')
  })
})
