import fs from 'node:fs'
import type { Account } from '../../src/contract/school.ts'
import { EXAM } from '../school/tiny-exam.ts'
import { violations } from './axe.ts'
import { code, editorReady, LAPTOP, openLesson, PHONE, replaceFile, SLOW } from './page.ts'
import { examCourse, examRunning, passExam, readTask, repair } from './school-exam.ts'
import { asUser, join, newDevice, startSchool, type RunningSchool } from './school-fixture.ts'
import { expect, test, type Page } from './test.ts'

test.describe.configure({ timeout: 400_000 })

const LESSON = '01-rest-apis/01-first-endpoint'
const DRILL = '09-exam/02-drill'

/** A lesson, the tiny exam, and a copy of that as a drill. */
function course(): Record<string, string> {
  const files = examCourse([LESSON])
  for (const [name, text] of Object.entries(files))
    if (name.includes(EXAM))
      files[name.replace(EXAM, DRILL)] = text.replace(', badge: true', '').replace('word exam', 'word drill')
  files['lessons/course.yaml'] = files['lessons/course.yaml']!.replace(`"${EXAM}"`, `"${EXAM}", "${DRILL}"`)
  return files
}

let school: RunningSchool
test.beforeAll(async () => {
  test.setTimeout(600_000)
  school = await startSchool([], { files: course(), isFromNothing: true })
})
test.afterAll(() => school.stop())

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true })

async function look(page: Page, name: string): Promise<void> {
  for (const size of [PHONE, LAPTOP]) {
    await page.setViewportSize(size)
    await page.screenshot({ path: test.info().outputPath(`${name}-${size.width}.png`), animations: 'disabled' })
  }
  expect.soft(await violations(page), name).toEqual([])
}

test('[SC10] [SC15] [SC26] [SC27] [SC34] from an invitation to a certificate that verifies', async ({ browser }) => {
  const owner = await newDevice(browser)
  await join(owner, school.ownerLink, 'The Owner')
  await owner.getByLabel('Name of a new class').fill('Autumn')
  await owner.getByLabel('Hold back the course’s certificate').uncheck()
  await button(owner, 'Create the class').click()
  await link(owner, 'Invite them').click()
  await button(owner, 'Invite learners').click()

  const laptop = await newDevice(browser)
  const [recovery] = await join(laptop, await owner.locator('main code').innerText(), 'Learner One')
  await openLesson(laptop, `${school.origin}/#/lesson/${LESSON}`)
  const solution = fs.readFileSync(`lessons/${LESSON}/solution/orders/main.py`, 'utf8')
  await replaceFile(laptop, solution.replace('small shop', 'travelling shop'))
  await button(laptop, 'Hand in').click()
  await button(laptop, 'Hand in my files').click()
  await expect(laptop.getByRole('dialog').getByText('Passed', { exact: true })).toBeVisible(SLOW)
  await expect(laptop.getByText('5 of 5 checks', { exact: true })).toBeVisible(SLOW)
  await laptop.goto(`${school.origin}/#/school`)
  await expect(laptop.getByText('are saved at the school')).toBeVisible(SLOW)
  await laptop.context().close()

  const other = await newDevice(browser)
  await other.goto(`${school.origin}/#/school`)
  await other.getByLabel('Or type a recovery code').fill(recovery!)
  await button(other, 'Use the code').click()
  await expect(other.getByRole('heading', { name: 'Learner One' })).toBeVisible()
  await openLesson(other, `${school.origin}/#/lesson/${LESSON}`)
  await editorReady(other)
  await expect(code(other)).toContainText(/travelling\sshop/)

  await other.goto(`${school.origin}/#/sitting/${DRILL}`)
  await button(other, 'Begin').click()
  for (const number of [1, 2]) await repair(other, await readTask(other, number))
  await examRunning(other)
  await button(other, 'Hand in…').click()
  await button(other, 'Hand in').click()
  await button(other, 'Get a grade').waitFor(SLOW)
  await look(other, 'drill')
  await button(other, 'Get a grade').click()
  await button(other, 'Hand in my sitting').click()
  await expect(other.getByRole('dialog').getByText('Passed', { exact: true })).toBeVisible(SLOW)
  await link(other, 'Your grade in Autumn').click()
  await expect(link(other, 'Your signed certificates')).toBeVisible()
  await look(other, 'grades')

  const { classes } = await asUser<Account>(owner, 'GET', '/api/account')
  await asUser(owner, 'PUT', `/api/classes/${classes[0]!.id}/scheme`, { lessons: { [EXAM]: { release: 'at-once' } } })
  await passExam(other)
  await look(other, 'result')
  await link(other, 'Your signed certificates').click()
  await button(other, 'Get the certificate for Web services').click()
  await button(other, 'Sign and publish it').click()
  const address = (await link(other, 'Public address').getAttribute('href'))!
  await look(other, 'certificates')
  const stranger = await newDevice(browser)
  await stranger.goto(address)
  await expect(stranger.getByRole('status').first()).toContainText(/is genuine.*Learner One/s)

  await owner.getByRole('tab', { name: 'Exams' }).click()
  await expect(owner.getByRole('listitem').filter({ hasText: 'Learner One' })).toContainText(
    /Learner One.*Passed, 14 of 14/,
  )
  await look(owner, 'exams')
  await owner.getByRole('tab', { name: 'Grades' }).click()
  const [download] = await Promise.all([
    owner.waitForEvent('download'),
    button(owner, 'Download the gradebook').click(),
  ])
  expect(fs.readFileSync(await download.path(), 'utf8')).toMatch(/Learner One,[\w-]+,\d+,14,14,/)
  await look(owner, 'progress')
})
