import fs from 'node:fs'
import path from 'node:path'
import { afterEach, describe, expect, it } from 'vitest'
import { ROOT } from '../../../src/node/system/paths.ts'
import { digestCourse } from '../../../src/publish/rebuild/course-digests.ts'
import { siteCourse } from '../../../src/publish/site/course.ts'
import { pageFiles } from '../../../src/publish/site/page.ts'
import { course, lesson } from '../../cli/course.ts'
import { folder } from '../../cli/faultline.ts'
import { PAGE } from '../../cli/small-page.ts'

const SAVED = `requests: [{name: Say hello, url: "http://greeter:8001/hello"}, {name: Nobody, url: "http://greeter:1/"}]
faults: [{name: Busy, spec: {type: http_abort, httpStatus: 503}, scope: {to: greeter}}]
sources:`
const svg = (box: string): string =>
  `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${box}"><script>evil()</script></svg>`

const made: ReturnType<typeof folder>[] = []
afterEach(() => made.splice(0).forEach((one) => one.remove()))
function courseWith(yaml: string, files = {}): string {
  const own = lesson({ 'lesson.md': lesson()['lesson.md']!.replace('sources:', SAVED) })
  made.push(folder({ ...course(own), 'lessons/course.yaml': yaml, ...files }))
  return made.at(-1)!.dir
}
async function siteOf(dir: string) {
  const site = await siteCourse(dir)
  const page = pageFiles((name) => PAGE[name]!, { ...site, added: [...site.files.keys()] })
  return { ...site, index: page.get('index.html')!, manifest: JSON.parse(page.get('app.webmanifest')!) as object }
}

describe('[D74] a logo', () => {
  it('is a file for the header, the tab and the app, and none of it is in the page', async () => {
    const { files, index, manifest } = await siteOf(
      courseWith('title: Mine\nlogo: a.svg', { 'lessons/a.svg': svg('8 8') }),
    )
    const src = [...files.keys()].find((name) => name.includes('logo'))!
    expect(String(files.get(src))).toBe(svg('8 8'))
    expect(manifest).toMatchObject({ name: 'Mine', icons: [{ src, type: 'image/svg+xml', sizes: 'any' }] })
    expect(index).toContain(`<link rel="icon" href="./${src}"`)
    expect(index).toContain(`url(./${src})`)
    expect(index).not.toMatch(/evil|icon\.svg|icon-192/)
  })

  it('makes another site when it changes', async () => {
    const dir = courseWith('logo: a.png', { 'lessons/a.png': '' })
    const states = []
    for (const size of [192, 512]) {
      fs.copyFileSync(path.join(ROOT, `public/icon-${size}.png`), path.join(dir, 'lessons/a.png'))
      const { inPage, manifest } = await siteOf(dir)
      expect(manifest).toMatchObject({ icons: [{ sizes: `${size}x${size}` }] })
      states.push(inPage.version, digestCourse(path.join(dir, 'lessons')).all)
    }
    expect(new Set(states).size).toBe(4)
  })

  it.each([
    ['b.svg', '', 'there is no b.svg'],
    ['../a.svg', '', 'beside course.yaml'],
    ['a.svg', '<b>Mine</b>', 'is not an image'],
    ['a.svg', svg('30 10'), 'a.svg is 30 by 10'],
  ])('is refused: %s %s', async (name, content, message) => {
    const { problems } = await siteCourse(courseWith(`title: A\nlogo: ${name}`, { 'lessons/a.svg': content }))
    expect(problems).toMatchObject([{ line: 2, message: expect.stringContaining(message) }])
  })
})

it('[D75] a course of its own lessons has its own words, even without a title', async () => {
  const { inPage, index, manifest } = await siteOf(courseWith(''))
  expect(inPage.front).toEqual({ own: { name: 'A part', aims: ['Answer a request'] } })
  expect(index).toMatch(/<title>A part<.*content="A part"/)
  expect(manifest).toMatchObject({ name: 'A part', description: 'A part' })
  const mixed = await siteOf(courseWith('parts: [01-part, {part: faultline/resilience, lessons: [timeouts]}]'))
  expect(mixed.inPage.front?.own).toBeUndefined()
})

describe('[D76] a demonstration', () => {
  const asking = (keys: string) =>
    siteCourse(courseWith(`language: de\ndemonstration:\n  ${keys.replaceAll('; ', '\n  ')}`))

  it('has what the starter and the solution respond, with the fault and without', async () => {
    const { inPage, problems } = await asking('lesson: hello; request: say-hello; fault: Busy; captions: [a, b, c, d]')
    expect(problems).toEqual([])
    const { chapters, calls, services, fault } = inPage.front!.demonstration!
    const seen = chapters.map(({ shows }) => calls.findLast(({ t }) => t <= shows))
    expect(seen).toMatchObject([{ body: '{}' }, { status: 503 }, { status: 503 }, { body: '{"hello":"world"}' }])
    expect(chapters[3]).toMatchObject({ title: 'Cleared', said: 'd', language: { lang: 'de' } })
    expect([services, fault]).toMatchObject([['greeter'], { to: 'greeter', from: chapters[1]!.from }])
  })

  it.each([
    ['lesson: gone; request: Say hello', 3, 'no lesson gone'],
    ['lesson: hello; request: Gone', 4, 'no request Gone'],
    ['lesson: hello; request: Say hello; fault: Gone', 5, 'no fault Gone'],
    ['lesson: hello; request: Say hello; captions: [a]', 5, 'needs 2 captions'],
    ['lesson: hello; request: Nobody', 4, 'the solution gives no response to “Nobody”'],
  ])('is refused: %s', async (keys, line, message) =>
    expect((await asking(keys)).problems).toMatchObject([{ line, message: expect.stringContaining(message) }]),
  )
})
