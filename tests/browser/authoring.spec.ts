import fs from 'node:fs'
import path from 'node:path'
import { unzipSync } from 'fflate'
import { wrapInCourse } from '../../src/authoring/sharing/import-export-folder.ts'
import { listFiles } from '../../src/node/system/files.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { createProjectZip } from '../../src/page/playground/download/zip.ts'
import { faultline } from '../cli/faultline.ts'
import { helloFolder } from '../school/lesson-folders.ts'
import { violations } from './axe.ts'
import { FIXTURE_SITE } from './fixture-site/paths.ts'
import { code, codeArea, editorReady, LAPTOP, openFile, openLesson, PHONE, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'
import {
  button,
  change,
  preview,
  shot,
  show,
  solve,
  table,
  textInEditor,
  TITLE,
  works,
  writeLesson,
} from './write-lesson.ts'
import { withOwnWords } from '../authoring/own-words.ts'

test.describe.configure({ timeout: 900_000 })
test.use({ viewport: LAPTOP })

async function download(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()])
  const saved = test.info().outputPath(file.suggestedFilename())
  await file.saveAs(saved)
  return saved
}

async function choose(page: Page, name: string, file: string): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, name).click()])
  await chooser.setFiles(file)
}

async function openExample(page: Page): Promise<void> {
  await page.goto('./#/write')
  await button(page, 'Start with a small example').click()
  await editorReady(page)
}

test('[AU6] [AU8] [AU9] [AU10] [AU11] a lesson from the page passes the command, and opens from its link', async ({
  page,
  browser,
}) => {
  await page.goto('./')
  await writeLesson(page)
  expect(await violations(page)).toEqual([])
  await button(page, 'Publish').click()
  const link = await page.getByLabel('Link', { exact: true }).inputValue()
  await shot(page, 'publish')
  expect(await violations(page)).toEqual([])
  const [zip, shared] = [
    await download(page, 'Download the folder'),
    await download(page, 'Download a file for learners'),
  ]
  await page.close()

  const out = test.info().outputPath('unpacked')
  for (const [name, bytes] of Object.entries(unzipSync(fs.readFileSync(zip)))) {
    fs.mkdirSync(path.dirname(path.join(out, name)), { recursive: true })
    fs.writeFileSync(path.join(out, name), bytes)
  }
  const course = path.join(out, 'no-ghost-writes')
  expect(fs.readFileSync(path.join(course, 'lessons/01-own-lessons/01-no-ghost-writes/lesson.md'), 'utf8')).toContain(
    '# working title',
  )
  expect(await faultline(course, 'check')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('stores-it-first'),
  })

  const other = await (await browser.newContext({ viewport: LAPTOP, serviceWorkers: 'block' })).newPage()
  await openLesson(other, link)
  await expect(other.getByRole('region', { name: 'About this lesson' })).toContainText('This is someone else’s lesson.')
  await expect(button(other, 'Solution')).toHaveCount(0)
  await change(other, 'api/main.py', solve)
  await button(other, 'Check').first().click()
  await expect(other.getByText(/All passed, (\d+) of \1 points/)).toBeVisible(SLOW)
  await shot(other, 'shared')
  await other.goto(link.replace(/#.*/, '#/shared'))
  await choose(other, 'Choose a lesson’s file', shared)
  await expect(other.getByRole('heading', { level: 1 })).toHaveText(TITLE)
  await editorReady(other)
  expect(await textInEditor(other)).toContain('inventory is unavailable')
  await other.goto(link.replace(/#.*/, '#/progress'))
  const backup = JSON.parse(fs.readFileSync(await download(other, 'Download a backup'), 'utf8')) as {
    lessons: unknown[]
  }
  // [AU22] The pass is kept under a name that no lesson of the course can have.
  expect(backup.lessons).toMatchObject([{ lessonId: expect.stringMatching(/^shared\/01-no-ghost-writes~/) }])
  await other.context().close()
})

test('[AU4] [AU5] [AU7] the text has completion, problems and pictures; a draft has a history and a backup', async ({
  page,
  browser,
}) => {
  await openExample(page)
  await works(page)
  await codeArea(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.insertText('\nSee [the log](panel:lo)')
  await expect(table(page)).toContainText(/lesson\.md:\d+ the link panel:lo has no target/)
  await expect(page.locator('.squiggly-error')).toHaveCount(1)
  await page.keyboard.press('ArrowLeft')
  await page.keyboard.press('Control+Space')
  await expect(page.locator('.suggest-widget')).toContainText('panel:logs')
  await shot(page, 'completion')
  await page.keyboard.press('Tab')
  await page.keyboard.press('End')
  const picture = [...fs.readFileSync(path.join(ROOT, 'public/icon-192.png'))]
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.evaluate(
    (bytes) =>
      navigator.clipboard.write([
        new ClipboardItem({ 'image/png': new Blob([new Uint8Array(bytes)], { type: 'image/png' }) }),
      ]),
    picture,
  )
  await page.keyboard.press('ControlOrMeta+v')
  await expect(table(page)).toContainText('has no alt text')
  await page.keyboard.type('The logo')
  await expect(preview(page).getByRole('img', { name: 'The logo' })).toHaveJSProperty('naturalWidth', 192)
  await works(page)

  await openFile(page, 'orders/main.py')
  await show(page, 'Solution')
  await expect(code(page)).toContainText('/hello')
  await codeArea(page).click()
  await page.keyboard.press('ControlOrMeta+z')
  await expect(code(page)).toContainText('/hello')

  await button(page, 'Try it as a learner').click()
  await expect(preview(page)).toContainText('See the log')
  await editorReady(page)
  await expect(code(page)).not.toContainText('/hello')
  await shot(page, 'try')
  await button(page, 'Back to the editor').click()
  await expect(button(page.getByRole('group', { name: 'Version of the services' }), 'Solution')).toHaveAttribute(
    'aria-pressed',
    'true',
  )
  await button(page, 'History of this draft').click()
  await button(page, 'Restore this version').waitFor()
  await shot(page, 'history')
  await button(page, 'Restore this version').click()
  await expect(preview(page)).not.toContainText('See the log')
  await page.setViewportSize(PHONE)
  await works(page)
  await shot(page, 'phone')

  await page.goto('./#/write')
  await button(page, 'Open a zip').waitFor()
  await shot(page, 'phone-home')
  expect(await violations(page)).toEqual([])
  await page.goto('./#/progress')
  const backup = await download(page, 'Download a backup')
  const other = await (await browser.newContext({ viewport: LAPTOP, serviceWorkers: 'block' })).newPage()
  await other.goto(page.url())
  await page.close()
  await other.locator('input[type=file]').setInputFiles(backup)
  await other.getByText('My first lesson').waitFor()
  await other.goto(other.url().replace(/#.*/, '#/write'))
  await other.getByRole('link', { name: /^My first lesson/ }).click()
  await button(other, 'History of this draft').click()
  await expect(other.getByRole('option', { name: /^Before replacing/ })).toBeVisible()
  await other.context().close()
})

test('[G6] [G50] an author adds promises, and explains a survivor', async ({ page }) => {
  await openExample(page)
  await show(page, 'Solution')
  await change(page, 'orders/main.py', (text) => text.replace('hello() -> dict:', 'hello(times: int = 1) -> dict:'))
  await page.getByRole('tab', { name: 'Tools' }).click()
  await button(page, 'Add promises').click()
  await expect(code(page)).toContainText('no_server_errors')
  await expect(table(page).getByRole('listitem', { name: 'Solution', exact: true })).toContainText('all 2 checks', SLOW)
  await works(page)
  await button(page, 'Try mutants').click()
  await button(page, 'Record as harmless').waitFor(SLOW)
  await shot(page, 'promises')
  await button(page, 'Record as harmless').click()
  await expect(table(page)).toContainText('harmless.yaml', SLOW)
  await shot(page, 'harmless')
  await change(page, 'lesson/mutants/harmless.yaml', (text) => text.replace('why:', 'why: Nothing reads it.'))
  await works(page)
  await button(page, 'Try them again').click()
  await page.getByText('1 mutant tried. None is left to review.').waitFor(SLOW)
  await page.setViewportSize(PHONE)
  await page.getByRole('tab', { name: 'Lesson' }).or(button(page, 'Lesson')).last().click()
  await page.getByRole('tab', { name: 'Tools' }).click()
  await button(page, 'Open the promises').hover()
  await shot(page, 'promises-phone')
})

test('[AU6] [AU8] mutate finds a weak check, and a finding becomes an exercise', async ({ page }) => {
  await openExample(page)
  await show(page, 'Solution')
  await change(page, 'orders/main.py', (text) =>
    text.replace('hello() -> dict:', 'hello(times: int = 1) -> dict:\n    if times > 3:\n        return {}'),
  )
  await works(page)
  await button(table(page), 'Find mutants that pass').click()
  await button(page, 'Keep as a mutant').first().waitFor(SLOW)
  await shot(page, 'mutate')
  await button(page, 'Keep as a mutant').first().click()
  await expect(table(page)).toContainText('no check catches it', SLOW)

  await page.goto('./#/write')
  await button(page, 'Two services').click()
  await button(table(page), 'Pause checking').click()
  await page.getByRole('tab', { name: 'Tools' }).click()
  await button(page, 'Find what breaks').click()
  const [found, longer] = [button(page, 'Make it an exercise').first(), button(page, 'Search longer')]
  // A slow machine may use up a search's time before it has found a failure.
  for (
    await found.or(longer).first().waitFor({ timeout: 300_000 });
    !(await found.isVisible());
    await found.or(longer).first().waitFor({ timeout: 300_000 })
  )
    await longer.click()
  await page.getByText(/^An earlier moment/).waitFor(SLOW)
  await found.click()
  await expect(page.getByRole('toolbar', { name: 'Open files' })).toBeVisible(SLOW)
  await page.getByRole('tab', { name: 'Lesson' }).click()
  await expect(preview(page).getByRole('note').last()).toContainText('Repair it:', SLOW)
  await button(table(page), 'Check after each edit').click()
  await expect(table(page).getByRole('listitem', { name: 'Starter' })).toContainText(
    'As expected: fails 1 of 3 checks',
    SLOW,
  )
  await shot(page, 'finding')
})

test('[AU4] a draft opens behind a placeholder, and no message is in the author’s way', async ({ page }) => {
  const zip = test.info().outputPath('notes.zip')
  fs.writeFileSync(zip, createProjectZip({ 'notes.txt': 'No lesson.' }, 'notes'))
  const notices = page.getByRole('region', { name: 'Notices' })
  const seen = Promise.withResolvers<void>()
  await page.goto('./#/write')
  await choose(page, 'Open a zip', zip)
  // A message stays for as long as the pointer is on it.
  await notices.hover()
  await page.route('**/DraftLoader-*.js', (route) => seen.promise.then(() => route.continue()))
  await button(page, 'Two services').press('Enter')
  await expect(page.getByRole('status', { name: 'Loading Lesson' })).toBeVisible(SLOW)
  seen.resolve()
  await editorReady(page)
  await expect(notices).toHaveCount(0)

  await show(page, 'Solution')
  await change(page, 'api/main.py', solve)
  await expect(table(page)).toContainText('The starter already passes every check', SLOW)
  await button(table(page), 'Pause checking').click()
  await button(page, 'Publish').click()
  await expect(page.getByRole('dialog')).toContainText('Checking is paused in the editor.', SLOW)
  await page.keyboard.press('Escape')
  await choose(page, 'Picture', path.join(ROOT, 'public/icon-192.png'))
  const [message, tool] = [await notices.boundingBox(), await button(page, 'Add from the lab').boundingBox()]
  expect(message!.y).toBeGreaterThan(tool!.y + tool!.height)
  await shot(page, 'message')
})

test('[D77] a lesson with placeholders can be downloaded, but not shared', async ({ page }) => {
  await openExample(page)
  await button(table(page), 'Pause checking').click()
  await button(page, 'Publish').click()
  const dialog = page.getByRole('dialog', { name: 'Publish' })
  await expect(dialog.getByRole('listitem')).toHaveText([/^lesson\.md:3 Say in one/, /^lesson\.md:5 Say what/])
  await expect(button(dialog, 'Download the folder')).toBeVisible()
  await expect(dialog.getByRole('heading', { name: 'Share it with learners' })).toHaveCount(0)
  await shot(page, 'placeholders')
  await page.keyboard.press('Escape')
  await change(page, 'lesson.md', withOwnWords)
  await button(page, 'Publish').click()
  await expect(dialog.getByLabel('Link', { exact: true })).toBeVisible()
})

test('[AU6] the table runs withheld checks as grading does: in a class, and under a public file’s name', async ({
  page,
}) => {
  const zip = test.info().outputPath('course.zip')
  const check =
    'class TestMore:\n    def test_more(self, lab):\n        assert lab.get("http://orders:8001/hello").status == 201\n'
  const files = wrapInCourse(helloFolder({}, { 'checks/test_hello.py': check }))
  fs.writeFileSync(zip, createProjectZip(files, 'course'))
  await page.goto('./#/write')
  await choose(page, 'Open a zip', zip)
  await expect(table(page).getByRole('listitem', { name: 'Withheld checks' })).toContainText(/To fix.*test_more/, {
    timeout: 3 * SLOW.timeout,
  })
  await change(page, 'withheld-checks/test_hello.py', (text) => text.replace('201', '200'))
  await works(page)
})

test('[AU3] [AU10] one of our lessons works in the editor, and downloads unchanged', async ({ page }) => {
  const id = '01-rest-apis/13-debugging'
  await page.goto('./#/write')
  await choose(page, 'Open a folder', path.join(ROOT, 'lessons', id))
  await works(page)
  await button(page, 'Publish').click()
  const zip = Object.entries(unzipSync(fs.readFileSync(await download(page, 'Download the folder'))))
  const own = zip.flatMap(([name, bytes]) =>
    name
      .split('/13-debugging/')
      .slice(1)
      .map((file) => [file, Buffer.from(bytes)]),
  )
  const folder = path.join(ROOT, 'lessons', id)
  expect(Object.fromEntries(own)).toEqual(
    Object.fromEntries(listFiles(folder).map((name) => [name, fs.readFileSync(path.join(folder, name))])),
  )

  await page.goto('./#/write')
  await page.getByLabel('A lesson from this course').selectOption('07-models/07-streaming')
  await button(page, 'Copy the lesson').click()
  await expect(table(page).getByRole('listitem', { name: 'Solution', exact: true })).toContainText('As expected', {
    timeout: 3 * SLOW.timeout,
  })
  await shot(page, 'copy')
  await change(page, 'lesson/world.ts', (text) => `${text}\nalert(1)\n`)
  await expect(table(page)).toContainText('world.ts would run outside the sandbox')
})

test('[AU12] a learner downloads none of the editor, not even to work offline', async ({ page, request }) => {
  const scripts: Promise<string>[] = []
  page.on('response', (response) => void (response.url().endsWith('.js') && scripts.push(response.text())))
  await openLesson(page)
  page.removeAllListeners('response')
  const worker = await (await request.get('service-worker.js')).text()
  const { files, later } = JSON.parse(/^self\.page=(.*);$/m.exec(worker)![1]!) as { files: string[]; later: string[] }
  expect([...files, ...later].filter((file) => file.startsWith('authoring/'))).toEqual([])
  const stored = [...files, ...later].flatMap((file) =>
    file.endsWith('.js') ? fs.readFileSync(path.join(FIXTURE_SITE, file), 'utf8') : [],
  )
  // Words of the editor, of the parser, of the highlighter and of the diagrams' layout.
  const words = [
    'Learners have nothing to do yet',
    'the frontmatter is never closed',
    'meta.function-call.python',
    'org.eclipse.elk',
  ]
  const isInAny = (texts: string[]) => (word: string) => texts.some((text) => text.includes(word))
  expect(words.filter(isInAny(await Promise.all([...scripts, ...stored])))).toEqual([])
  const assets = path.join(FIXTURE_SITE, 'assets')
  const built = listFiles(assets).flatMap((name) =>
    name.endsWith('.js') ? fs.readFileSync(path.join(assets, name), 'utf8') : [],
  )
  expect(words.filter(isInAny(built))).toEqual(words)
})
