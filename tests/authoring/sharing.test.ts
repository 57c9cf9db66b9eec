import fs from 'node:fs'
import path from 'node:path'
import { gunzipSync } from 'node:zlib'
import { unzipSync } from 'fflate'
import { describe, expect, it, onTestFinished } from 'vitest'
import { folderToDraft, draftToFolder } from '../../src/authoring/editing/draft.ts'
import { exampleDraft } from '../../src/authoring/editing/new-drafts.ts'
import { asShared, stripForLearners, withSolutionToWrite } from '../../src/authoring/sharing/for-learners.ts'
import { readLessonLink, SHARED_PATH, writeLessonLink } from '../../src/authoring/sharing/link.ts'
import {
  wrapInCourse,
  isOfLesson,
  extractLessonFolder,
  findLessonFolders,
} from '../../src/authoring/sharing/import-export-folder.ts'
import { LIBRARY_FILE } from '../../src/contract/authoring-library.ts'
import { selectTextFiles } from '../../src/contract/files.ts'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { readUntrusted } from '../../src/course/lesson/untrusted/read-folder.ts'
import { readWithheld } from '../../src/grading/grading-yaml.ts'
import { listFiles } from '../../src/node/system/files.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { listFolder } from '../../src/page/playground/import/adapters/folder.ts'
import { filterProjectFiles } from '../../src/page/playground/import/adapters/skip-files.ts'
import { readUpload } from '../../src/page/authoring/stores/read-upload.ts'
import { createProjectZip } from '../../src/page/playground/download/zip.ts'
import { authoringFiles } from '../../src/publish/site/authoring-files.ts'
import { folder as onDisk } from '../cli/faultline.ts'
import { around } from './drafts.ts'

const LESSONS = path.join(ROOT, 'lessons')
const SECRET = { 'checks/test_secret.py': 'def test_secret(lab): ...\n' }
const EXAMPLE = { ...draftToFolder(exampleDraft('Hello')), withheld: SECRET }

describe('[AU10] the folder', () => {
  it('of each of our lessons opens and downloads again, byte for byte', async () => {
    const paths = listFiles(LESSONS)
    const picked = paths.map((name) =>
      Object.defineProperty(new File([fs.readFileSync(path.join(LESSONS, name))], name), 'webkitRelativePath', {
        value: `lessons/${name}`,
      }),
    )
    const upload = { name: '', origin: 'lessons', ...filterProjectFiles(listFolder(picked)) }
    const places = findLessonFolders(upload.entries.map((entry) => entry.path))
    expect(places).toHaveLength(paths.filter((name) => /^[^/]+\/[^/]+\/lesson\.md$/.test(name)).length)
    for (const place of places) {
      const opened = await readUpload(upload, place)
      const zip = unzipSync(
        createProjectZip(wrapInCourse(draftToFolder(folderToDraft(opened, { id: opened.id }))), 'course'),
      )
      const own = listFiles(path.join(ROOT, place)).map((name) => `${place}/${name}`)
      expect(Object.keys(zip).filter((name) => name.startsWith(`course/${place}/`))).toHaveLength(own.length)
      expect(own.filter((name) => !fs.readFileSync(path.join(ROOT, name)).equals(zip[`course/${name}`]!))).toEqual([])
    }
  })

  it('comes back from its course with its withheld checks, and from the top of a zip', () => {
    const course = wrapInCourse(EXAMPLE)
    const [place] = findLessonFolders(Object.keys(course))
    expect(extractLessonFolder(place!, course, '')).toEqual(EXAMPLE)
    expect(extractLessonFolder('', EXAMPLE.files, 'My lesson (2)').id).toBe('01-own-lessons/my-lesson-2')
  })

  it('has a folder that --withheld accepts', async () => {
    const { dir, remove } = onDisk(selectTextFiles(wrapInCourse(EXAMPLE)))
    onTestFinished(remove)
    const { checks } = await readWithheld(path.join(dir, 'withheld'), [EXAMPLE.id])
    expect(Object.values(checks(EXAMPLE.id))).toEqual(Object.values(EXAMPLE.withheld))
  })

  it('has the withheld checks that lie under its part’s name', () => {
    const files = { 'lessons/a/b/lesson.md': '', 'withheld/a/b/checks/test_c.py': 'c' }
    expect(isOfLesson('lessons/a/b', 'withheld/a/b/checks/test_c.py')).toBe(true)
    expect(extractLessonFolder('lessons/a/b', files, '').withheld).toEqual({ 'checks/test_c.py': 'c' })
  })

  it('is refused whole if a file cannot be read, or if it is too large', async () => {
    const entry = { path: 'a/lesson.md', size: 6e6, read: () => Promise.reject(new Error('It was read.')) }
    const upload = { name: 'a', origin: 'a.zip', entries: [entry], left: [] }
    await expect(readUpload(upload, 'a')).rejects.toThrow('has 1 file, totalling 6 MB')
    await expect(readUpload({ ...upload, left: [{ path: 'a/b', why: 'a link' }] }, 'a')).rejects.toThrow('a/b in a.zip')
  })
})

describe('[AU11] a shared lesson', () => {
  const linked = (hasSolution: boolean) =>
    readLessonLink(writeLessonLink(stripForLearners(EXAMPLE, { hasSolution }))!.slice(SHARED_PATH.length))

  it('has no solution, mutant or withheld check', async () => {
    expect(JSON.stringify(linked(false))).not.toMatch(/async def hello|greets-nobody|secret/)
    expect(asShared(await readUntrusted(linked(false), around))).toMatchObject({
      problems: [],
      lesson: { hidesSolution: true },
    })
  })

  it('is refused if a check only looks withheld, or a withheld file is no check', async () => {
    const files = { ...EXAMPLE.files, 'checks/withheld/test_a.py': '' }
    const { problems } = await readUntrusted({ ...EXAMPLE, files, withheld: { 'checks/data.json': '{}' } }, around)
    expect(problems.map(({ file }) => file)).toEqual(['checks/withheld/test_a.py', 'withheld-checks/data.json'])
  })

  it('gives whoever edits a copy the starter as a solution to begin with', () => {
    expect(withSolutionToWrite(linked(false)).files['solution/orders/main.py']).toBe(
      EXAMPLE.files['start/orders/main.py'],
    )
    expect(withSolutionToWrite(linked(true))).toEqual(linked(true))
  })

  it('has the solution if its author wants that', async () => {
    expect(JSON.stringify(linked(true))).not.toMatch(/greets-nobody|secret/)
    expect(asShared(await readUntrusted(linked(true), around)).lesson.solution['orders/main.py']).toContain(
      'async def hello',
    )
  })

  it.each([
    [(text: string) => text.slice(0, -40), 'cannot be read'],
    [(text: string) => text.replace('1.', '2.'), 'newer version'],
    [(text: string) => `${text}%20`, 'expected format'],
  ])('says what is wrong with a damaged link (%#)', (damage, message) => {
    expect(() => readLessonLink(damage(writeLessonLink(EXAMPLE)!.slice(SHARED_PATH.length)))).toThrow(message)
  })
})

it('[AU12] a site has the folders of built-in lessons, unless they are sittings or it hides solutions', async () => {
  const lessons = await Promise.all(
    ['01-rest-apis/01-first-endpoint', '08-capstone/04-exam'].map((id) => loadLesson(path.join(LESSONS, id))),
  )
  const files = await authoringFiles(ROOT, lessons, { solutions: true })
  expect([...files.keys()]).toEqual(['authoring/01-rest-apis/01-first-endpoint.json.gz', LIBRARY_FILE])
  const hidden = await authoringFiles(ROOT, lessons, { solutions: false })
  expect([...hidden.keys()]).toEqual([LIBRARY_FILE])
  expect(JSON.parse(gunzipSync(hidden.get(LIBRARY_FILE)!).toString())).toMatchObject({ sources: [] })
})
