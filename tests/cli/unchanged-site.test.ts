import fs from 'node:fs'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { buildCommand, type BuildCommand } from '../../src/cli/commands/build.ts'
import { loadLessonAt, loadLessons } from '../../src/course/lesson/load.ts'
import { readContents } from '../../src/node/output/own-files.ts'
import { loadLessonsCached } from '../../src/publish/rebuild/cached-lessons.ts'
import { memoFile } from '../../src/publish/rebuild/memo-file.ts'
import { stampOf, stampOfFaultline } from '../../src/publish/rebuild/stamps.ts'
import { ensureXzFile, pageForAnyCourse } from '../../src/publish/site/built-page.ts'
import { siteCourse } from '../../src/publish/site/course.ts'
import { packImage } from '../../src/publish/site/pack-image.ts'
import { buildSchoolSite } from '../../src/school/site.ts'
import { tempFolder } from '../tools/temp.ts'
import { course, lesson, splitCourse } from './course.ts'
import { PAGE } from './small-page.ts'

/** As in rebuild.test.ts, with stand-ins for the page and the sandbox. */
vi.mock('../../src/publish/site/built-page.ts')
vi.mock('../../src/publish/site/pack-image.ts')
vi.mock('../../src/publish/site/pack-editor.ts')
vi.mock('../../src/publish/site/course.ts', { spy: true })
vi.mock('../../src/publish/rebuild/stamps.ts', { spy: true })
vi.mock('../../src/course/lesson/load.ts', { spy: true })
vi.setConfig({ testTimeout: 120_000 })

let page: string
let said: string
beforeEach(() => {
  page = tempFolder({ ...PAGE, 'launcher.js': '', 'assets/page.js': 'page', 'sandbox/worker.js': 'worker' })
  vi.mocked(pageForAnyCourse).mockResolvedValue({ page, image: tempFolder({ 'manifest.json': '' }) })
  vi.mocked(stampOfFaultline).mockReturnValue('this version')
  vi.mocked(packImage).mockResolvedValue()
  for (const stream of [process.stdout, process.stderr])
    vi.spyOn(stream, 'write').mockImplementation((text) => Boolean((said += String(text))))
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

const FIRST = 'lessons/01-part/01-hello'
const NOTHING = { read: 0, loaded: [], packed: 0 }

/** Returns what `work` has done: how often it read the course and packed the sandbox, and which lessons it loaded. */
async function workOf(work: () => Promise<unknown>) {
  vi.clearAllMocks()
  said = ''
  await work()
  return {
    read: vi.mocked(siteCourse).mock.calls.length,
    loaded: vi.mocked(loadLessonAt).mock.calls.map(([{ id }]) => path.basename(id)),
    packed: vi.mocked(packImage).mock.calls.length,
  }
}

function author(files = course(lesson(), lesson())) {
  const dir = tempFolder({ ...files, 'lessons/course.yaml': 'title: Databases\n' })
  const at = (name: string): string => path.join(dir, name)
  function add(name: string, text: string): void {
    fs.mkdirSync(path.dirname(at(name)), { recursive: true })
    fs.appendFileSync(at(name), text)
  }
  const build = (options: BuildCommand = {}) => workOf(() => buildCommand(dir, { out: at('site'), ...options }))
  async function expectAsNew(options: BuildCommand = {}): Promise<void> {
    // In another folder, nothing is known of the course either.
    const copy = tempFolder()
    fs.cpSync(dir, copy, { recursive: true, filter: (file) => file !== at('site') })
    await buildCommand(copy, { out: path.join(copy, 'site'), ...options })
    expect(readContents(at('site'))).toEqual(readContents(path.join(copy, 'site')))
  }
  const serve = (solutions = false) =>
    workOf(() => buildSchoolSite(dir, at('data'), { solutions, local: true }, (note) => void (said += note)))
  return { dir, at, add, build, expectAsNew, serve }
}

describe('[K60] a site', () => {
  it('is left alone if nothing has changed but the archives that its build wrote', async () => {
    const { build, expectAsNew } = author()
    await build()
    const lines = said.split('\n').filter((line) => !/^(Archived| {2}Site)/.test(line))
    expect(await build()).toEqual(NOTHING)
    expect(said.replace('  Site: already up to date\n', '')).toBe(lines.join('\n'))
    await expectAsNew()
  })

  it.each([
    [`${FIRST}/lesson.md`, 'More.\n'],
    [`${FIRST}/start/greeter/new.py`, 'x = 1\n'],
    ['lessons/course.yaml', 'summary: About data.\n'],
    ['lessons/01-part/module.yaml', 'opening: Welcome.\n'],
    ['lessons/01-part/03-new/lesson.md', null],
    ['sandbox-templates/mine/README.md', 'Mine.\n'],
  ])('follows a change of %s', async (name, text) => {
    const { at, add, build, expectAsNew } = author()
    await build()
    if (text === null) fs.cpSync(at(FIRST), path.dirname(at(name)), { recursive: true })
    else add(name, text)
    expect((await build()).read).toBe(1)
    await expectAsNew()
  })

  it.each([{ solutions: true }, { local: true }, { everything: true }])('follows the options %j', async (options) => {
    const { build, expectAsNew } = author()
    await build()
    expect(await build(options)).toMatchObject({ read: 1, packed: 'solutions' in options ? 0 : 1 })
    await expectAsNew(options)
  })

  it.each(['FAULTLINE_PACKAGE_INDEX', 'FAULTLINE_WEBCONTAINER_API_KEY'])('follows %s', async (variable) => {
    const { build, expectAsNew } = author()
    await build()
    vi.stubEnv(variable, 'https://packages.example/simple/')
    await build()
    await expectAsNew()
  })

  it('follows Faultline and its page', async () => {
    const { build, expectAsNew } = author()
    await build()
    vi.mocked(stampOfFaultline).mockReturnValue('the next version')
    expect(await build()).toEqual({ read: 1, loaded: ['01-hello', '02-hello'], packed: 1 })
    fs.writeFileSync(path.join(page, 'assets/page.js'), 'the next page')
    await build()
    await expectAsNew()
  })

  it.each(['index.html', 'sandbox/worker.js', '.nojekyll'])('gets its deleted %s back', async (name) => {
    const { at, build, expectAsNew } = author()
    await build()
    fs.rmSync(at(`site/${name}`))
    await build()
    await expectAsNew()
  })

  it('[CM1] is refused if one of its files has other bytes, at the same size and time', async () => {
    const { at, build } = author()
    await build()
    const file = at('site/sandbox/worker.js')
    const { atime, mtime } = fs.statSync(file)
    fs.writeFileSync(file, 'WORKER')
    fs.utimesSync(file, atime, mtime)
    await expect(build()).rejects.toThrow(file)
  })

  it('repeats a warning about the course', async () => {
    const { add, build } = author()
    await build()
    add('lessons/misplaced/lesson.md', '')
    await build()
    expect(said).toContain('is left out')
    expect((await build()).read).toBe(1)
  })

  it('is packed again if it had to do without xz', async () => {
    const { build } = author()
    vi.mocked(ensureXzFile).mockResolvedValue(null)
    vi.mocked(packImage).mockImplementationOnce(async (_image, _folder, { xzOf }) => {
      await xzOf!({ name: 'first.xz', bytes: new Uint8Array(), isMemory: true })
    })
    await build()
    expect([(await build()).packed, (await build()).packed]).toEqual([1, 0])
  })

  it('is not current if a lesson was saved while it was built', async () => {
    const { add, build, expectAsNew } = author()
    const real = await vi.importActual<{ siteCourse: typeof siteCourse }>('../../src/publish/site/course.ts')
    vi.mocked(siteCourse).mockImplementationOnce((...given) => {
      add(`${FIRST}/lesson.md`, 'Late.\n')
      return real.siteCourse(...given)
    })
    await build()
    await build()
    await expectAsNew()
  })
})

it("[K60] Faultline's stamp changes with a file that is replaced, added or removed", () => {
  const folder = tempFolder({ 'lessons/a': '1' })
  const stamps = [stampOf([folder])]
  for (const change of [
    () => fs.writeFileSync(path.join(folder, 'lessons/a'), '22'),
    () => fs.writeFileSync(path.join(folder, 'lessons/b'), ''),
    () => fs.rmSync(path.join(folder, 'lessons/a')),
  ]) {
    change()
    stamps.push(stampOf([folder]), stampOf([folder]))
  }
  expect(new Set(stamps).size).toBe(4)
})

it('[K61] an edit replaces only the files that differ', async () => {
  const { at, add, build, expectAsNew } = author()
  await build()
  const inodes = () => ['assets/page.js', 'app.webmanifest'].map((name) => fs.statSync(at(`site/${name}`)).ino)
  const before = inodes()
  for (const text of ['One.\n', 'Two.\n']) {
    add(`${FIRST}/lesson.md`, text)
    expect((await build()).packed).toBe(0)
    expect(inodes()).toEqual(before)
  }
  await expectAsNew()
})

describe('[K62] a lesson is read again', () => {
  async function reloaded(files: Record<string, string>, name: string, text: string): Promise<string[]> {
    const { dir, add } = author(files)
    await loadLessonsCached(dir)
    expect(await workOf(() => loadLessonsCached(dir))).toEqual(NOTHING)
    add(name, text)
    const { loaded } = await workOf(() => loadLessonsCached(dir))
    expect(await loadLessonsCached(dir)).toEqual(await loadLessons(dir))
    return loaded
  }

  it('alone, if it has changed', async () => {
    expect(await reloaded(course(lesson(), lesson()), `${FIRST}/lesson.md`, 'More.\n')).toEqual(['01-hello'])
  })

  it('with the one that it is made from', async () => {
    const check = `${FIRST}/checks/test_hello.py`
    expect(await reloaded(splitCourse(), check, '# More.\n')).toEqual(['01-hello', '02-hello'])
  })

  it('with all others, if their part has changed', async () => {
    const module = 'lessons/01-part/module.yaml'
    expect(await reloaded(course(lesson(), lesson()), module, 'opening: Hello.\n')).toEqual(['01-hello', '02-hello'])
  })
})

it.each([
  ['deleted', (file: string) => fs.rmSync(file)],
  ['cut short', (file: string) => fs.truncateSync(file, 2)],
  [
    'damaged',
    (file: string) => fs.writeFileSync(file, fs.readFileSync(file, 'latin1').replace('1 l', '7 l'), 'latin1'),
  ],
])('[K63] a site is built again if what is known of it is %s', async (_, damage) => {
  const { at, build } = author(course(lesson()))
  await build()
  damage(memoFile('site', at('site')))
  expect((await build()).read).toBe(1)
  expect(said).toContain('Databases, 1 lesson')
})

it('[K63] a school starts even if it cannot keep what it knows of its site', async () => {
  const { at, add, serve } = author()
  add('data/site.key/in-the-way', '')
  await serve()
  expect(fs.existsSync(at('data/site/index.html'))).toBe(true)
})

it("[SC50] a school's site is built again only after a change or damage", async () => {
  const { at, add, serve } = author()
  await serve()
  const site = readContents(at('data/site'))
  expect(await serve()).toEqual(NOTHING)
  expect(said).toContain('What it cannot hide')
  add('data/site/assets/page.js', 'damage')
  await serve()
  expect(readContents(at('data/site'))).toEqual(site)

  add(`${FIRST}/lesson.md`, 'A new sentence.\n')
  expect(await serve()).toEqual({ read: 1, loaded: ['01-hello'], packed: 0 })
  const edited = readContents(at('data/site'))
  expect(Object.values(edited).join()).toContain('A new sentence.')
  fs.rmSync(at('data'), { recursive: true })
  await serve()
  expect(readContents(at('data/site'))).toEqual(edited)
  expect((await serve(true)).read).toBe(1)
})
