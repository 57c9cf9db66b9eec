import { randomUUID } from 'node:crypto'
import path from 'node:path'
import { readFiles } from '../../src/course/lesson/load.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { DEFENCE, DEFENDED } from '../school/defence-class.ts'
import { look } from './look.ts'
import { asUser, join, newDevice, startSchool, type RunningSchool } from './school-fixture.ts'
import { review } from './school-review.ts'
import { expect, test, type Page } from './test.ts'

const SLOW = { timeout: 300_000 }

let school: RunningSchool
test.beforeAll(async () => {
  test.setTimeout(600_000)
  school = await startSchool([DEFENDED])
})
test.afterAll(() => school.stop())

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()

test('[DF20] [DF23] [DF24] [DF27] an instructor holds a defence, and replays its marks', async ({ browser }) => {
  test.setTimeout(900_000)
  const [owner, ada, bob] = [await newDevice(browser), await newDevice(browser), await newDevice(browser)]
  await join(owner, school.ownerLink, 'The Owner')
  const { id } = await asUser<{ id: string }>(owner, 'POST', '/api/classes', { name: 'Autumn' })
  const { link } = await asUser<{ link: string }>(owner, 'POST', `/api/classes/${id}/invitations`, { role: 'learner' })
  await join(ada, link, 'Ada')
  await join(bob, link, 'Bob')
  const read = (folder: string) => readFiles(path.join(ROOT, 'lessons', DEFENDED, folder), [])
  const files = { ...(await read('start')), ...(await read('solution')) }
  await asUser(ada, 'PUT', `/api/classes/${id}/submissions/${randomUUID()}`, { lesson: DEFENDED, files })

  await owner.goto(`${school.origin}/#/school/teach/${id}/defences`)
  await owner.reload()
  await press(owner, 'Schedule a defence…')
  await expect(owner.getByLabel('Minutes')).toHaveValue('20')
  await owner.getByLabel('Challenges').fill('2')
  await review(owner, 'schedule')
  await press(owner, 'Schedule')
  const rowOf = (name: string) => owner.getByRole('listitem').filter({ hasText: name })
  await expect(rowOf('Bob')).toContainText('Nothing handed in')
  await expect(rowOf('Ada')).toContainText('Ready', SLOW)
  await press(owner, 'Open with a code')
  const code = await owner.getByLabel('Code', { exact: true }).innerText()
  await review(owner, 'room')

  await ada.goto(`${school.origin}/#/`)
  await ada.reload()
  await ada.getByRole('list', { name: 'To defend' }).getByRole('link').click()
  await ada.getByLabel('The supervisor’s code').fill('0')
  await press(ada, 'Begin')
  await expect(ada.getByText('That code is wrong.')).toBeVisible()
  await look(ada, 'entry')
  await ada.getByLabel('The supervisor’s code').fill(code)
  await press(ada, 'Begin')
  await ada.getByRole('radio').nth(1).check()
  await look(ada, 'question')
  await press(ada, 'Lock this prediction')
  await expect(ada.getByText('Your prediction:')).toBeVisible()

  await press(owner, 'Close')
  await rowOf('Ada').getByRole('button', { name: 'Extra time…' }).click()
  await owner.getByLabel('Extra minutes in total').fill('40')
  await owner.getByLabel('Reason').fill('A fire alarm')
  await press(owner, 'Save')
  await expect(rowOf('Ada')).toContainText('40 extra minutes')
  await ada.reload()
  await expect(ada.getByText('Your prediction:')).toBeVisible()
  await expect(ada.getByRole('timer')).toHaveText(/^5\d:/)
  await ada.getByRole('button', { name: 'Order two cups' }).click(SLOW)
  await expect(ada.getByText('1 of 8 moves')).toBeVisible(SLOW)
  await look(ada, 'proof')
  await ada.getByRole('button', { name: /^Submit/ }).click()
  await expect(ada.getByText('Challenge 2 of 2')).toBeVisible()
  await asUser(owner, 'PUT', `/api/classes/${id}/scheme`, { lessons: { [DEFENCE]: { release: 'at-once' } } })
  await press(ada, 'Skip this challenge')
  await expect(ada.getByText(/^You scored [01] of 2 points/)).toBeVisible(SLOW)
  await expect(ada.getByRole('heading', { name: 'The candidate’s proof' })).toBeVisible()
  await look(ada, 'result')
  await ada.close()

  await rowOf('Ada')
    .getByRole('link', { name: /of 2 points/ })
    .click()
  await press(owner, 'Mark again')
  await expect(owner.getByText('every mark is the same')).toBeVisible(SLOW)
  await look(owner, 'appeal')
  await owner.getByRole('link', { name: 'Back to the class' }).click()
  await owner.getByRole('tab', { name: 'Grades' }).click()
  await expect(owner.getByRole('columnheader', { name: /^Defence: / })).toBeVisible()
  await expect(owner.getByRole('row', { name: /Ada/ })).toContainText(/[01] of 2/)
  await review(owner, 'grades')
})
