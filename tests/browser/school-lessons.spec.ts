import type { LessonFolder } from '../../src/contract/lesson-folder.ts'
import type { Upload } from '../../src/contract/school-lessons.ts'
import type { Submission } from '../../src/contract/school.ts'
import { HELLO, helloFolder, secretCheck, SOLVED } from '../school/lesson-folders.ts'
import { editorReady, replaceFile } from './page.ts'
import { asUser, join, newDevice, startSchool, type RunningSchool } from './school-fixture.ts'
import { review } from './school-review.ts'
import { expect, test, type Locator, type Page } from './test.ts'

test.describe.configure({ timeout: 400_000 })
const PROOF = { timeout: 150_000 }

let school: RunningSchool
test.beforeAll(async () => {
  test.setTimeout(600_000)
  school = await startSchool(['01-rest-apis/01-first-endpoint', '01-rest-apis/02-errors'])
})
test.afterAll(() => school.stop())

const button = (page: Page | Locator, name: string) => page.getByRole('button', { name, exact: true })

test('[SC100] [SC103] an instructor publishes, corrects, moves and withdraws a lesson, and a learner follows', async ({
  browser,
}) => {
  const [owner, learner] = [await newDevice(browser), await newDevice(browser)]
  await join(owner, school.ownerLink, 'The Owner')
  const { id } = await asUser<{ id: string }>(owner, 'POST', '/api/classes', { name: 'Spring' })
  const path = `/api/classes/${id}`
  const { link } = await asUser<{ link: string }>(owner, 'POST', `${path}/invitations`, { role: 'learner' })
  await join(learner, link, 'A Learner')
  const dialog = owner.getByRole('dialog')
  const upload = async (folder: LessonFolder, basedOn: number | null, title: string) => {
    await asUser<Upload>(owner, 'POST', `${path}/uploads`, { folder, basedOn })
    await owner.goto(`${school.origin}/#/school/teach/${id}/lessons`)
    await owner.reload()
    await button(owner, `Open the upload of ${title}`).click()
  }
  const listed = learner.getByRole('region', { name: /First steps/ }).getByRole('listitem')
  const returnTo = (page: Page) => page.evaluate(() => dispatchEvent(new Event('focus')))
  await learner.goto(`${school.origin}/#/`)
  await expect(listed).toHaveCount(2)

  await upload(helloFolder({ 'world.ts': 'export const handlers = []\n' }), null, HELLO)
  await expect(dialog.getByRole('table')).toContainText('world.ts would run outside the sandbox', PROOF)
  await review(owner, 'lesson-refused')
  await button(dialog, 'Discard the upload').click()

  await upload(helloFolder({}, secretCheck()), null, HELLO)
  await dialog.getByLabel('Place').selectOption({ label: 'First in “First steps”' }, PROOF)
  await dialog.getByText('The proof', { exact: true }).click()
  await review(owner, 'lesson-proved')
  await button(dialog, 'Publish to the class').click()
  await expect(dialog).toContainText('Edition 1 is published')

  await returnTo(learner)
  await expect(listed.first()).toContainText('Hello For your class')
  await review(learner, 'lesson-listed')
  await listed.first().getByRole('link').click()
  await editorReady(learner)
  await replaceFile(learner, SOLVED)
  await expect(learner.getByRole('heading', { name: 'What is missing' })).toBeVisible()
  const files = { ...(await asUser<{ start: object }>(learner, 'GET', `${path}/lessons/${HELLO}`)).start }
  const work = { lesson: HELLO, files: { ...files, 'orders/main.py': SOLVED } }
  const submission = `${path}/submissions/${crypto.randomUUID()}`
  await asUser(learner, 'PUT', submission, work)
  // The school proves uploads while it grades, and a preview lists only the grades that exist by then.
  await expect.poll(async () => (await asUser<Submission>(learner, 'GET', submission)).result, PROOF).not.toBeNull()

  const text = (helloFolder().files['lesson.md'] as string).replace('What is missing', 'The gap')
  await upload(helloFolder({ 'lesson.md': text }), 1, 'Hello')
  await expect(dialog).toContainText('The lesson passed the school’s tests.', PROOF)
  await expect(dialog.getByRole('group', { name: 'What would change' })).toContainText(/Hello5 of 5.*2 of 2/)
  await review(owner, 'lesson-change')
  await button(dialog, 'Publish to the class').click()
  await button(dialog, 'Start a regrade').click()
  await button(dialog, 'Apply the regrade').click(PROOF)
  await expect(dialog).toContainText('The regrade was applied.')
  await review(owner, 'lesson-regraded')
  await owner.keyboard.press('Escape')

  await returnTo(learner)
  await button(learner, 'Reload').click()
  await expect(learner.getByRole('heading', { name: 'The gap' })).toBeVisible()
  await expect(learner.getByTestId('editor')).toContainText('/hello', PROOF)

  await button(owner, 'Editions of Hello').click()
  await button(dialog, 'Preview edition 1').click()
  await expect(dialog.getByRole('group', { name: 'What would change' })).toContainText(/Hello2 of 2.*5 of 5/)
  await review(owner, 'lesson-editions')
  await button(dialog, 'Use edition 1').click()
  await expect(dialog).toContainText('The class has edition 1 again.')
  await owner.keyboard.press('Escape')

  await button(owner, 'Move Hello').press('Enter')
  await dialog.getByLabel('Place').selectOption({ label: 'After “Your first endpoint”' })
  await button(dialog, 'Move it').press('Enter')
  await expect(owner.getByRole('region', { name: 'First steps' }).getByRole('listitem').nth(1)).toContainText('Hello')
  await expect(button(owner, 'Move Hello')).toBeFocused()
  await button(owner, 'Withdraw Your first endpoint').click()
  await button(dialog, 'Withdraw it').click()
  await expect(button(owner, 'Restore Your first endpoint')).toBeFocused()
  await review(owner, 'lessons')

  await learner.goto(`${school.origin}/#/`)
  await expect(listed).toHaveCount(2)
  await expect(listed.first()).toContainText('Hello')
  await learner.goto(`${school.origin}/#/lesson/01-rest-apis/01-first-endpoint`)
  await learner.reload()
  await expect(learner.getByRole('heading', { level: 1 })).toHaveText(/This lesson/)
})
