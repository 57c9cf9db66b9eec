import { EXAM } from '../school/tiny-exam.ts'
import { violations } from './axe.ts'
import { code, editorReady, LAPTOP, openFile, PHONE } from './page.ts'
import { beginExam, examCourse, examRunning, handInExam, openExam, passExam, readTask, repair } from './school-exam.ts'
import { asUser, join, newDevice, startSchool, type RunningSchool } from './school-fixture.ts'
import { expect, test, type Page } from './test.ts'

test.describe.configure({ timeout: 400_000 })

let school: RunningSchool
test.beforeAll(async () => {
  test.setTimeout(600_000)
  school = await startSchool([], {
    files: { ...examCourse(), 'withheld/grading.yaml': 'lessons:\n  01-words: {attempts: 2}\n' },
    flags: ['--withheld', 'withheld'],
  })
})
test.afterAll(() => school.stop())

async function look(page: Page, name: string): Promise<void> {
  expect(await violations(page)).toEqual([])
  await page.screenshot({ path: test.info().outputPath(`${name}.png`) })
  await page.setViewportSize(PHONE)
  await page.screenshot({ path: test.info().outputPath(`${name}-phone.png`) })
  await page.setViewportSize(LAPTOP)
}

test('[SC33] [SC34] [SC36] an exam outlasts a lost connection, a reload and a change of device', async ({
  browser,
}) => {
  const owner = await newDevice(browser)
  await join(owner, school.ownerLink, 'The Owner')
  const { id } = await asUser<{ id: string }>(owner, 'POST', '/api/classes', { name: 'Autumn' })
  const { link } = await asUser<{ link: string }>(owner, 'POST', `/api/classes/${id}/invitations`, { role: 'learner' })
  const laptop = await newDevice(browser)
  const [recovery] = await join(laptop, link, 'Candidate <One>')
  await openExam(laptop)
  await expect(laptop.getByText('You have used 0 of 2 attempts.')).toBeVisible()
  await look(laptop, 'conditions')
  await beginExam(laptop)
  const first = await readTask(laptop, 1)

  await editorReady(laptop)
  await openFile(laptop, first.file)
  await laptop.context().setOffline(true)
  await repair(laptop, first)
  await expect(laptop.getByText('The school cannot be reached. Keep working')).toBeVisible({ timeout: 30_000 })
  await laptop.screenshot({ path: test.info().outputPath('offline.png') })
  // The fix is still unsent when the page is reloaded.
  await laptop.context().route('**/news', (route) => route.abort('internetdisconnected'))
  await laptop.context().setOffline(false)
  await laptop.reload()
  await examRunning(laptop)
  const delivered = laptop.waitForResponse((one) => one.ok() && !!one.request().postData()?.includes(first.word))
  await laptop.context().unroute('**/news')
  await delivered
  await expect(laptop.getByText('The school cannot be reached')).toBeHidden()

  const other = await newDevice(browser)
  await other.goto(laptop.url())
  await other.getByLabel('Or type a recovery code').fill(recovery!)
  await other.getByRole('button', { name: 'Use the code' }).click()
  await expect(laptop.getByRole('alert').first()).toContainText('moved to another device', { timeout: 60_000 })
  await look(laptop, 'moved')
  await examRunning(other)
  await editorReady(other)
  await openFile(other, first.file)
  await expect(code(other)).toContainText(first.word)
  await repair(other, await readTask(other, 2))
  await expect(await handInExam(other)).toContainText('Passed14 of 14 points')
  await look(other, 'result')

  await laptop.getByRole('button', { name: 'Continue here' }).click()
  await laptop.getByRole('link', { name: 'Sit again' }).click()
  await passExam(laptop)
  await expect(laptop.getByText('You have used 2 of 2 attempts.')).toBeVisible()
  await expect(laptop.getByRole('link', { name: 'Sit again' })).toBeHidden()

  await owner.goto(`${school.origin}/#/school/teach/${id}/exams`)
  await expect(owner.getByRole('listitem').filter({ hasText: 'moved to another device 1 time' })).toContainText(
    'Candidate <One> Passed, 14 of 14',
  )
  await look(owner, 'sittings')

  const { members } = await asUser<{ members: { id: string }[] }>(owner, 'GET', `/api/classes/${id}/members`)
  const decision = { extension: null, points: 9, late: null, excused: false, comment: '' }
  await asUser(owner, 'PUT', `/api/classes/${id}/members/${members[0]!.id}/lessons/${EXAM}`, decision)
  await laptop.reload()
  await expect(laptop.getByText('Your instructor has replaced this result')).toContainText('9 of 14 points')
})
