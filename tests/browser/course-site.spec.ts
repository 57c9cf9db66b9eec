import { appendFileSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { serve, type RunningServer } from '../../src/publish/site/serve.ts'
import { faultline, folder } from '../cli/faultline.ts'
import { violations } from './axe.ts'
import { editorReady, openFile, replaceFile, SLOW } from './page.ts'
import { expect, test } from './test.ts'

/** Somebody else's course, with its site made by `faultline build`. */
test.describe.configure({ timeout: 180_000 })

const NAME = 'Distributed systems, autumn term'
const WORLD = `import { delay, http, HttpResponse } from 'faultline/world'
export const handlers = [http.get('http://bank.example/', async () => { await delay(300); return HttpResponse.json({ open: true }) })]
`
const CHECK = `def test_reaches_the_bank(lab):
    """The bank answers"""
    assert lab.get("http://orders:8001/bank").json() == {"open": True}
`
const BANK = `

import httpx2


@app.get("/bank")
async def bank():
    async with httpx2.AsyncClient() as client:
        return (await client.get("http://bank.example/")).json()
`

const FRONT = 'language: ar\nlogo: logo.svg\ndemonstration: {lesson: hello, request: Say hello}\n'
const LOGO = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 2 2"><circle cx="1" cy="1" r="1"/></svg>'
const SECTION = '\n## الخاتمة\n\n```python\nx = 1\n```\n'

let site: RunningServer
let remove = (): void => {}

test.beforeAll(async () => {
  const made = folder({})
  remove = made.remove
  expect((await faultline(made.dir, 'new', 'course', 'mine', 'REST APIs')).code).toBe(0)
  const course = path.join(made.dir, 'mine')
  const lesson = path.join(course, 'lessons/01-rest-apis/01-hello')
  writeFileSync(
    path.join(course, 'lessons/course.yaml'),
    `title: ${NAME}\nsummary: Services that fail.\ncolour: "#ffe600"\n${FRONT}`,
  )
  writeFileSync(path.join(course, 'lessons/logo.svg'), LOGO)
  appendFileSync(path.join(lesson, 'lesson.md'), SECTION)
  writeFileSync(path.join(lesson, 'world.ts'), WORLD)
  writeFileSync(path.join(lesson, 'checks/test_bank.py'), CHECK)
  mkdirSync(path.join(lesson, 'start/orders'), { recursive: true })
  writeFileSync(
    path.join(lesson, 'start/orders/main.py'),
    `from fastapi import FastAPI\n\napp = FastAPI()\n\n\n@app.get("/health")\nasync def health():\n    return {}\n${BANK}`,
  )
  const built = await faultline(course, 'build', '--local')
  expect(built.code, built.stderr).toBe(0)
  expect(built.stderr).toMatch(
    /In the light theme, links and buttons are #\w{6}: #ffe600 has a contrast of 1\.\d there/,
  )
  const sizes = readdirSync(path.join(course, 'site'), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => statSync(path.join(entry.parentPath, entry.name)).size)
  // [K13] The printed size is that of the folder.
  expect(built.stdout).toContain(`site, ${(sizes.reduce((sum, size) => sum + size) / 1e6).toFixed(1)} MB.`)
  expect(built.stdout).toMatch(/Left out.*\n {2}PostgreSQL\n[^]*--everything/)
  site = await serve({ root: path.join(course, 'site'), port: 0 })
})
test.afterAll(async () => {
  await site?.close()
  remove()
})

for (const colorScheme of ['light', 'dark'] as const) {
  test(`[K7] its own name and colour can be read in the ${colorScheme} theme`, async ({ page }) => {
    await page.emulateMedia({ colorScheme })
    await page.goto(site.url)
    await expect(page.getByRole('heading', { name: NAME })).toBeVisible()
    await expect(page).toHaveTitle(NAME)
    await expect(page.getByText(/incident of the day/i)).toHaveCount(0)
    expect(await violations(page)).toEqual([])
    await page.getByRole('link', { name: 'Start', exact: true }).click()
    await editorReady(page)
    await expect(page).toHaveTitle(`Say hello · ${NAME}`)
    expect(await violations(page, { onlyColours: true })).toEqual([])
  })
}

test('[D74] [D76] the first page has its logo, and plays its demonstration', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  const logo = page.waitForResponse(/logo-\w+\.svg/)
  await page.goto(site.url)
  expect(await (await logo).text()).toBe(LOGO)
  await expect(page.locator('[data-logo]')).toHaveCSS('background-image', /logo-\w+\.svg/)
  const run = page.getByRole('region', { name: 'A recorded run of a lab' })
  await expect(run.locator('samp')).toHaveText('200 {"hello":"world"}')
  await run.getByRole('button', { name: 'Starter' }).click()
  await expect(run.locator('samp')).toContainText('404')
})

test('[D71] [D72] its text has its language, and a section has both its addresses', async ({ page }) => {
  const heading = page.getByRole('heading', { name: 'الخاتمة' })
  for (const id of ['الخاتمة', 'section']) {
    await page.goto('about:blank')
    await page.goto(`${site.url}#/lesson/01-rest-apis/01-hello/${id}`)
    await editorReady(page)
    await expect(heading).toBeInViewport()
  }
  await expect(heading.and(page.locator(':lang(ar)'))).toHaveCSS('direction', 'rtl')
  await expect(page.locator('article pre').last()).toHaveCSS('direction', 'ltr')
  await expect(page.locator('h1:lang(ar)')).toBeVisible()
  await expect(page.locator('article .copy:lang(en)').last()).toBeAttached()
})

test('[K8] a learner checks their work in it, before the outside world of the lesson', async ({ page }) => {
  await page.goto(`${site.url}#/lesson/01-rest-apis/01-hello`)
  await editorReady(page)
  await page.getByRole('button', { name: 'Check', exact: true }).click()
  await expect(page.getByText('1 of 2 checks').first()).toBeVisible(SLOW)
})

test('[K14] a learner who adds PostgreSQL reads that the site lacks it, and what to do', async ({ page }) => {
  await page.goto(`${site.url}#/lesson/01-rest-apis/01-hello`)
  await editorReady(page)
  await openFile(page, 'compose.yaml')
  await replaceFile(page, 'services: {db: {image: "postgres:18", environment: {POSTGRES_PASSWORD: secret}}}')
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
  await expect(page.getByRole('alert').filter({ hasText: 'built without PostgreSQL' })).toContainText(
    '--everything',
    SLOW,
  )
})
