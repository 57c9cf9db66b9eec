import { CLIENT, startProvider } from '../school/oidc-provider.ts'
import { shortHash } from '../../src/page/school/platform/adapters/short-hash.ts'
import { violations } from './axe.ts'
import { code as editor, LAPTOP, openLesson, PHONE, replaceFile } from './page.ts'
import { asUser, join, newDevice, startSchool, type RunningSchool } from './school-fixture.ts'
import { expect, test, type Page } from './test.ts'

test.describe.configure({ timeout: 300_000 })

const ID = '01-rest-apis/01-first-endpoint'
const PASSWORD = 'harbour pencil thunder'

let school: RunningSchool
let owner: Page
let provider: Awaited<ReturnType<typeof startProvider>>
test.beforeAll(async ({ browser }) => {
  test.setTimeout(600_000)
  provider = await startProvider()
  school = await startSchool([ID])
  owner = await newDevice(browser)
  await join(owner, school.ownerLink, 'The Owner')
})
test.afterAll(() => school.stop().finally(provider.close))

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const heading = (page: Page, name: string) => page.getByRole('heading', { name, level: 1 })
const toSchool = (page: Page) => page.goto(`${school.origin}/#/school`)

/** Adds a class, and returns its id and a link into it. `roster`: the text of a CSV file. It admits nobody else. */
async function newClass(name: string, role: string, roster?: string): Promise<{ id: string; link: string }> {
  const { id } = await asUser<{ id: string }>(owner, 'POST', '/api/classes', { name })
  if (roster !== undefined) {
    await asUser(owner, 'PUT', `/api/classes/${id}/roster`, { name: 'a.csv', base64: btoa(roster), isPreview: false })
  }
  return { id, ...(await asUser<{ link: string }>(owner, 'POST', `/api/classes/${id}/invitations`, { role })) }
}

/** With SCHOOL_SCREENSHOTS=FOLDER, it also saves how the page looks on a laptop and on a phone. */
async function review(page: Page, name: string): Promise<void> {
  const folder = process.env['SCHOOL_SCREENSHOTS']
  for (const size of folder ? [PHONE, LAPTOP] : []) {
    await page.setViewportSize(size)
    await page.screenshot({ path: `${folder}/${name}-${size.width}.png`, animations: 'disabled' })
  }
  expect.soft(await violations(page), name).toEqual([])
}

test('[SC1] [SC72] people join by a link, come back with a passkey or a code, and shut a lost device out', async ({
  browser,
}) => {
  const { link } = await newClass('Autumn', 'learner')
  const laptop = await newDevice(browser)
  await laptop.goto(school.ownerLink)
  await expect(laptop.getByRole('alert')).toContainText('already been used')
  const [code] = await join(laptop, link, 'Learner <One>')
  await button(laptop, 'Sign out').click()
  await laptop.getByRole('button', { name: 'Sign in with a passkey' }).click()
  await expect(laptop.getByRole('link', { name: 'Autumn' })).toBeVisible()
  expect(await violations(laptop)).toEqual([])

  const other = await newDevice(browser)
  await other.goto(`${school.origin}/#/school`)
  await other.getByLabel('Or type a recovery code').fill(code!)
  await other.getByRole('button', { name: 'Use the code' }).click()
  await other.getByRole('button', { name: 'Add a passkey on this device' }).click()
  await expect(other.getByText('The passkey was added.')).toBeVisible()
  await button(other, 'Sign out').click()
  await other.getByRole('button', { name: 'Sign in with a passkey' }).click()
  await expect(other.getByRole('heading', { name: 'Learner <One>' })).toBeVisible()

  await expect(other.getByText('You have 5 left.')).toBeVisible()
  await other
    .getByRole('button', { name: /^Remove: Passkey from Chrome/ })
    .first()
    .click()
  await button(other, 'Remove the passkey').click()
  await expect(other.getByText(/^Passkey from/)).toHaveCount(1)
  await button(other, 'Sign out everywhere else').scrollIntoViewIfNeeded()
  await review(other, 'devices')
  await button(other, 'Sign out everywhere else').click()
  await expect(button(other, 'Sign out everywhere else')).toBeHidden()
  await laptop.reload()
  await button(laptop, 'Sign in with a passkey').click()
  await expect(laptop.getByRole('main').getByRole('alert')).toContainText('passkey is not registered')
})

test('[SC70] [SC73] [SC74] [SC182] [SC183] on a shared computer, a learner joins with a password, and leaves nothing behind', async ({
  browser,
}) => {
  const { id } = await newClass('Lab', 'learner', 'Name,Student number\nLearner Two,1002')
  const page = await newDevice(browser)
  await owner.goto(`${school.origin}/#/school/teach/${id}/people`)
  await owner.reload()
  await button(owner, 'Personal link for Learner Two').click()
  await page.goto(await owner.locator('main code').innerText())
  await page.getByLabel('This is a shared computer').check()
  await expect(page.getByLabel('Your full name')).toHaveValue('Learner Two')
  await page.getByRole('radio', { name: 'With a password' }).check()
  await page.getByLabel('Choose a username').fill('two')
  await page.getByLabel('Choose a password').fill(PASSWORD)
  await review(page, 'join')
  await button(page, 'Create my account').click()
  await button(page, 'I have saved them').click()
  await expect(page.getByText('ends after four idle hours')).toBeVisible()
  const traces = () =>
    page.evaluate(
      async (noSession) =>
        [
          ...(await indexedDB.databases()).map(({ name }) => name!),
          ...Object.keys({ ...localStorage, ...sessionStorage }),
        ]
          // An account's storage has its id in its name.
          .filter((name) => /school [\da-f-]{36}|school-session|shared-sign-in/.test(name))
          .filter((name) => localStorage.getItem(name) !== noSession),
      shortHash(''),
    )
  await page.context().route('**/api/drafts/**', (route) => route.abort())
  const [closing, staying] = [await page.context().newPage(), await page.context().newPage()]
  await openLesson(closing, `${school.origin}/#/lesson/${ID}`)
  await openLesson(staying, `${school.origin}/#/lesson/${ID}`)
  await replaceFile(closing, '# homework\n')
  await closing.close()
  await expect(staying.getByText('Saved in this browser')).toBeVisible({ timeout: 30_000 })
  await expect(editor(staying)).toContainText('homework')
  await toSchool(page)
  await button(page, 'Sign out').click()
  await expect(page.getByRole('dialog')).toContainText('The school cannot be reached')
  await review(page, 'unsaved')
  expect(await traces()).not.toEqual([])
  await button(page, 'Close').click()
  await page.context().unroute('**/api/drafts/**')
  await button(page, 'Sign out').click()
  await expect(heading(page, 'Sign in')).toBeVisible()
  await expect(heading(staying, 'Sign in')).toBeVisible()
  await expect.poll(traces).toEqual([])
  await openLesson(staying, `${school.origin}/#/lesson/${ID}`)
  await expect(editor(staying)).not.toContainText('homework')
  await staying.close()

  await page.getByLabel('This is a shared computer').check()
  await page.getByLabel('Username').fill('Two')
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD)
  await button(page, 'Use the password').click()
  await expect(heading(page, 'Learner Two')).toBeVisible()
  await openLesson(page, `${school.origin}/#/lesson/${ID}`)
  await expect(editor(page)).toContainText('homework')
  const next = await page.context().newPage()
  await page.close()
  await next.goto(school.origin)
  await expect(next.getByText('Nobody is signed in to this tab.')).toBeVisible()
  await review(next, 'left-out')
  await next.close()
})

test('[SC71] [SC17] people join, link and return through their college, until the owner erases them', async ({
  browser,
}) => {
  await toSchool(owner)
  await owner.getByRole('link', { name: 'Connect your college’s sign-in' }).click()
  await owner.getByLabel('Name', { exact: true }).fill('Example College')
  await owner.getByLabel('Issuer').fill(provider.issuer)
  await owner.getByLabel('Client ID').fill(CLIENT.clientId)
  await owner.getByLabel('Client secret').fill(CLIENT.clientSecret)
  await button(owner, 'Save the provider').click()
  await expect(button(owner, 'Remove the provider')).toBeVisible()
  await expect(owner.getByLabel('Client secret')).toHaveValue('')
  await review(owner, 'provider')
  provider.person = { sub: 'owner' }
  await toSchool(owner)
  await button(owner, 'Link Example College').click()
  await expect(button(owner, 'Unlink Example College')).toBeVisible()
  await review(owner, 'home')

  const page = await newDevice(browser)
  provider.person = { sub: 'assistant', name: 'Assistant One' }
  const assisted = await newClass('Summer', 'assistant')
  await page.goto(assisted.link)
  await expect(heading(page, 'Assist in Summer')).toBeVisible()
  await button(page, 'Continue with Example College').click()
  await expect(page.getByRole('link', { name: 'Summer' })).toHaveAttribute('href', `#/school/teach/${assisted.id}`)
  await button(page, 'Sign out').click()
  await expect(button(page, 'Sign in with Example College')).toBeVisible()
  await review(page, 'sign-in')

  const { id, link } = await newClass('Spring', 'learner', 'Name,Email\nLearner Three,three@college.example')
  provider.person = { sub: 'three', name: 'Learner Three', email: 'three@college.example', email_verified: true }
  await page.goto(link)
  await button(page, 'Continue with Example College').click()
  await expect(heading(page, 'Learner Three')).toBeVisible()
  await asUser(page, 'PUT', `/api/classes/${id}/submissions/${id}`, { lesson: ID, files: { 'orders/main.py': '' } })
  async function deleteAccount(): Promise<void> {
    await button(page, 'Delete my account…').click()
    await expect(page.getByRole('dialog').getByRole('listitem')).toHaveText(['Spring'])
    await page.getByLabel('To confirm').fill('Learner Three')
    await review(page, 'delete')
    await button(page, 'Delete my account for good').click()
    await expect(heading(page, 'Your account was deleted')).toBeVisible()
    await toSchool(page)
  }
  await deleteAccount()
  await button(page, 'Sign in with Example College').click()
  await expect(page.getByRole('link', { name: 'Spring' })).toBeVisible()
  await deleteAccount()

  await owner.getByRole('link', { name: 'Deleted accounts' }).click()
  await expect(button(owner, 'Erase the records of Learner Three')).toBeVisible()
  await review(owner, 'deleted')
  await button(owner, 'Erase the records of Learner Three').click()
  await button(owner, 'Erase for good').click()
  await expect(owner.getByText('No class has such records.')).toBeVisible()
  await button(page, 'Sign in with Example College').click()
  await expect(page.getByRole('alert')).toContainText('No account here is linked')
})
