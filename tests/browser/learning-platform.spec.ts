import { cpSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { BrowserContext, FrameLocator } from '@playwright/test'
import { unzipSync } from 'fflate'
import { ROOT } from '../../src/node/system/paths.ts'
import { serve } from '../../src/publish/site/serve.ts'
import { HELLO } from '../../src/page/school/platform/adapters/hosted/protocol.ts'
import { faultline, folder } from '../cli/faultline.ts'
import { isCompleteInMoodle, launchValues, moodleGrade, type Track } from '../page/school/platform/moodle.ts'
import { codeArea, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'

test.describe.configure({ timeout: 180_000, mode: 'serial' })

/** A platform whose player is scorm-again. Like Moodle by default, it shows the package in a frame. */
const playerPage = (
  values: Track,
  launch: string,
): string => `<!doctype html><meta charset="utf-8"><title>Platform</title>
<meta name="viewport" content="width=device-width">
<style>body { margin: 0 } iframe { display: block; width: 100vw; height: 100vh; border: 0 }</style>
<script type="module">
import { Scorm12API } from './scorm12.js'
window.API = new Scorm12API({ lmsCommitUrl: 'commit', dataCommitFormat: 'flattened', logLevel: 5 })
API.loadFromFlattenedJSON(${JSON.stringify(values)})
document.body.append(Object.assign(document.createElement('iframe'), { src: ${JSON.stringify(launch)} }))
</script><body>`

const platform = { track: {} as Track, isDown: false, url: '', launch: '' }
/** The files that a platform opens: of the whole package, and of the one that opens the hosted site. */
const launches = { whole: '', hosted: '' }
let hostedSite = ''
let tearDown = async (): Promise<void> => {}

test.beforeAll(async () => {
  test.setTimeout(180_000)
  const { dir, remove } = folder({
    'host/scorm12.js': readFileSync(path.join(ROOT, 'node_modules/scorm-again/dist/esm/scorm12.js'), 'utf8'),
  })
  const site = await serve({ root: path.join(dir, 'host'), port: 0 })
  // Another site, not only another port: browsers give its frame a process and storage of its own.
  const hosted = await serve({ root: path.join(dir, 'site'), port: 0, base: 'course' })
  hostedSite = hosted.url.replace('localhost', '127.0.0.1')
  tearDown = () => Promise.all([site.close(), hosted.close()]).then(remove)
  expect((await faultline(dir, 'new', 'course', 'mine', 'REST APIs')).code).toBe(0)
  // Two lessons of equal points. The first has its solution as the starter, so that its checks pass at once.
  const lesson = path.join(dir, 'mine/lessons/01-rest-apis/01-hello')
  cpSync(lesson, path.join(lesson, '../02-again'), { recursive: true })
  cpSync(path.join(lesson, 'solution'), path.join(lesson, 'start'), { recursive: true })
  async function upload(name: string, ...flags: string[]): Promise<string> {
    const built = await faultline(dir, 'build', 'mine', '--lms', 'scorm', ...flags)
    expect([built.code, built.stdout], built.stderr).toEqual([0, expect.stringContaining('one score for the course')])
    for (const [entry, content] of Object.entries(unzipSync(readFileSync(path.join(dir, 'course.zip'))))) {
      const file = path.join(dir, 'host', name, entry)
      mkdirSync(path.dirname(file), { recursive: true })
      writeFileSync(file, content)
    }
    const manifest = readFileSync(path.join(dir, 'host', name, 'imsmanifest.xml'), 'utf8')
    return `${name}/${/scormtype="sco" href="([^"]+)"/.exec(manifest)![1]}`
  }
  launches.whole = await upload('whole', '--local')
  launches.hosted = await upload('hosted', '--hosted-at', hostedSite)
  expect(statSync(path.join(dir, 'course.zip')).size).toBeLessThan(1e6)
  expect((await faultline(dir, 'build', 'mine', '--local', '--allow-platform', site.url)).code).toBe(0)
  platform.url = site.url
})
test.beforeEach(() => {
  Object.assign(platform, { track: {}, launch: launches.whole })
})
test.afterAll(() => tearDown())

/** Opens the course from the platform. */
async function launch(context: BrowserContext, url = platform.url): Promise<{ page: Page; course: FrameLocator }> {
  await context.route('**/player.html', (route) =>
    route.fulfill({ contentType: 'text/html', body: playerPage(launchValues(platform.track), platform.launch) }),
  )
  await context.route('**/commit', (route) => {
    if (platform.isDown) return route.fulfill({ status: 503, json: { result: false, errorCode: 101 } })
    Object.assign(platform.track, route.request().postDataJSON())
    return route.fulfill({ json: { result: true } })
  })
  const page = await context.newPage()
  await page.goto(`${url}player.html`)
  const content = page.frameLocator('iframe')
  return { page, course: platform.launch === launches.hosted ? content.frameLocator('#site') : content }
}

/** Opens the course from the platform, and goes to its first lesson. */
async function enter(context: BrowserContext): Promise<{ page: Page; course: FrameLocator }> {
  const { page, course } = await launch(context)
  await course.locator('a[href$="01-hello"]').last().click()
  await expect(course.locator('.monaco-editor .view-line').first()).toBeVisible(SLOW)
  return { page, course }
}

const barOf = (within: FrameLocator | Page) => within.getByRole('region', { name: 'Learning platform' })

test('[K10] [K11] [K12] a lesson that is passed in one browser counts for its share, and resumes in a fresh one', async ({
  context,
  browser,
}) => {
  const { page, course } = await enter(context)
  await expect(barOf(course)).toContainText('0 out of 100 for the course')
  await codeArea(course).click()
  await page.keyboard.press('ControlOrMeta+Home')
  await page.keyboard.type('# written at home\n')

  platform.isDown = true
  await course.getByRole('button', { name: 'Check', exact: true }).click()
  await expect(barOf(course)).toContainText('did not receive your latest result', SLOW)
  expect(moodleGrade([platform.track])).toBe(0)
  platform.isDown = false
  await expect(barOf(course)).toContainText(
    'Your results have now reached your learning platform. Your score is 50 out of 100',
    SLOW,
  )
  expect([moodleGrade([platform.track]), isCompleteInMoodle([platform.track])]).toEqual([50, false])
  await page.close()

  const fresh = await browser.newContext()
  const other = await enter(fresh)
  await expect(other.course.getByTestId('editor')).toContainText('# written at home')
  await expect(other.course.getByText(/(\d+) of \1 checks?/).first()).toBeVisible()
  await expect(barOf(other.course)).toContainText('50 out of 100 for the course')
  expect(moodleGrade([platform.track])).toBe(50)

  // Commits still succeed without a network, as they do in Moodle.
  await fresh.setOffline(true)
  await codeArea(other.course).click()
  await other.page.keyboard.type('# written on a train')
  await expect(barOf(other.course)).toContainText(
    'did not receive your latest work. The platform cannot be reached.',
    SLOW,
  )
  await fresh.setOffline(false)
  await expect(barOf(other.course)).toContainText('Your results have now reached your learning platform.', SLOW)
  await fresh.close()
})

test('[K12] a package that is opened outside its platform says so', async ({ page }) => {
  await page.goto(platform.url + platform.launch)
  await expect(barOf(page)).toContainText(
    'Your learning platform is not connected. This page was opened outside the platform.',
  )
})

test('[K15] through a package that opens the hosted site, the score and the work reach the platform', async ({
  context,
  browser,
}) => {
  platform.launch = launches.hosted
  // The first browser gives the frame no storage, as if it blocked third-party cookies.
  await context.addInitScript(() => {
    indexedDB.open = () => {
      throw new DOMException('denied', 'SecurityError')
    }
  })
  const { page, course } = await enter(context)
  await expect(barOf(course)).toContainText('only your learning platform keeps your work')
  await codeArea(course).click()
  await page.keyboard.press('ControlOrMeta+Home')
  await page.keyboard.type('# written at home\n')
  await course.getByRole('button', { name: 'Check', exact: true }).click()
  await expect(barOf(course)).toContainText('50 out of 100 for the course', SLOW)
  expect([moodleGrade([platform.track]), platform.track['cmi.core.lesson_status']]).toEqual([50, 'incomplete'])
  await page.close()

  const fresh = await browser.newContext()
  await expect((await enter(fresh)).course.getByTestId('editor')).toContainText('# written at home')
  await fresh.close()
})

test('[K15] a hosted site refuses a platform that was not named, and nothing is recorded', async ({ context }) => {
  platform.launch = launches.hosted
  const other = new URL(platform.url.replace('localhost', 'other.localhost'))
  const { page, course } = await launch(context, other.href)
  await expect(barOf(course)).toContainText(`--allow-platform ${other.origin}`)
  expect(await page.evaluate('API.isNotInitialized()')).toBe(true)
})

test('[K15] a launcher talks to no other origin than its site, and says what to check', async ({ context }) => {
  platform.launch = launches.hosted
  const moved = hostedSite.replace('127.0.0.1', 'moved.localhost')
  await context.route(`${hostedSite}platform.html`, (route) =>
    route.fulfill({ contentType: 'text/html', body: `<script>location.replace('${moved}platform.html')</script>` }),
  )
  await context.route(`${moved}platform.html`, (route) =>
    route.fulfill({ contentType: 'text/html', body: `<script>parent.postMessage('${HELLO}', '*')</script><p>Sent` }),
  )
  const { page, course } = await launch(context)
  await expect(course.getByText('Sent')).toBeAttached()
  await expect(page.frameLocator('iframe').getByRole('alert')).toContainText('redirect to another host', SLOW)
  expect(await page.evaluate('API.isNotInitialized()')).toBe(true)
})
