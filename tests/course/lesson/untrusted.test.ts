import { describe, expect, it } from 'vitest'
import { newLessonFiles } from '../../../src/authoring/skeleton.ts'
import { getFileText, type Files } from '../../../src/contract/files.ts'
import { loadLessons, readFiles, readTemplates } from '../../../src/course/lesson/load.ts'
import { findUnsafeMarkup } from '../../../src/course/lesson/untrusted/markup.ts'
import { readUntrusted, type UntrustedLessonContext } from '../../../src/course/lesson/untrusted/read-folder.ts'
import { ROOT } from '../../../src/node/system/paths.ts'

const WORLD = 'export const handlers = []\n'
const around: UntrustedLessonContext = {
  templates: await readTemplates([ROOT]),
  part: { id: '01-own', title: 'Own', order: 1 },
  lessons: [],
  worlds: { '02-part/03-bank': WORLD },
}
const FILES = newLessonFiles('Hello')
const read = (files: Files) =>
  readUntrusted({ id: '01-own/01-hello', files: { ...FILES, ...files }, withheld: {} }, around)
const withText = (text: string, files: Files = {}) =>
  read({ 'lesson.md': `${FILES['lesson.md']}\n${text}\n`, ...files })
const htmlOf = ({ lesson }: Awaited<ReturnType<typeof read>>) => lesson.prose.map(({ html }) => html).join('')

describe('[AU1] limits', () => {
  it.each<[Files, string, string]>([
    [Object.fromEntries(Array.from({ length: 500 }, (_, i) => [`start/${i}.py`, ''])), 'lesson.md', '506 files'],
    [{ 'lesson.md': 'x'.repeat(100_001) }, 'lesson.md', 'is 101 kB, but the limit is 100 kB'],
    [{ 'images/a.png': { base64: 'AAAA'.repeat(400_000) } }, 'images/a.png', 'is 1.2 MB, but the limit is 1 MB'],
    [{ 'start/data.csv': 'x'.repeat(5_000_000) }, 'start/data.csv', 'the limit is 5 MB'],
    [{ '../../escape.py': '' }, '../../escape.py', 'file name is not valid'],
    [{ '/etc/passwd': '' }, '/etc/passwd', 'file name is not valid'],
    [{ 'start\\..\\..\\x.py': '' }, 'start\\..\\..\\x.py', 'file name is not valid'],
  ])('refuses a folder beyond them, and says only that (%#)', async (files, file, message) => {
    expect((await read(files)).problems).toMatchObject([{ file, message: expect.stringContaining(message) }])
  })

  it('reads files that Windows saved as it reads any other', async () => {
    const windows = Object.entries(FILES).map(([path, text]) => [path, `\uFEFF${text.replaceAll('\n', '\r\n')}`])
    expect(JSON.stringify(await read(Object.fromEntries(windows)))).toBe(JSON.stringify(await read({})))
  })
})

describe('[AU2] the text', () => {
  it.each([
    '<script>alert(1)</script>',
    '<img src=x onerror=alert(1)>',
    '[a](javascript:alert(1))',
    '[a](https://example.com/"onclick="alert(1))',
    '```python "><script>alert(1)</script>\npass\n```',
    '::: tip <img src=x onerror=alert(1)>\ntext\n:::',
    '```mermaid\nflowchart LR\n  a["<img src=x onerror=alert(1)>"] --> b\n```',
    '```mermaid\nflowchart LR\n  a --> b\n  style a fill:red" onload="alert(1)\n```',
    '```mermaid\nflowchart LR\n  a --> b\n  style a fill:url(https://example.com/a)\n```',
    '```mermaid\nsequenceDiagram\n  accTitle: $\' "><script>alert(1)</script>\n  a->>b: </text><script>alert(1)</script>\n```',
  ])('cannot run or fetch anything: %s', async (text) => {
    expect(htmlOf(await withText(text))).not.toMatch(/<script|<[^>]*\son\w+="|<img|href="javascript|url\(http/)
  })

  it.each(['[a](panel:none)', '![a](none.png)', '![](none.png)', '```mermaid\nnone\n```'])(
    'is still shown with the mistake %j, which is reported once',
    async (text) => {
      const loaded = await withText(text)
      expect([loaded.problems.length, loaded.fatal, htmlOf(loaded)]).toEqual([1, [], expect.stringContaining('Press')])
    },
  )

  it('holds its pictures itself', async () => {
    const svg = '<svg xmlns="http://www.w3.org/2000/svg" width="8" height="4"><script>alert(1)</script></svg>'
    const loaded = await withText('![A map](images/map.svg)', { 'images/map.svg': svg })
    expect(loaded.problems).toEqual([])
    expect(htmlOf(loaded)).toContain(`<img src="data:image/svg+xml;base64,${btoa(svg)}" alt="A map" width="8"`)
  })

  it.each([
    '<iframe>',
    '<style>',
    '<p onclick="a()">',
    "<p class='a'>",
    '<a href="javascript:a()">',
    '<a HREF="&#106;avascript:a()">',
    '<img src="https://example.com/a.png">',
    '<p style="position:fixed">',
    '<rect fill="url(https://example.com)">',
    '<button formaction="/a">',
    '<!-- a -->',
    '<p title="a',
    '<p title="a > b">',
  ])('finds %s', (tag) => {
    expect(findUnsafeMarkup(`<p title="&lt;b&gt;">a</p>${tag}`)).toBe(tag)
  })
})

describe('[AU3] code', () => {
  it('refuses a world.ts of its own, with the reason', async () => {
    const { fatal, worldOf } = await read({ 'world.ts': `${WORLD}process.exit(1)\n` })
    expect(worldOf).toBeUndefined()
    expect(fatal).toMatchObject([{ file: 'world.ts', message: expect.stringContaining('outside the sandbox') }])
  })

  it("uses the course's own copy of an unchanged world.ts", async () => {
    expect(await read({ 'world.ts': WORLD })).toMatchObject({ problems: [], worldOf: '02-part/03-bank' })
  })

  it('refuses a milestone that is on its own', async () => {
    const { fatal } = await read({ 'lesson.md': FILES['lesson.md']!.replace('minutes:', 'project: true\nminutes:') })
    expect(fatal).toMatchObject([{ file: 'lesson.md', line: 6, key: 'project' }])
  })
})

it('[AU2] reads each of our lessons as it is read from disk', { timeout: 240_000 }, async () => {
  const all = await loadLessons(ROOT)
  const sources = new Map(
    await Promise.all(all.map(async ({ lesson, folder }) => [lesson.id, await readFiles(folder, [])] as const)),
  )
  const worlds = [...sources].flatMap(([id, files]) =>
    files['world.ts'] ? [[id, getFileText(files, 'world.ts')]] : [],
  )
  const course = { lessons: [...sources.keys()], worlds: Object.fromEntries(worlds) }
  for (const { lesson, mutants } of all) {
    const folder = { id: lesson.id, files: sources.get(lesson.id)!, withheld: {} }
    const again = await readUntrusted(folder, { ...around, ...course, filesOf: async (id) => sources.get(id) })
    expect(again.problems, lesson.id).toEqual([])
    const { start, solution, checks, steps } = lesson
    expect(again, lesson.id).toMatchObject({ mutants, lesson: { start, solution, checks, ...(steps && { steps }) } })
  }
})
