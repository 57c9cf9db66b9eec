import fs from 'node:fs'
import type { Account } from '../../src/contract/school.ts'
import { openLesson, SLOW } from './page.ts'
import { asUser, join, newDevice, startSchool, type RunningSchool } from './school-fixture.ts'
import { review } from './school-review.ts'
import { expect, test, type Page } from './test.ts'

test.describe.configure({ timeout: 300_000 })

const LESSON = '01-rest-apis/01-first-endpoint'

let school: RunningSchool
let owner: Page
test.beforeAll(async ({ browser }) => {
  test.setTimeout(600_000)
  school = await startSchool([LESSON])
  owner = await newDevice(browser)
  await join(owner, school.ownerLink, 'The Owner')
})
test.afterAll(() => school.stop())

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

async function newClass(name: string) {
  const { id } = await asUser<{ id: string }>(owner, 'POST', '/api/classes', { name })
  const path = `/api/classes/${id}`
  return { id, path, ...(await asUser<{ link: string }>(owner, 'POST', `${path}/invitations`, { role: 'learner' })) }
}

test('[SC176] [SC177] [SC179] an instructor confirms one place, and sends a personal link for another', async ({
  browser,
}) => {
  const { id, path, link } = await newClass('Autumn')
  const [one, two] = [await newDevice(browser), await newDevice(browser)]
  await join(one, link, 'Learner One')
  const base64 = btoa('Name,Student number\nLearner One,1001\nLearner Two,1002')
  await asUser(owner, 'PUT', `${path}/roster`, { name: 'roster.csv', base64 })
  await owner.goto(`${school.origin}/#/school/teach/${id}/people`)
  await owner.reload()
  await button(owner, 'Personal link for Learner Two').click()
  await expect(owner.locator('main code')).toContainText('/school/join/')
  await expect(owner.getByText('Place not confirmed')).toBeVisible()
  await review(owner, 'personal-links')
  await button(owner, 'Confirm 1 place…').click()
  await review(owner, 'name-claims')
  await button(owner, 'Give them their places').click()
  await expect(owner.getByText('Place not confirmed')).toBeHidden()
  const [download] = await Promise.all([
    owner.waitForEvent('download'),
    button(owner, 'Download personal links').click(),
  ])
  const [personal, ...others] = fs.readFileSync(await download.path(), 'utf8').match(/http\S+/g)!
  expect(others).toEqual([])

  await two.goto(link)
  await expect(two.getByText('open the personal link')).toBeVisible()
  await expect(button(two, 'Create my account')).toBeHidden()
  await review(two, 'roster-only')
  await two.goto('about:blank')
  await join(two, personal, 'Dos')
  await owner.reload()
  await expect(owner.getByText('2 of the 2 on the roster have joined')).toBeVisible()
})

test('[SC180] a learner who is moved with the hand-in dialog open is told so, and hands in to the new class', async ({
  browser,
}) => {
  const [from, to, learner] = [await newClass('Section A'), await newClass('Section B'), await newDevice(browser)]
  await join(learner, from.link, 'Learner Three')
  const { id } = await asUser<Account>(learner, 'GET', '/api/account')
  await openLesson(learner, `${school.origin}/#/lesson/${LESSON}`)
  const loaded = Promise.all([/standings$/, /account\/submissions/].map((one) => learner.waitForResponse(one)))
  await button(learner, 'Hand in').click()
  await loaded
  await asUser(owner, 'PUT', `${from.path}/members/${id}/class`, { to: to.id })
  await button(learner, 'Hand in my files').click()
  await expect(learner.getByRole('dialog').first()).toContainText(/moved you to “Section B”.*Hand in again/)
  await review(learner, 'moved')
  await button(learner, 'Hand in my files').click()
  const standings = () => asUser(learner, 'GET', `${to.path}/standings`)
  await expect.poll(standings, SLOW).toMatchObject([{ submissions: [{}] }])
  await learner.keyboard.press('Escape')
  await expect(learner.getByRole('region', { name: 'Notices' })).toContainText('moved you to “Section B”')
})
