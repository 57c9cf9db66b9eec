import fs from 'node:fs'
import path from 'node:path'
import type { BrowserContext } from '@playwright/test'
import { serve } from '../../src/publish/site/serve.ts'
import { withOwnWords } from '../authoring/own-words.ts'
import { faultline, folder } from '../cli/faultline.ts'
import { released, releasedJson } from '../surface/released/files.ts'
import { expect, test, type Page } from './test.ts'

/** The steps of opening what a released page wrote. `site` is an address, and `file` a path in tests/surface/released. */

type Stored = Awaited<ReturnType<BrowserContext['storageState']>>['origins'][number]
interface Draft {
  lessonId: string
  edits: object
}
export interface Backup extends Record<'lessons' | 'versions', { lessonId: string }[]> {
  saved: string
  studyDays: unknown[]
  drafts: Draft[]
  sittings: { record: object; draft?: Draft }[]
}

/** The released courses have placeholders, so this first takes the changelog's steps for those. */
export async function buildReleased(dir: string): Promise<void> {
  const run = async (...args: string[]): Promise<void> => {
    const { code, stderr } = await faultline(dir, ...args)
    expect(code, stderr).toBe(0)
  }
  await run('archive')
  for (const name of fs.globSync('lessons/*/*/lesson.md', { cwd: dir }))
    fs.writeFileSync(path.join(dir, name), withOwnWords(fs.readFileSync(path.join(dir, name), 'utf8')))
  await run('build', '--local')
}

/** Builds and serves a released course for the tests around the call. Returns a function that gives its address. */
export function useSite(file: string): () => string {
  const running = new AsyncDisposableStack()
  let site: string
  test.beforeAll(async () => {
    test.setTimeout(300_000)
    const course = running.adopt(folder(releasedJson(file)), (made) => made.remove())
    await buildReleased(course.dir)
    site = running.adopt(await serve({ root: path.join(course.dir, 'site'), port: 0 }), (one) => one.close()).url
  })
  test.afterAll(() => running.disposeAsync())
  return () => site
}

export const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
export const withoutLabs = (page: Page) => page.route(/\/sandbox\/(?!manifest\.json)/, () => {})

export async function download(page: Page, name: string): Promise<Buffer> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()])
  return fs.readFileSync(await file.path())
}

export async function backUp<T = Backup>(page: Page, site: string): Promise<T> {
  await page.goto(`${site}#/progress`)
  return JSON.parse((await download(page, 'Download a backup')).toString()) as T
}

export async function fillStorage(page: Page, site: string, file: string): Promise<void> {
  const stored = { ...releasedJson<Stored>(file), origin: new URL(site).origin }
  await page.context().setStorageState({ cookies: [], origins: [stored] })
}

export async function restoreBackup(page: Page, site: string, file: string): Promise<void> {
  await page.goto(`${site}#/progress`)
  await page.getByLabel('Progress file').setInputFiles(released(file))
  await page.getByText(/Restored your files/).waitFor()
  await page.reload()
}

/** The rest of a draft says which tab saved it, how often, and from which starter. */
const editsIn = ({ lessonId, edits }: Draft): Draft => ({ lessonId, edits })

const byLesson = <T extends { lessonId: string }>(all: T[]) => Object.fromEntries(all.map((one) => [one.lessonId, one]))

/** What a later backup of the same work must have too, in any order. */
export const workIn = ({ lessons, versions, studyDays, drafts, sittings }: Backup): Record<string, unknown> => ({
  lessons: byLesson(lessons),
  versions: byLesson(versions),
  studyDays,
  drafts: byLesson(drafts.map(editsIn)),
  sittings: sittings.map(({ record, draft }) => ({ record, ...(draft && { draft: editsIn(draft) }) })),
})
