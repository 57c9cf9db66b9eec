import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { loadLesson, loadLessons, loadWorld } from '../../../src/course/lesson/load.ts'
import { FRONT, lessonFiles } from './helpers.ts'

let course = ''
const write = async (path: string, content: string | Uint8Array) => {
  await mkdir(dirname(join(course, path)), { recursive: true })
  await writeFile(join(course, path), content)
}
const writeLesson = async (folder: string, change = {}) => {
  for (const [path, text] of Object.entries(
    lessonFiles(change, { front: FRONT.replace('template: base', 'template: mine') }),
  ))
    await write(`${folder}/${path}`, text)
}

beforeEach(async () => {
  course = await mkdtemp(join(tmpdir(), 'course-'))
  await write(
    'sandbox-templates/mine/compose.yaml',
    'services: {orders: {build: ./orders, command: uvicorn main:app --port 8001}}\n',
  )
  await write('lessons/02-b/module.yaml', 'title: Second part\n')
  await writeLesson('lessons/02-b/01-x')
})
afterEach(() => rm(course, { recursive: true, force: true }))

describe('loading from disk', () => {
  it("finds every lesson in order, with its part and the course's own templates", async () => {
    await write('lessons/01-a/module.yaml', 'title: First part\n')
    await writeLesson('lessons/01-a/02-z')
    await writeLesson('lessons/01-a/01-y')
    const lessons = await loadLessons(course)
    expect(lessons.map((l) => l.lesson.id)).toEqual(['01-a/01-y', '01-a/02-z', '02-b/01-x'])
    expect(lessons[2]?.lesson).toMatchObject({ order: 1, part: { id: '02-b', title: 'Second part', order: 2 } })
    expect(lessons.flatMap((l) => l.problems)).toEqual([])
    expect((await loadLessons(join(course, 'lessons'))).length).toBe(3)
  })

  it('[U41] a part has its topics, unless the course has left out some of its built-in lessons', async () => {
    const topics = async () => (await loadLessons(course))[0]!.lesson.part.topics
    await write('lessons/02-b/module.yaml', 'title: Second part\ntopics: [Caching, Redis]\n')
    expect(await topics()).toEqual(['Caching', 'Redis'])
    await write('lessons/course.yaml', 'parts: [faultline/observability]\ndrafts: [02-b]\n')
    expect(await topics()).toContain('Prometheus')
    await write('lessons/course.yaml', 'parts: [{part: faultline/observability, lessons: [logs]}]\ndrafts: [02-b]\n')
    expect(await topics()).toBeUndefined()
  })

  it('[U23] reads what a part is about, and refuses what needs a lab', async () => {
    const read = async (opening: string) => {
      await write('lessons/02-b/module.yaml', `title: Second part\nopening: |\n${opening.replace(/^/gm, '  ')}\n`)
      return loadLesson(join(course, 'lessons/02-b/01-x'))
    }
    const { opening, problems } = await read('It builds on *nothing*.\n\nBegin [here](lesson:01-x).')
    expect(problems).toEqual([])
    expect(opening).toMatchObject([{ title: 'Second part', html: expect.stringContaining('<em>nothing</em>') }])
    expect(opening![0]!.html).toContain('#/lesson/02-b/01-x')
    expect((await read('One.\n\nSee [it](lesson:retries).')).problems).toMatchObject([
      { file: '../module.yaml', line: 5, message: 'there is no lesson retries' },
    ])
    expect((await read('See [the logs](panel:logs).')).problems).toMatchObject([
      { key: 'opening', message: expect.stringContaining('a part has no lab') },
    ])
  })

  it("[D7] reads the course's name and where reports go, however the address is written", async () => {
    const { lesson: bare } = await loadLesson(join(course, 'lessons/02-b/01-x'))
    expect([bare.course, bare.reports]).toEqual([undefined, undefined])
    const read = async (reports: string) => {
      await write('lessons/course.yaml', `title: Distributed systems\nreports: ${reports}\n`)
      const { lesson, problems } = await loadLesson(join(course, 'lessons/02-b/01-x'))
      expect([lesson.course, problems]).toEqual(['Distributed systems', []])
      return lesson.reports
    }
    expect(await read('mailto:course@example.com')).toBe('mailto:course@example.com')
    expect(await read('course@example.com')).toBe('mailto:course@example.com')
    for (const tracker of ['', '/', '/issues', '/issues/', '/issues/new'])
      expect(await read(`https://github.com/you/course${tracker}`)).toBe('https://github.com/you/course/issues/new')
    expect(await read('https://git.example.com/you/course/-/issues')).toBe(
      'https://git.example.com/you/course/-/issues/new?issue[title]={title}&issue[description]={text}',
    )
    for (const form of [
      'https://example.com/new?summary={title}',
      'http://tracker.intern/report',
      'https://example.com/issues/new?labels=course',
    ])
      expect(await read(form)).toBe(form)
  })

  it('[D7] tells file, line and way out of what is wrong in course.yaml', async () => {
    const read = async (text: string) => {
      await write('lessons/course.yaml', text)
      return (await loadLesson(join(course, 'lessons/02-b/01-x'))).problems
    }
    expect(await read('title: A course\nreports: the course desk\n')).toMatchObject([
      {
        file: '../../course.yaml',
        line: 2,
        key: 'reports',
        message: expect.stringContaining('must be an email address'),
        help: expect.stringContaining('course@example.com'),
      },
    ])
    expect(await read('title: A course\n\nreport: course@example.com\n')).toMatchObject([
      { line: 3, key: 'report', help: expect.stringContaining('Did you mean `reports`?') },
    ])
    expect(await read('title: 2026\n')).toMatchObject([
      { line: 1, key: 'title', message: expect.stringContaining('put it in quotes') },
    ])
  })

  it("knows the project's own templates too", async () => {
    await write(
      'lessons/02-b/01-x/lesson.md',
      lessonFiles({}, { front: FRONT.replace('template: base', 'template: fastapi-service') })['lesson.md']!,
    )
    const { lesson, problems } = await loadLesson(join(course, 'lessons/02-b/01-x'))
    expect(problems).toEqual([])
    expect(lesson.start['orders/Dockerfile']).toContain('FROM python')
    expect(Object.keys(lesson.start).filter((name) => /^checks\/|package\.json$/.test(name))).toEqual([])
  })

  it('passes over what Python and editors leave behind, and reads Windows line ends', async () => {
    await write('lessons/02-b/01-x/start/orders/__pycache__/main.pyc', new Uint8Array([255, 0]))
    await write('lessons/02-b/01-x/start/orders/main.py', 'a = 1\r\nb = 2\r\n')
    const { lesson, problems } = await loadLesson(join(course, 'lessons/02-b/01-x'))
    expect(problems).toEqual([])
    expect(lesson.start['orders/main.py']).toBe('a = 1\nb = 2\n')
  })

  it('has files that are no text, such as a database', async () => {
    await write('lessons/02-b/01-x/start/orders/orders.db', new Uint8Array([255, 254]))
    const { lesson, problems } = await loadLesson(join(course, 'lessons/02-b/01-x'))
    expect(problems).toEqual([])
    expect(lesson.start['orders/orders.db']).toEqual({ base64: '//4=' })
  })

  it('reports a text that is not UTF-8, and a part without module.yaml', async () => {
    await write('lessons/02-b/01-x/start/orders/names.py', new Uint8Array([35, 252, 10]))
    await rm(join(course, 'lessons/02-b/module.yaml'))
    const { problems } = await loadLesson(join(course, 'lessons/02-b/01-x'))
    expect(problems.map((p) => p.file)).toEqual(['start/orders/names.py', '../module.yaml'])
  })

  it('says what is no lesson', async () => {
    await expect(loadLesson(join(course, 'lessons'))).rejects.toThrow('there is no lesson.md in it')
  })

  it('loads the handlers of world.ts, where there is one', async () => {
    const dir = join(course, 'lessons/02-b/01-x')
    expect(await loadWorld(dir)).toBeNull()
    await write('lessons/02-b/01-x/world.ts', 'export const wrong: number = 1\n')
    await expect(loadWorld(dir)).rejects.toThrow('exports no handlers')
  })
})
