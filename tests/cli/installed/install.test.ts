import { spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { listFiles } from '../../../src/node/system/files.ts'
import { commitPackage } from '../../../tools/package/branch.ts'
import { makePackage } from '../../../tools/package/make.ts'
import { course, lesson } from '../course.ts'
import { folder as temporaryFolder } from '../faultline.ts'
import { wheel } from '../wheels.ts'
import { bareMachine, packageFile } from './package-file.ts'
import { followReadme, installAsInReadme } from './readme.ts'
import { commitAll, install, shellWith, teachCourse } from './user.ts'

const temp = mkdtempSync(path.join(tmpdir(), 'faultline-install-'))
afterAll(() => rmSync(temp, { recursive: true, force: true }))

const env = bareMachine(temp)
const run = shellWith(env)

describe('the package file', () => {
  const folder = path.join(temp, 'from-package')

  beforeAll(async () => {
    installAsInReadme(env, folder, await packageFile(temp))
  }, 600_000)

  it('[G27] unpacks nothing for its help', () => {
    expect(run(folder, 'npx', 'faultline', 'grade', '--help')).toMatchObject({ status: 0, stderr: '' })
    expect(existsSync(path.join(temp, 'cache/faultline/unpacked'))).toBe(false)
  }, 60_000)

  it('[G11] is enough to write, check, grade and publish a course', { timeout: 480_000 }, () => {
    teachCourse(run, folder)
    // No xz was made here, so no Python was needed.
    expect(existsSync(path.join(folder, 'course/site/sandbox/first.xz'))).toBe(true)
    expect(listFiles(path.join(temp, 'cache')).filter((name) => name.endsWith('.xz'))).toEqual([])
  })

  followReadme(env, folder, 'all')

  it('[D10] has the course, which no command changes', { timeout: 240_000 }, () => {
    const faultline = (cwd: string, ...args: string[]) => run(path.join(folder, cwd), 'npx', 'faultline', ...args)
    expect(faultline('.', 'new', 'mutant', 'faultline/timeouts', 'x')).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('is in the installed package'),
    })
    expect(faultline('.', 'new', 'course', 'chosen', 'Chosen', '--from', 'faultline/resilience').status).toBe(0)
    expect(faultline('chosen', 'build', '--no-solutions').stdout).toContain('Chosen, 10 lessons')
  })

  it('[G27] runs a lab for a user who has no cache folder', { timeout: 120_000 }, () => {
    const homeless = shellWith({ ...env, XDG_CACHE_HOME: path.join(folder, 'package.json'), TMPDIR: temp })
    const project = 'node_modules/faultline/sandbox-templates/fastapi-service'
    expect(homeless(folder, 'npx', 'faultline', 'run', project, '--for', '1s', '--json')).toMatchObject({
      status: 0,
      stderr: '',
    })
  })

  it('[G11] fetches Python packages that a project asks for', { timeout: 120_000 }, () => {
    const [name, bytes] = wheel('planted_words', '1.5', 'HELLO = "hello"\n')
    const project = path.join(folder, 'project')
    mkdirSync(path.join(project, 'orders'), { recursive: true })
    for (const [file, content] of Object.entries({
      [name]: bytes,
      'compose.yaml': 'services:\n  orders:\n    build: ./orders\n    command: python main.py\n',
      'orders/requirements.txt': 'planted-words\n',
      'orders/main.py': 'import planted_words\nprint(planted_words.HELLO)\n',
    }))
      writeFileSync(path.join(project, file), content)
    const { stdout, stderr } = spawnSync('npx', ['faultline', 'run', 'project', '--for', '1s'], {
      cwd: folder,
      env: { ...env, PIP_NO_INDEX: '1', PIP_FIND_LINKS: project },
      encoding: 'utf8',
    })
    expect(stderr + stdout).toMatch(/orders\s+hello/)
  })

  /** Runs a command that serves the page, until it has printed `last`, and then `use` has ended. */
  async function serving(args: string[], last: string, use: (address: string) => Promise<void>): Promise<void> {
    const server = spawn('npx', ['faultline', ...args, '--no-browser', '--port', '0'], {
      cwd: folder,
      env,
      stdio: ['ignore', 'pipe', 'inherit'],
      detached: true,
    })
    try {
      const address = await new Promise<string>((resolve, reject) => {
        let said = ''
        server.stdout.on('data', (chunk: Buffer) => {
          said += chunk.toString()
          if (said.includes('✗')) reject(new Error(said))
          if (said.includes(last)) resolve(/http:\/\/\S+/.exec(said)![0])
        })
      })
      await use(address)
    } finally {
      process.kill(-server.pid!, 'SIGTERM')
    }
  }

  it('[G11] has the page with its sandbox', { timeout: 60_000 }, async () => {
    mkdirSync(path.join(folder, 'opened'))
    await serving(['open', 'opened'], 'Ctrl-C', async (address) => {
      expect(await (await fetch(address)).text()).toContain('<div id="root">')
      for (const file of ['sandbox/manifest.json', 'sandbox/worker.js', 'sandbox/site.zip'])
        expect((await fetch(new URL(file, address))).status, file).toBe(200)
    })
  })

  it('[AU23] serves a lesson to the editor, and checks it', { timeout: 240_000 }, async () => {
    const made = temporaryFolder({ ...course(lesson()), 'lessons/course.yaml': 'title: Authored\n' })
    onTestFinished(made.remove)
    await serving(
      ['author', path.join(made.dir, 'lessons/01-part/01-hello')],
      'Everything as expected',
      async (address) => {
        expect(await (await fetch(address)).text()).toContain('<title>Authored</title>')
        const files = await fetch(new URL(`folder/files?token=${new URL(address).searchParams.get('folder')}`, address))
        expect(await files.json()).toMatchObject({ isReadOnly: false, files: { 'lesson.md': expect.any(String) } })
      },
    )
  })
})

it('[G11] is installed from the address of a git repository whose branch holds it', { timeout: 240_000 }, async () => {
  const repository = path.join(temp, 'repository')
  mkdirSync(repository)
  writeFileSync(path.join(repository, '.gitignore'), 'dist/\n')
  commitAll(run, repository)
  const folder = await makePackage(path.join(temp, 'small'))
  expect(() => commitPackage(folder, { repository, branch: 'main', message: 'x' })).toThrow('main is checked out here')
  commitPackage(folder, { repository, branch: 'package', message: 'faultline' })
  expect(run(repository, 'git', 'status', '--porcelain').stdout).toBe('')

  const there = install(run, path.join(temp, 'from-git'), `git+${pathToFileURL(repository).href}#package`)
  expect(run(there, 'npx', 'faultline', 'new', 'course', 'mine', 'REST APIs')).toMatchObject({ status: 0, stderr: '' })
  expect(existsSync(path.join(there, 'mine/lessons/01-rest-apis/01-hello/lesson.md'))).toBe(true)
})
