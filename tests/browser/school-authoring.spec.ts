import { helloFolder, SOLVED } from '../school/lesson-folders.ts'
import { editorReady, openFile } from './page.ts'
import { asUser, join, newDevice, startSchool, type RunningSchool } from './school-fixture.ts'
import { review } from './school-review.ts'
import { expect, test, type Page } from './test.ts'
import { button, change, textInEditor, works } from './write-lesson.ts'
import { withOwnWords } from '../authoring/own-words.ts'

test.describe.configure({ timeout: 1_200_000 })
const PROOF = { timeout: 240_000 }
const TITLE = 'A greeting'
const CHECK = 'checks/test_hello.py'

let school: RunningSchool
test.beforeAll(async () => {
  test.setTimeout(600_000)
  school = await startSchool(['01-rest-apis/01-first-endpoint'])
})
test.afterAll(() => school.stop())

async function publish(page: Page, edition: number): Promise<void> {
  const dialog = page.getByRole('dialog', { name: 'Publish' })
  await button(page, 'Publish').click()
  await button(dialog, 'Prove it in the school').click()
  await button(dialog, 'Discard the upload').waitFor()
  await page.reload()
  await button(page, 'Publish').click()
  await button(dialog, 'Continue with it').click()
  await button(dialog, 'Publish to the class').waitFor(PROOF)
  await review(page, `publish-${edition}`)
  await button(dialog, 'Publish to the class').click()
  await expect(dialog).toContainText(`Edition ${edition} is published`)
}

test('[AU4] [SC101] [SC104] a new instructor writes a lesson, publishes it, corrects a check and regrades', async ({
  browser,
}) => {
  const [instructor, learner] = [await newDevice(browser), await newDevice(browser)]
  await join(instructor, school.ownerLink, 'The Instructor')
  const { id } = await asUser<{ id: string }>(instructor, 'POST', '/api/classes', { name: 'Spring' })
  const { link } = await asUser<{ link: string }>(instructor, 'POST', `/api/classes/${id}/invitations`, {
    role: 'learner',
  })
  await join(learner, link, 'A Learner')
  await instructor.goto(`${school.origin}/#/`)
  await instructor.reload()
  // authoring.spec.ts writes a larger lesson, and records its checks.
  await instructor.getByRole('link', { name: 'Write a lesson' }).click()
  await button(instructor, 'Start with a small example').click()
  await editorReady(instructor)
  await change(instructor, 'lesson.md', (text) =>
    withOwnWords(text)
      .replace(/title: .*/, `title: ${TITLE}`)
      .replace('[1, 2]', '[1]'),
  )
  await expect(instructor.getByRole('heading', { level: 1 })).toHaveText(TITLE)
  await works(instructor)
  await publish(instructor, 1)
  await instructor.goto(`${school.origin}/#/school/teach/${id}/lessons`)

  await test.step('a learner responds with 201, which the check does not accept', async () => {
    await learner.goto(`${school.origin}/#/`)
    await learner.reload()
    await learner.getByRole('link', { name: new RegExp(TITLE) }).click()
    await editorReady(learner)
    await change(learner, 'orders/main.py', () => SOLVED.replace('"/hello"', '"/hello", status_code=201'))
    await button(learner, 'Hand in').click()
    await button(learner, 'Hand in my files').click()
    await expect(learner.getByRole('dialog')).toContainText('0 of 2', PROOF)
    await learner.goto(`${school.origin}/#/`)
  })

  await test.step('the instructor corrects the check, and regrades', async () => {
    await button(instructor, `Correct ${TITLE}`).click()
    await editorReady(instructor)
    await change(instructor, CHECK, (text) => text.replace('== 200', 'in (200, 201)'))
    await works(instructor)
    await publish(instructor, 2)
    await button(instructor, 'Start a regrade').click()
    await button(instructor, 'Apply the regrade').click(PROOF)
    await expect(instructor.getByRole('dialog')).toContainText('The regrade was applied.')
    await instructor.goto(`${school.origin}/#/write`)
    await expect(instructor.getByRole('link', { name: new RegExp(`^${TITLE}`) })).toHaveCount(1)
  })

  await learner.reload()
  await expect(learner.getByRole('listitem').filter({ hasText: TITLE })).toContainText('2 of 2')

  await test.step('a draft that lacks the class’s last change replaces it only on request', async () => {
    const dialog = instructor.getByRole('dialog')
    await instructor.goto(`${school.origin}/#/school/teach/${id}/lessons`)
    await button(instructor, `Editions of ${TITLE}`).click()
    await button(dialog, 'Preview edition 1').click()
    await button(dialog, 'Use edition 1').click()
    await expect(dialog).toContainText('The class has edition 1 again.')
    await instructor.goto(`${school.origin}/#/write`)
    await instructor.getByRole('link', { name: new RegExp(`^${TITLE}`) }).click()
    await editorReady(instructor)
    const mine = instructor.url()

    await button(instructor, 'Publish').click()
    await expect(dialog).toContainText('your draft lacks that change. The Instructor changed it')
    await expect(button(dialog, 'Prove it in the school')).toBeHidden()
    await review(instructor, 'publish-conflict')
    await button(dialog, 'Open the class’s edition').click()
    await instructor.waitForURL(({ href }) => href !== mine && /#\/write\/[^/]+$/.test(href))
    await editorReady(instructor)
    await openFile(instructor, CHECK)
    await expect.poll(() => textInEditor(instructor)).toContain('== 200')

    await instructor.goto(mine)
    await editorReady(instructor)
    await openFile(instructor, CHECK)
    await expect.poll(() => textInEditor(instructor)).toContain('in (200, 201)')
    await button(instructor, 'Publish').click()
    await button(dialog, 'Replace it with mine').click()
    await button(dialog, 'Publish to the class').click(PROOF)
    await expect(dialog).toContainText('Edition 3 is published')
    await instructor.keyboard.press('Escape')
  })

  await test.step('publishing another draft’s upload does not make this draft up to date', async () => {
    const dialog = instructor.getByRole('dialog')
    const folder = helloFolder({}, {}, '01-own-lessons/01-a-greeting')
    await asUser(instructor, 'POST', `/api/classes/${id}/uploads`, { folder, basedOn: 3 })
    await instructor.reload()
    await button(instructor, 'Publish').click()
    await expect(dialog).toContainText('That upload comes from another draft.')
    await button(dialog, 'Continue with it').click()
    await button(dialog, 'Publish to the class').click(PROOF)
    await expect(dialog).toContainText('Edition 4 is published')
    await instructor.reload()
    await button(instructor, 'Publish').click()
    await expect(dialog).toContainText('your draft lacks that change')
  })
})
