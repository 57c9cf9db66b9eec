import fs from 'node:fs'
import { wrapInCourse } from '../../src/authoring/sharing/import-export-folder.ts'
import { createProjectZip } from '../../src/page/playground/download/zip.ts'
import { GHOSTS, IN_OTHER_FILE } from '../school/no-ghost-items.ts'
import { editorReady, openFile, replaceFile, SLOW } from './page.ts'
import { asUser, join, newDevice, startSchool, type RunningSchool } from './school-fixture.ts'
import { review } from './school-review.ts'
import { expect, test, type Page } from './test.ts'
import { button, shot, table } from './write-lesson.ts'

test.describe.configure({ timeout: 1_200_000 })
const PROOF = { timeout: 240_000 }
const TITLE = 'No ghost items'
const CLIENT = 'api/inventory_client.py'

let school: RunningSchool
test.beforeAll(async () => {
  test.setTimeout(600_000)
  school = await startSchool(['01-rest-apis/01-first-endpoint'])
})
test.afterAll(() => school.stop())

const open = (page: Page, address: string) => page.goto(`${school.origin}/#${address}`).then(() => page.reload())

test('[G82] [AU20] [SC24] [SC131] [SC132] work in another file, in one of two classes', async ({ browser }) => {
  const [instructor, learner] = [await newDevice(browser), await newDevice(browser)]
  const [dialog, ofLearner] = [instructor.getByRole('dialog'), learner.getByRole('dialog')]
  await join(instructor, school.ownerLink, 'The Instructor')
  const { id } = await asUser<{ id: string }>(instructor, 'POST', '/api/classes', { name: 'Spring' })
  await asUser(instructor, 'POST', '/api/classes', { name: 'Summer' })
  const invitation = { role: 'learner' }
  const { link } = await asUser<{ link: string }>(instructor, 'POST', `/api/classes/${id}/invitations`, invitation)
  await join(learner, link, 'A Learner')

  await test.step('the author locks a file in the draft, and publishes it', async () => {
    const zip = test.info().outputPath('lesson.zip')
    fs.writeFileSync(zip, createProjectZip(wrapInCourse(GHOSTS), 'course'))
    await open(instructor, '/write')
    const choosing = instructor.waitForEvent('filechooser')
    await button(instructor, 'Open a zip').click()
    await (await choosing).setFiles(zip)
    await editorReady(instructor)
    await button(table(instructor), 'Pause checking').click()
    await instructor.getByRole('tab', { name: 'Tools' }).click()
    const files = instructor.getByRole('region', { name: 'Files that count' })
    await files.getByRole('checkbox', { name: CLIENT }).uncheck()
    await expect(files.getByRole('checkbox', { name: 'api/Dockerfile' })).toBeChecked()
    await shot(instructor, 'files-that-count')
    await button(instructor, 'Publish').click()
    await dialog.getByRole('combobox', { name: 'Class' }).selectOption({ label: 'Spring' })
    await button(dialog, 'Prove it in the school').click()
    await expect(dialog).toContainText('The lesson opens at once', PROOF)
    await review(instructor, 'publish-new')
    await button(dialog, 'Publish to the class').click()
    await expect(dialog).toContainText('Edition 1 is published')
    await instructor.keyboard.press('Escape')
  })

  await test.step('the learner is warned before handing in, and told afterwards', async () => {
    await open(learner, '/')
    await expect(learner.getByRole('main')).toContainText('2 lessons, about')
    await open(learner, `/lesson/${GHOSTS.id}`)
    await editorReady(learner)
    for (const [path, text] of Object.entries(IN_OTHER_FILE).toReversed()) {
      await openFile(learner, path)
      await expect(learner.getByText('Locked: edits here do not count')).toHaveCount(path === CLIENT ? 1 : 0)
      await replaceFile(learner, text as string)
    }
    await shot(learner, 'not-counted')
    await button(learner, 'Hand in').click()
    await expect(ofLearner.getByRole('alert')).toContainText(`Your edits to ${CLIENT} will not count`)
    await button(learner, 'Hand in my files').click()
    await expect(ofLearner).toContainText(`Edits to ${CLIENT} did not count`, PROOF)
    await ofLearner.getByText('Points for each check').click()
    await expect(ofLearner.getByRole('listitem').filter({ hasText: '0 of 4' })).toContainText('A refused item')
    await review(learner, 'uncounted')
  })

  await test.step('the instructor replays it, although the tab has no class', async () => {
    await open(instructor, `/school/teach/${id}/grades`)
    await instructor
      .getByRole('row', { name: /A Learner/ })
      .getByRole('button')
      .last()
      .click()
    await expect(dialog).toContainText(`Edits to ${CLIENT} did not count`)
    await dialog.getByRole('link', { name: 'Replay' }).click()
    await expect(instructor.getByText('handed this in')).toBeVisible(SLOW)
  })

  await test.step('the first page offers the classes', async () => {
    await open(instructor, '/')
    await instructor.getByRole('combobox', { name: 'Class' }).selectOption({ label: 'Spring' })
    await expect(instructor.getByRole('link', { name: new RegExp(TITLE) })).toBeVisible(SLOW)
    await review(instructor, 'staff-class-choice')
  })

  await test.step('another browser has the draft, and erasing it there needs no warning', async () => {
    const session = await instructor.evaluate(() => localStorage.getItem('faultline:school-session')!)
    const other = await newDevice(browser)
    await other.goto(school.origin)
    await other.evaluate((text) => localStorage.setItem('faultline:school-session', text), session)
    await open(other, '/write')
    await expect(other.getByRole('link', { name: new RegExp(`^${TITLE}`) })).toBeVisible(SLOW)
    await open(other, '/school')
    await other.getByLabel('Erase my work from this browser').check()
    await button(other, 'Sign out').click()
    await expect(button(other, 'Sign out')).toBeHidden(SLOW)
    await expect(other.getByRole('dialog')).toBeHidden()
  })
})
