import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { afterEach, describe, expect, it } from 'vitest'
import { siteCourse } from '../../src/publish/site/course.ts'
import { pageFiles } from '../../src/publish/site/page.ts'
import { worldScript } from '../../src/publish/site/world-script.ts'
import { course, lesson } from './course.ts'
import { faultline, folder } from './faultline.ts'
import { PAGE } from './small-page.ts'

let made: ReturnType<typeof folder>[] = []
afterEach(() => {
  for (const one of made) one.remove()
  made = []
})
const at = (files: Record<string, string>): string => {
  const one = folder(files)
  made.push(one)
  return one.dir
}

describe('a course as a site has it', () => {
  it('[K8] has what learners need of it, and nothing else', async () => {
    const dir = at({
      ...course(
        lesson({ 'mutants/created/greeter/main.py': 'SECRET_OF_THE_AUTHOR' }),
        lesson({ 'lesson.md': lesson()['lesson.md']!.replace('title: Hello', 'title: "</script><b>"') }),
      ),
      'lessons/course.yaml': 'title: Fire & ice\nsummary: Two things.\ncolour: "#8b1a1a"\n',
      'grading/grading.yaml': 'seeds: [SECRET_OF_THE_AUTHOR]\n',
      'grading/01-hello/checks/test_more.py': 'SECRET_OF_THE_AUTHOR',
    })
    const { look, inPage, files, problems } = await siteCourse(dir)
    expect(problems).toEqual([])
    const own = pageFiles((name) => PAGE[name]!, { look, inPage, added: [...files.keys()] })
    const textOf = (name: string, content: string | Uint8Array) =>
      String(name.endsWith('.gz') ? gunzipSync(content) : content)
    const all = [...files, ...own].map(([name, content]) => `${name}\n${textOf(name, content)}`).join('\n')
    expect(all).not.toContain('SECRET_OF_THE_AUTHOR')

    const index = own.get('index.html')!
    expect(index).toContain('<title>Fire &amp; ice</title>')
    expect(index.match(/<\/script>/g)).toHaveLength(2)
    expect(JSON.parse(/id="course">([^<]*)</.exec(index)![1]!)).toMatchObject({
      title: 'Fire & ice',
      cards: [{ title: 'Hello' }, { title: '</script><b>' }],
    })
    const { default: first } = (await import(
      `data:text/javascript,${encodeURIComponent(String(files.get(inPage.lessons['01-part/01-hello']!)))}`
    )) as { default: { title: string; checks: object } }
    expect([first.title, Object.keys(first.checks)]).toEqual(['Hello', ['checks/test_hello.py']])
    const stored = JSON.parse(/^self\.page=(.*);$/m.exec(own.get('service-worker.js')!)![1]!) as {
      entry: string
      files: string[]
    }
    // Only authors need the library, so it is not stored ahead of time.
    expect(stored.files).toEqual(['index.html', ...files.keys()].filter((name) => name !== 'authoring/library.json.gz'))
    expect(index).toContain(stored.entry)
  })

  it('[K8] gets another version with each change, so that nobody keeps half of an old one', async () => {
    const versions = await Promise.all(
      [lesson(), lesson({ 'solution/greeter/main.py': 'x = 1\n' }), lesson()].map(
        async (one) => (await siteCourse(at(course(one)))).inPage.version,
      ),
    )
    expect(versions[1]).not.toBe(versions[0])
    expect(versions[2]).toBe(versions[0])
  })

  it('takes a world.ts along, if it imports only what the page has', () => {
    const script = worldScript(
      "import { delay, http as h,\n  HttpResponse } from 'faultline/world'\nimport type { X } from './x.ts'\nimport * as msw from 'msw'\nexport const handlers: unknown[] = [h, msw]\n",
      'world.ts',
    )
    expect(script).toContain('const { delay, http : h,\n  HttpResponse } = globalThis.faultlineWorld')
    expect(script).toContain('const msw = globalThis.faultlineWorld')
    expect(script).not.toMatch(/\bimport\b|unknown/)
    expect(() => worldScript("import { http } from 'msw'\nimport rates from './rates.ts'\n", 'a/world.ts')).toThrow(
      'a/world.ts:2: it imports ./rates.ts',
    )
  })
})

describe('faultline build', () => {
  it('[K8] refuses what gives no site, and replaces nothing but a site', async () => {
    const dir = at({ ...course(lesson()), 'lessons/course.yaml': 'colour: #8b1a1a\n', 'mine/notes.txt': 'x' })
    const colour = await faultline(dir, 'build')
    expect(colour.code).toBe(2)
    expect(colour.stderr).toContain('lessons/course.yaml:1: colour: ')
    expect(colour.stderr).toContain('in quotes: "#8b1a1a"')
    expect((await faultline(dir, 'build', '--out', 'mine')).stderr).toContain(
      'mine is not empty and is not a course site',
    )
    expect((await faultline(dir, 'build', 'mine')).stderr).toContain('mine is not a course: it has no lessons/ folder')
    expect([
      readdirSync(dir).sort(),
      readFileSync(path.join(dir, 'mine/notes.txt'), 'utf8'),
      existsSync(path.join(dir, 'site')),
    ]).toEqual([['lessons', 'mine'], 'x', false])
  })
})
