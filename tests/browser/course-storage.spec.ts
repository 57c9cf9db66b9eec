import { readFileSync } from 'node:fs'
import { stripTypeScriptTypes } from 'node:module'
import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'
import { expect, test, type Page } from './test.ts'

/** Serves the module that keeps the learners' work, as it is, beside a page that does not use it. */
async function openStorage(page: Page): Promise<void> {
  const read = (name: string): string => readFileSync(path.join(ROOT, name), 'utf8')
  const readModule = (name: string): string => stripTypeScriptTypes(read(name)).replace("'idb'", "'./idb.js'")
  const storage = 'src/page/shared/stores/storage'
  const scripts = {
    'database.js': readModule(`${storage}/database.ts`),
    'connection.ts': readModule(`${storage}/connection.ts`),
    'storage.ts': readModule(`${storage}/storage.ts`),
    'parse-json.ts': readModule('src/lib/parse-json.ts'),
    'idb.js': read('node_modules/idb/build/index.js'),
  }
  for (const [name, body] of Object.entries(scripts))
    await page.route(`**/${name}`, (route) => route.fulfill({ contentType: 'text/javascript', body }))
  await page.goto('./schema.json')
}

test('[K8] courses on one host keep their learners’ work apart, each with what was stored before', async ({ page }) => {
  await openStorage(page)
  const found = await page.evaluate(async () => {
    // As pages left it that kept the work of all courses together. The last two drafts are of newer pages, which say
    // where they are.
    await new Promise<void>((resolve, reject) => {
      const opening = indexedDB.open('faultline', 1)
      opening.onupgradeneeded = () => {
        const drafts = opening.result.createObjectStore('drafts', { keyPath: 'lessonId' })
        for (const [lessonId, place] of [
          ['old', undefined],
          ['root', '/'],
          ['own', '/a/'],
        ]) {
          drafts.put({
            lessonId,
            version: 1,
            edits: { 'main.py': 'before' },
            open: [],
            active: '',
            ...(place === undefined ? {} : { place }),
          })
        }
        opening.result.createObjectStore('progress', { keyPath: 'lessonId' }).put({ lessonId: 'old', points: 3 })
      }
      opening.onerror = () => reject(opening.error)
      opening.onsuccess = () => {
        opening.result.close()
        resolve()
      }
    })
    const { openDatabase } = (await import(
      new URL('database.js', location.href).href
    )) as typeof import('../../src/page/shared/stores/storage/database.ts')
    const textIn = async (owner: string, place: string, lesson: string) =>
      (await openDatabase(owner, place).drafts.load(lesson))?.edits['main.py'] ?? null
    const inherited = [
      await textIn('/a/', '/a/', 'old'),
      await textIn('/a/', '/a/', 'root'),
      await textIn('/a/', '/a/', 'own'),
      await textIn('/b/', '/b/', 'old'),
      await textIn('anna', '/c/', 'old'),
    ]
    const course = openDatabase('/a/', '/a/')
    await course.drafts.save({ ...(await course.drafts.load('old'))!, version: 2, edits: { 'main.py': 'after' } }, 1)
    const now = [await textIn('/a/', '/a/', 'old'), await textIn('/b/', '/b/', 'old'), await textIn('', '/', 'old')]
    return { inherited, now, progress: (await course.progress.load()).map(({ points }) => points) }
  })
  expect(found).toEqual({
    inherited: ['before', null, 'before', 'before', null],
    now: ['after', 'before', 'before'],
    progress: [3],
  })
})
