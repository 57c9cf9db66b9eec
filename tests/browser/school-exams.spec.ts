import { EXAM } from '../school/tiny-exam.ts'
import { violations } from './axe.ts'
import { code, editorReady, LAPTOP, openFile, PHONE } from './page.ts'
import { beginExam, examCourse, examRunning, handInExam, openExam, passExam, readTask, repair } from './school-exam.ts'
import { asUser, join, newDevice, startSchool, type RunningSchool } from './school-fixture.ts'
import { expect, test, type Page } from './test.ts'

test.describe.configure({ timeout: 400_000 })

const WORLD = `import { http, HttpResponse } from 'faultline/world'
export const handlers = [http.get('http://bank.example/', () => HttpResponse.json({ open: true }))]
`

let school: RunningSchool
let owner: Page
test.beforeAll(async ({ browser }) => {
  test.setTimeout(600_000)
  school = await startSchool([], {
    files: {
      ...examCourse(),
      [`lessons/${EXAM}/world.ts`]: WORLD,
      'withheld/grading.yaml': 'lessons:\n  01-words: {attempts: 2}\n',
    },
    flags: ['--withheld', 'withheld'],
  })
  owner = await newDevice(browser)
  await join(owner, school.ownerLink, 'The Owner')
})
test.afterAll(() => school.stop())

async function look(page: Page, name: string): Promise<void> {
  expect(await violations(page)).toEqual([])
  await page.screenshot({ path: test.info().outputPath(`${name}.png`) })
  await page.setViewportSize(PHONE)
  await page.screenshot({ path: test.info().outputPath(`${name}-phone.png`) })
  await page.setViewportSize(LAPTOP)
}

async function newClass(name: string): Promise<{ id: string; link: string }> {
  const { id } = await asUser<{ id: string }>(owner, 'POST', '/api/classes', { name })
  const { link } = await asUser<{ link: string }>(owner, 'POST', `/api/classes/${id}/invitations`, { role: 'learner' })
  await asUser(owner, 'PUT', `/api/classes/${id}/scheme`, { lessons: { [EXAM]: { release: 'at-once' } } })
  return { id, link }
}

async function openExamsTab(page: Page, id: string): Promise<void> {
  await page.goto(`${school.origin}/#/school/teach/${id}/exams`)
  await page.reload()
}

test('[SC33] [SC34] [SC36] an exam outlasts a lost connection, a reload and a change of device', async ({
  browser,
}) => {
  const { id, link } = await newClass('Autumn')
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

  await openExamsTab(owner, id)
  await expect(owner.getByRole('listitem').filter({ hasText: 'moved to another device once' })).toContainText(
    /Candidate <One>.*Passed, 14 of 14/,
  )
  await look(owner, 'sittings')

  const { members } = await asUser<{ members: { id: string }[] }>(owner, 'GET', `/api/classes/${id}/members`)
  const decision = { extension: null, points: 9, late: null, excused: false, comment: '' }
  await asUser(owner, 'PUT', `/api/classes/${id}/members/${members[0]!.id}/lessons/${EXAM}`, decision)
  await laptop.reload()
  await expect(laptop.getByText('Your instructor has overridden this result')).toContainText('9 of 14 points')
})

test('[SC19] [SC26] a candidate who has left, and whoever exports grades, are told that the exam runs', async ({
  browser,
}) => {
  const { id, link } = await newClass('Winter')
  const laptop = await newDevice(browser)
  await join(laptop, link, 'Candidate')
  await beginExam(laptop)
  await laptop.goto('about:blank')
  await laptop.goto(`${school.origin}/`)
  await expect(laptop.getByText('Running: continue it')).toBeVisible()
  await laptop.goto(`${school.origin}/#/lesson/${EXAM}`)
  await expect(laptop.getByRole('region', { name: 'Your grade and deadline' })).toContainText('your exam is running')
  await look(laptop, 'left')

  await openExamsTab(owner, id)
  await owner.getByRole('tab', { name: 'Grades' }).click()
  await owner.getByRole('button', { name: 'Download the gradebook' }).click()
  await expect(owner.getByRole('dialog', { name: 'The grades are not final' })).toContainText('1 sitting cannot count')
  await look(owner, 'still-running')

  await laptop.getByRole('button', { name: 'Continue the exam' }).click()
  await examRunning(laptop)
  await laptop.context().close()
})

test('[SC35] [SC37] [SC38] [SC39] [SC76] [SC77] an instructor gives extra time, follows a sitting and reopens it', async ({
  browser,
}) => {
  test.setTimeout(800_000)
  const { id, link } = await newClass('Spring')
  const rules = { due: null, late: 0, penaltyPerDay: 0, attempts: 1 }
  const setOpening = (opens: number | null) =>
    asUser(owner, 'PUT', `/api/classes/${id}/policies/${EXAM}`, { ...rules, opens })
  const except = async (button: string, value: number, confirm = 'Save') => {
    await owner.getByRole('button', { name: button }).click()
    const dialog = owner.getByRole('dialog')
    await dialog.getByRole('spinbutton').fill(String(value))
    await dialog.getByLabel('Reason').fill('Agreed with the office')
    if (confirm !== 'Save') await look(owner, 'reopen')
    await dialog.getByRole('button', { name: confirm, exact: true }).click()
    await expect(dialog).toBeHidden()
  }
  await setOpening(Date.UTC(2999, 0, 15, 12))
  const candidate = await newDevice(browser)
  await join(candidate, link, 'Learner One')
  await openExam(candidate)
  await expect(candidate.getByText(/This exam opens on .*Jan.* 2999/)).toBeVisible()
  await look(candidate, 'not-open')
  await openExamsTab(owner, id)
  await except('Extra time for all…', 2)
  await setOpening(null)
  await expect(candidate.getByText('You have 12 minutes')).toBeVisible({ timeout: 30_000 })
  await expect(candidate.getByText('at most 4 ordinary customers')).toBeVisible()

  await beginExam(candidate)
  await repair(candidate, await readTask(candidate, 1))
  await except('Extra time…', 30)
  // The exam closes until its next session, but not for this sitting.
  await setOpening(Date.UTC(2999, 0, 15, 12))
  await expect(candidate.getByText('Your instructor has given you 30 more minutes.')).toBeVisible({ timeout: 30_000 })
  await expect(candidate.getByRole('timer')).toHaveText(/^[34]\d:/)
  await candidate.screenshot({ path: test.info().outputPath('extra-time.png') })
  await owner.getByRole('button', { name: /^Running, / }).click()
  await expect(owner.getByRole('region', { name: 'Timeline' }).locator('del')).toHaveText('- nothing')
  await expect(await handInExam(candidate)).toContainText('Not passed')
  await expect(owner.getByRole('region', { name: 'Marks' })).toContainText('Not passed', { timeout: 30_000 })
  await look(owner, 'timeline')
  await owner.keyboard.press('Escape')

  await except('Reopen…', 5, 'Reopen')
  await except('Extra attempt…', 1)
  await expect(owner.getByRole('listitem').filter({ hasText: 'Learner One' })).toContainText(
    /30 extra minutes · 1 extra attempt.*Reopened with 5 minutes/,
  )
  await look(owner, 'candidates')

  // The exam leaves the course, so this test comes last.
  const parts = [{ title: 'First steps', lessons: ['faultline/01-rest-apis/01-first-endpoint'] }]
  await school.restart({
    'lessons/course.yaml': JSON.stringify({ title: 'Web services', parts, drafts: [EXAM] }),
    'withheld/grading.yaml': '',
  })
  await candidate.reload()
  await expect(candidate.getByText('You have used 1 of 2 attempts.')).toBeVisible()
  await expect(candidate.getByRole('link', { name: 'Sit again' })).toBeHidden()
  await look(candidate, 'reopened')
  await candidate.getByRole('button', { name: 'Continue', exact: true }).click()
  await repair(candidate, await readTask(candidate, 2))
  await expect(await handInExam(candidate)).toContainText('14 of 14 points')

  const invitation = await asUser<{ link: string }>(owner, 'POST', `/api/classes/${id}/invitations`, {
    role: 'assistant',
  })
  const assistant = await newDevice(browser)
  await join(assistant, invitation.link, 'Assistant One')
  await openExamsTab(assistant, id)
  await expect(assistant.getByRole('button', { name: 'Passed, 14 of 14' })).toBeVisible()
  await expect(assistant.getByRole('button', { name: /Extra|Reopen/ })).toHaveCount(0)
})
