import fs from 'node:fs'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { buildCommand, type BuildCommand } from '../../src/cli/commands/build.ts'
import { OWN_FILES, readContents } from '../../src/node/output/own-files.ts'
import { readFromPackage } from '../../src/publish/lms/package.ts'
import { pageForAnyCourse } from '../../src/publish/site/built-page.ts'
import { readPlatformCourse } from '../../src/publish/site/page.ts'
import { buildSchoolSite } from '../../src/school/site.ts'
import { tempFolder } from '../tools/temp.ts'
import { course, lesson } from './course.ts'
import { PAGE } from './small-page.ts'

/** `faultline build` with a stand-in for the page, and without the sandbox, which take minutes to make. */
vi.mock('../../src/publish/site/built-page.ts')
vi.mock('../../src/publish/site/pack-image.ts')
vi.mock('../../src/publish/site/pack-editor.ts')
vi.setConfig({ testTimeout: 120_000 })

beforeEach(() => {
  const page = tempFolder({ ...PAGE, 'launcher.js': '', 'host/files.json': '', 'sandbox/worker.js': '' })
  vi.mocked(pageForAnyCourse).mockResolvedValue({ page, image: tempFolder({ 'manifest.json': '' }) })
  for (const stream of [process.stdout, process.stderr]) vi.spyOn(stream, 'write').mockReturnValue(true)
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

const SECRET = 'SECRET_OF_THE_SOLUTION'

function author(yaml: string) {
  const solved = lesson({ 'solution/greeter/main.py': `x = "${SECRET}"\n` })
  const dir = tempFolder({ ...course(solved, solved), 'lessons/course.yaml': yaml })
  const at = (name: string): string => path.join(dir, name)
  const read = (name: string): string => fs.readFileSync(at(name), 'utf8')
  function write(name: string, text: string): void {
    fs.mkdirSync(path.dirname(at(name)), { recursive: true })
    fs.writeFileSync(at(name), text)
  }
  return {
    at,
    read,
    write,
    build: (options: BuildCommand = {}) =>
      buildCommand(dir, { out: at(options.lms ? 'course.zip' : 'site'), local: true, ...options }),
    has: (text: string, folder = 'site') =>
      Object.values(readContents(at(folder))).some((content) => String(content).includes(text)),
    retitle: () => write('lessons/course.yaml', read('lessons/course.yaml').replace('Databases', 'Storage')),
  }
}

describe('[CM1] building a site again', () => {
  const MINE = ['.git/HEAD', 'CNAME', '_headers', '404.html', 'badges/index.html', 'assets/my-override.css']

  it.each(['this release', 'release 1.1'])("keeps the user's files in a folder of %s, but no solution", async (by) => {
    const { at, read, write, build, has } = author('title: Databases\n')
    await build({ solutions: true })
    expect(has(SECRET)).toBe(true)
    if (by === 'release 1.1') fs.rmSync(at(`site/${OWN_FILES}`))
    const mine = [...MINE.map((name) => `site/${name}`), 'site.next/notes.txt']
    for (const name of mine) write(name, 'mine')
    await build({ solutions: false })
    expect(mine.map(read)).toEqual(mine.map(() => 'mine'))
    expect(has(SECRET)).toBe(false)
  })

  it("can begin in a host's new repository", async () => {
    const { read, write, build } = author('title: Databases\n')
    for (const name of ['site/.git/HEAD', 'site/CNAME']) write(name, 'mine')
    await build()
    expect([read('site/CNAME'), read('site/index.html')]).toEqual(['mine', expect.stringContaining('Databases')])
  })
})

it.each([
  ['title: Databases', undefined, false],
  ['audience: class', undefined, false],
  ['audience: class', true, true],
  ['{title: Databases, audience: self-study}', undefined, true],
  ['audience: self-study', false, false],
])('[D45] with `%s` and --solutions %s, a site has solutions: %s', async (yaml, solutions, expected) => {
  const { build, has } = author(yaml)
  await build(solutions === undefined ? {} : { solutions })
  expect(has(SECRET)).toBe(expected)
})

it("[PG17] no site, package or school's site names pip's index", async () => {
  vi.stubEnv('PIP_INDEX_URL', 'https://packages.example/EXAMPLE-TOKEN/simple/')
  vi.stubEnv('FAULTLINE_PACKAGE_INDEX', '')
  const { at, read, build } = author('title: Databases\n')
  await build()
  await build({ lms: 'scorm' })
  await buildSchoolSite(at('.'), at('data'), { solutions: false, local: true }, () => {})
  const name = 'packages/index.json'
  for (const setting of [read(`site/${name}`), read(`data/site/${name}`), readFromPackage(at('course.zip'), name)])
    expect(JSON.parse(setting)).toEqual({ url: 'https://pypi.org/simple/' })
})

describe('a course on a learning platform', () => {
  /** The name under which release 1.1 stores the work on a course with this title. */
  const RELEASED = 'course-databases-61d2afe2'
  const allowPlatform = ['https://lms.example']

  it.each(['scorm', 'cmi5'] as const)('[K40] keeps its name in a %s package when it is retitled', async (lms) => {
    const { at, read, build, retitle } = author('# Mine\ntitle: Databases\n')
    await build({ lms })
    expect(read('lessons/course.yaml')).toBe(`# Mine\ntitle: Databases\nid: ${RELEASED}\n`)
    retitle()
    fs.rmSync(at('course.zip'))
    await build({ lms })
    expect(readPlatformCourse(readFromPackage(at('course.zip'), 'index.html'))).toBe(RELEASED)
  })

  it('[K40] keeps its name without a course.yaml when a lesson is removed', async () => {
    const { at, read, build } = author('')
    fs.rmSync(at('lessons/course.yaml'))
    await build({ allowPlatform })
    const name = readPlatformCourse(read('site/platform.html'))
    fs.rmSync(at('lessons/01-part/02-hello'), { recursive: true })
    await build({ allowPlatform })
    expect([name, readPlatformCourse(read('site/platform.html'))]).toEqual([expect.stringMatching(/^course-/), name])
  })

  it.each([{ lms: 'scorm' as const }, { allowPlatform }])(
    '[K41] is refused if it was retitled before it had an id (%j)',
    async (options) => {
      const { write, build } = author('title: Databases\n')
      await build(options)
      write('lessons/course.yaml', 'title: Storage\n')
      await expect(build(options)).rejects.toThrow(`id: ${RELEASED}`)
      write('lessons/course.yaml', `title: Storage\nid: ${RELEASED}\n`)
      expect(await build(options)).toBe(0)
    },
  )

  it('[K41] is refused if its package would lose a SCO', async () => {
    const { at, build } = author('title: Databases\n')
    await build({ lms: 'scorm', perLesson: true })
    const before = fs.readFileSync(at('course.zip'))
    await expect(build({ lms: 'scorm' })).rejects.toThrow('Build with --per-lesson')
    fs.rmSync(at('lessons/01-part/02-hello'), { recursive: true })
    await expect(build({ lms: 'scorm', perLesson: true })).rejects.toThrow('1 lesson no longer in the course')
    expect(fs.readFileSync(at('course.zip'))).toEqual(before)
  })

  it('[K41] is refused if platforms could no longer open its site', async () => {
    const { at, build } = author('title: Databases\n')
    await build({ allowPlatform })
    await expect(build()).rejects.toThrow('build it with --allow-platform')
    fs.rmSync(at('site/platform.html'))
    expect(await build()).toBe(0)
  })
})
