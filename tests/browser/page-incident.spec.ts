import fs from 'node:fs'
import path from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import { applyChanges } from '../../src/checks/defence/releases.ts'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import type { OpenIncident } from '../../src/page/incidents/stores/schemas.ts'
import { violations } from './axe.ts'
import { fixSeed } from './fix-seed.ts'
import { look } from './look.ts'
import { editorReady, LAPTOP, openLesson, openPanel, PHONE, replaceFile } from './page.ts'
import { expect, test, type Page } from './test.ts'

const PROJECT = '02-one-to-many/20-project-2'
const LONG = { timeout: 240_000 }
const TESTS = 'def test_concerts(lab):\n    assert lab.get("http://api:8000/concerts").status == 200\n'

test.describe.configure({ timeout: 1_200_000 })
test.use({ viewport: LAPTOP, actionTimeout: 60_000 })

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const versions = (page: Page) => page.getByRole('list', { name: 'Customers' }).getByRole('listitem')

/** Nobody supervises an incident, so the browser knows its cause. */
const readIncident = (page: Page): Promise<OpenIncident> =>
  page.evaluate(() => JSON.parse(localStorage.getItem('faultline:sitting:open-incident')!))

/** Like `look`, for the lab. Its editor loads again whenever the layout changes, and is cut off until then. */
async function lookAtLab(page: Page, name: string): Promise<void> {
  expect.soft(await violations(page), name).toEqual([])
  for (const [size, viewport] of Object.entries({ PHONE, LAPTOP })) {
    await page.setViewportSize(viewport)
    await expect(page.getByRole('navigation', { name: 'Lesson, code, lab' })).toHaveCount(size === 'PHONE' ? 1 : 0)
    if (size === 'PHONE') await button(page, 'Incident').click()
    await page.screenshot({ path: test.info().outputPath(`${name}-${size}.png`) })
  }
}

/** Opens the events, with only those of faults. */
async function listFaultEvents(page: Page) {
  await openPanel(page, 'Events')
  const others = page
    .getByRole('group', { name: 'Kinds of events' })
    .getByRole('button', { name: /^(?!Faults)/, pressed: true })
  while ((await others.count()) > 0) await others.first().click()
  return page.getByRole('listbox', { name: 'Events' }).getByRole('option', { selected: false })
}

async function restorePass(page: Page): Promise<void> {
  const { lesson } = await loadLesson(path.join(ROOT, 'lessons', PROJECT))
  const work = { edits: lesson.solution, version: '', sandbox: '', checks: [] }
  const pass = {
    lessonId: PROJECT,
    passed: ['all'],
    total: 1,
    points: 23,
    pointsMax: 23,
    finished: 1,
    aid: 'none',
    work,
  }
  const buffer = Buffer.from(JSON.stringify({ format: 'faultline-progress', version: 1, lessons: [pass] }))
  await page.goto('./#/progress')
  await page.getByLabel('Progress file').setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer })
  await expect(page.getByText(/Loaded the results of 1 lesson/)).toBeVisible()
}

test('[IP1] [IP5] [IP9] [IP10] [U114] a whole incident in Project 2, from the complaint to the post-mortem', async ({
  page,
}) => {
  await fixSeed(page)
  await restorePass(page)

  await test.step('the call', async () => {
    await page.getByRole('banner').getByRole('link', { name: 'Incident of the day' }).click()
    await expect(page.getByRole('heading', { name: 'On call for your own system' })).toBeVisible()
    await expect(page.getByText('The incident is ready.')).toBeVisible(LONG)
    await look(page, '1-briefing')
    const full = await page.evaluateHandle(() => {
      const setItem = Object.getOwnPropertyDescriptor(Storage.prototype, 'setItem')!
      Storage.prototype.setItem = () => {
        throw new DOMException('full', 'QuotaExceededError')
      }
      return { makeRoom: () => void Object.defineProperty(Storage.prototype, 'setItem', setItem) }
    })
    await button(page, 'Take the call').click()
    await expect(page.getByText(/so the incident has not begun/)).toBeVisible()
    await full.evaluate(({ makeRoom }) => makeRoom())
    await button(page, 'Take the call').click()
    await button(page, 'Show this request').click(LONG)
  })
  const { incident, files, commands } = await readIncident(page)
  const { cause, changes, symptom } = incident
  const pane = page.getByRole('region', { name: 'Incident', exact: true })

  await test.step('the symptom, and a rollback', async () => {
    await expect(pane).toContainText(symptom.subject)
    await expect(pane).not.toContainText(cause.name)
    await expect(page.getByRole('treeitem', { selected: true, level: 1 })).toBeInViewport()
    await expect(page.getByRole('button', { name: /^Continue/ })).toBeVisible(LONG)
    await lookAtLab(page, '2-complaint')
    expect.soft(commands.map(({ command }) => command.type)).toContain('arm')
    await expect.soft(await listFaultEvents(page)).toHaveCount(0)
    await button(page, 'Roll back the release').click()
    await expect(versions(page)).toHaveText([/Release \d+ of \d+ customers hurt/, /Rollback All \d+ customers/], LONG)
  })

  await test.step('the cause, which a reload keeps', async () => {
    await button(page, /^Hint 1 of/).click()
    const guilty = page.getByRole('radiogroup', { name: 'The guilty change' }).locator('> div').nth(cause.change)
    await guilty.getByRole('button').click()
    await expect(page.getByRole('dialog').locator('[data-sign="+"]').first()).toBeVisible()
    await page.screenshot({ path: test.info().outputPath('3-diff-LAPTOP.png') })
    await page.keyboard.press('Escape')
    await lookAtLab(page, '4-changes')
    await guilty.getByRole('radio').check()
    const unfinished = page.getByRole('region', { name: 'Unfinished' }).getByRole('link', { name: /Your incident in/ })
    await page.goto('./#/progress')
    await expect(unfinished).toBeVisible()
    await page.goto('./#/')
    await page.reload()
    await unfinished.click()
    await expect(pane.getByRole('list', { name: 'Hints' }).getByRole('listitem')).toHaveCount(1)
    await expect(button(page, 'Show this request')).toBeVisible(LONG)
  })

  await test.step('the repair', async () => {
    await button(page, 'Open the editor').click()
    await editorReady(page)
    await replaceFile(page, applyChanges(files, changes.with(cause.change, cause.repair))[cause.file] as string)
    await page.screenshot({ path: test.info().outputPath('5-editor-LAPTOP.png') })
    await button(page, 'Deploy').click(LONG)
  })

  await test.step('a test that misses the mistake, written while the repair is being deployed', async () => {
    // The step opens by itself once the deployment has ended, so a click could fold it.
    await pane.getByRole('button', { name: /Add a test that/ }).evaluate((step: HTMLElement) => {
      if (step.ariaExpanded === 'false') step.click()
    })
    await button(page, 'Write the test').click()
    await page.getByRole('dialog').locator('.view-lines').click()
    await page.keyboard.press('ControlOrMeta+a')
    await page.keyboard.insertText(TESTS)
    await expect(page.getByText('Repair 1', { exact: true })).toBeAttached(LONG)
    await button(page, 'Run the tests').click()
    await expect(page.getByRole('dialog')).toContainText('1 of 1 test passed on the release', LONG)
    await page.screenshot({ path: test.info().outputPath('6-test-LAPTOP.png') })
    await button(page, 'Done').click()
    await expect(versions(page).nth(2)).toHaveText(/Repair 1 All \d+ customers served In the lab/, LONG)
    await lookAtLab(page, '7-repaired')
  })

  await test.step('the end', async () => {
    await button(page, 'Close the incident').click(LONG)
    await expect(page.getByRole('heading', { name: 'You scored 55 of 100' })).toBeVisible(LONG)
    await expect(page.getByRole('region', { name: 'What happened' })).toContainText(cause.name)
    await lookAtLab(page, '8-debrief')
    await button(page, 'Open the moment in the debugger').click()
    await expect(page.getByRole('region', { name: 'Debugger' })).toContainText(/\.py:\d+ at /, LONG)
    await page.screenshot({ path: test.info().outputPath('9-debugger-LAPTOP.png') })
  })

  await test.step('the post-mortem', async () => {
    await button(page, 'Write the post-mortem').click()
    await page.getByLabel('How I found it').fill('I compared two <b>traces</b>.')
    await page.reload()
    await expect(page.getByLabel('How I found it')).toHaveValue('I compared two <b>traces</b>.')
    await look(page, '10-post-mortem')
    await page.emulateMedia({ media: 'print' })
    await expect(page.getByRole('main').locator('p', { hasText: 'two <b>traces' })).toBeVisible()
    await expect(button(page, 'Print')).toBeHidden()
    await page.screenshot({ path: test.info().outputPath('11-printed.png'), fullPage: true })
    await page.emulateMedia({ media: 'screen' })
    await page.getByRole('link', { name: 'Replay the incident' }).click()
    await expect(page.getByText(/It has been replayed up to/)).toBeVisible(LONG)
    await page.goto('./#/progress')
    await expect(page.getByRole('region', { name: 'Your incidents' })).toContainText(
      'You have resolved 1 of 1 incident',
    )
    await look(page, '12-progress')
  })

  await test.step('the project is as it was, and its download has the post-mortem', async () => {
    await openLesson(page, `./#/lesson/${PROJECT}`)
    const downloading = page.waitForEvent('download', LONG)
    await page.keyboard.press('Alt+Shift+S')
    const zip = unzipSync(fs.readFileSync(await (await downloading).path()))
    const [, text] = Object.entries(zip).find(([name]) => /post-mortems\/.*\.md$/.test(name))!
    expect(strFromU8(text)).toContain('I compared two')
    expect(strFromU8(zip[`20-project-2/${cause.file}`]!)).toBe(files[cause.file])
  })
})
