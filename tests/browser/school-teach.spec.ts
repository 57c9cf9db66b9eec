import { spawnSync } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { readFiles } from '../../src/course/lesson/load.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import type { Submission } from '../../src/contract/school.ts'
import { violations } from './axe.ts'
import { code, LAPTOP, openLesson, PHONE, SLOW, typeAtStart } from './page.ts'
import { asUser, join, newDevice, startSchool, type RunningSchool } from './school-fixture.ts'
import { expect, test, type Page } from './test.ts'

test.describe.configure({ timeout: 300_000 })

const LESSON = '01-rest-apis/01-first-endpoint'
const WITHHELD =
  'def test_teapots(lab):\n    """Teapots are listed"""\n    assert lab.get("http://orders:8001/orders").status == 200\n'

let school: RunningSchool
let owner: Page
test.beforeAll(async ({ browser }) => {
  test.setTimeout(600_000)
  school = await startSchool([LESSON, '01-rest-apis/02-errors'], {
    flags: ['--withheld', 'withheld'],
    files: { 'withheld/grading.yaml': '', 'withheld/01-first-endpoint/checks/test_more.py': WITHHELD },
  })
  owner = await newDevice(browser)
  await join(owner, school.ownerLink, 'The Owner')
})
test.afterAll(() => school.stop())

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const tab = (name: string) => owner.getByRole('tab', { name }).click()

/** Checks a page on a phone and on a laptop. With SCHOOL_SCREENSHOTS, saves pictures of both into that folder. */
async function review(page: Page, name: string): Promise<void> {
  const folder = process.env['SCHOOL_SCREENSHOTS']
  for (const size of [PHONE, LAPTOP]) {
    await page.setViewportSize(size)
    if (folder)
      await page.screenshot({ path: `${folder}/${name}-${size.width}.png`, animations: 'disabled', fullPage: true })
    expect.soft(await violations(page), name).toEqual([])
    expect.soft(await page.evaluate(() => document.documentElement.scrollWidth), name).toBeLessThanOrEqual(size.width)
  }
}

/** The owner creates a class, and a learner joins it. Returns its id. */
async function classWith(learner: Page, name: string): Promise<string> {
  await owner.goto(`${school.origin}/#/school`)
  await owner.getByLabel('Name of a new class').fill('Autumn')
  await button(owner, 'Create the class').click()
  await owner.getByRole('link', { name: 'Invite them' }).click()
  await button(owner, 'Invite learners').click()
  await join(learner, await owner.locator('main code').innerText(), name)
  return /teach\/([^/]+)/.exec(owner.url())![1]!
}

async function handIn(learner: Page, inClass: string, folders: string[]): Promise<void> {
  const read = await Promise.all(folders.map((one) => readFiles(path.join(ROOT, 'lessons', LESSON, one), [])))
  const address = `/api/classes/${inClass}/submissions/${randomUUID()}`
  await asUser(learner, 'PUT', address, { lesson: LESSON, files: Object.assign({}, ...read) })
  await expect.poll(async () => (await asUser<Submission>(learner, 'GET', address)).result, SLOW).not.toBeNull()
}

test('[SC22] [SC23] [SC24] [SC25] an instructor finds who is stuck, replays the failure and grades', async ({
  browser,
}) => {
  const learner = await newDevice(browser)
  const id = await classWith(learner, 'Learner <One>')
  await openLesson(learner, `${school.origin}/#/lesson/${LESSON}`)
  await typeAtStart(learner, '# my own words\n')
  await learner.keyboard.press('ControlOrMeta+Enter')
  await learner.waitForResponse(/check-runs$/, SLOW)
  await expect(learner.getByText('your instructor sees the result and your files')).toBeAttached()
  await learner.goto(`${school.origin}/#/school`)

  await tab('Progress')
  const stuck = owner.getByRole('region', { name: 'Who is stuck' })
  await expect(stuck).toContainText('Learner <One>: GET /orders returns 200 OK')
  await expect(owner.getByRole('region', { name: 'Common mistakes' })).toContainText('1 learner')
  await review(owner, 'progress')
  await stuck.getByRole('link', { name: 'Replay' }).click()
  const banner = owner.getByRole('region', { name: 'Shared run' })
  await expect(banner).toContainText('It fails “GET /orders returns 200 OK”', SLOW)
  await expect(owner.getByRole('tab', { name: /^(Requests|Events)/, selected: true })).toBeVisible()
  await expect(code(owner)).toContainText('my own words')
  await review(owner, 'replay')
  await banner.getByRole('link', { name: 'Back to the class' }).click()

  await tab('Dates')
  await button(owner, 'Change the rules of Your first endpoint').click()
  await owner.getByLabel(/^Due/).fill('2020-01-31T12:00')
  await owner.getByLabel('Late work is worth at least').fill('50')
  await review(owner, 'policy')
  await button(owner, 'Save').click()
  await expect(owner.getByText('Due 31 Jan 2020, 12:00 · late work is worth 50%')).toBeVisible()

  await tab('Progress')
  await handIn(learner, id, ['start'])
  await button(owner, /of 12, late$/).click()
  await owner.getByRole('listitem').filter({ hasText: 'Handed in' }).getByRole('link', { name: 'Replay' }).click()
  await expect(banner).toContainText(/handed this in.*It fails/, SLOW)
  await owner.getByRole('tab', { name: /^Checks/ }).click()
  await expect(owner.getByText('Teapots are listed').first()).toBeAttached()
  await banner.getByRole('link', { name: 'Back to the class' }).click()

  await button(owner, /of 12, late$/).click()
  await owner.getByLabel('Points by hand').fill('7')
  await review(owner, 'learner')
  await button(owner, 'Save').click()
  await expect(button(owner, '7 of 12, by hand')).toBeVisible()
  const [download] = await Promise.all([
    owner.waitForEvent('download'),
    button(owner, 'Download the gradebook').click(),
  ])
  expect(fs.readFileSync(await download.path(), 'utf8')).toMatch(/Learner <One>,[\w-]+,7,7,12/)

  await tab('People')
  await owner.getByLabel('Open enrolment').check()
  await button(owner, 'Save').click()
  await button(owner, 'Recovery code for Learner <One>').click()
  await button(owner, 'Issue the code').click()
  const recovery = await owner.locator('main code').innerText()
  await review(owner, 'people')
  await learner.reload()
  await expect(learner.getByRole('region', { name: 'New here?' })).toContainText('Autumn')
  await learner.getByLabel('Or type a recovery code').fill(recovery)
  await button(learner, 'Use the code').click()
  await expect(learner.getByRole('heading', { name: 'Learner <One>' })).toBeVisible()
  await button(owner, 'Remove Learner <One>').click()
  await button(owner, 'Remove').click()
  await expect(owner.getByText('Nobody has joined yet.')).toBeVisible()
})

test('[SC27] [SC28] [SC29] a certificate verifies until it is withdrawn or revoked', async ({ browser }, info) => {
  const [learner, stranger] = [await newDevice(browser), await newDevice(browser)]
  const id = await classWith(learner, 'Learner Two')
  await handIn(learner, id, ['start', 'solution'])
  await learner.goto(`${school.origin}/#/school/certificates/${id}`)
  await expect(learner.getByText('1 of 2 passed')).toBeVisible()
  await tab('Progress')
  await owner.getByLabel('Lessons').selectOption('First steps')
  await button(owner, 'Nothing yet').click()
  const points = owner.getByLabel('Points by hand')
  await points.fill((await points.getAttribute('max'))!)
  await button(owner, 'Save').click()
  await expect(button(owner, /by hand$/)).toBeVisible()

  async function getCertificate(): Promise<string> {
    await button(learner, 'Get the certificate for First steps').click()
    await button(learner, 'Sign and publish it').click()
    return (await learner.getByRole('link', { name: 'Public address' }).getAttribute('href'))!
  }
  async function verdictAt(address: string) {
    await stranger.goto('about:blank')
    await stranger.goto(address)
    return stranger.getByRole('status').first()
  }
  await learner.reload()
  const withdrawn = await getCertificate()
  await button(learner, 'Withdraw the certificate for First steps').click()
  await button(learner, 'Withdraw it').click()
  const address = await getCertificate()
  await review(learner, 'certificates')
  await expect(await verdictAt(withdrawn)).toContainText('No certificate has the number')
  await expect(await verdictAt(address)).toContainText(/is genuine.*Learner Two/s)

  const [badge, issuer] = [info.outputPath('badge.svg'), info.outputPath('issuer.json')]
  const [download] = await Promise.all([
    learner.waitForEvent('download'),
    learner.getByRole('link', { name: 'Open Badge' }).click(),
  ])
  await download.saveAs(badge)
  async function verifyCommand(): Promise<string> {
    fs.writeFileSync(issuer, await (await fetch(`${school.origin}/certificates/issuer.json`)).text())
    const command = [path.join(ROOT, 'src/cli/main.ts'), 'verify', badge, '--issuer', issuer]
    return spawnSync(process.execPath, command, { encoding: 'utf8' }).stdout
  }
  expect(await verifyCommand()).toContain('This badge is genuine.')
  await learner.getByRole('link', { name: 'Certificate to print' }).click()
  await expect(learner.getByRole('main')).toContainText('Learner Two')
  await review(learner, 'printed')
  await stranger.goto(/Verify at (\S+)/.exec(await learner.getByRole('main').innerText())![1]!)
  await expect(stranger).toHaveTitle(/^Verify a certificate from/)
  await stranger.goto(`${school.origin}/#/verify`)
  await stranger.getByRole('link', { name: 'the school’s verifier' }).click()
  await expect(stranger).toHaveTitle(/^Verify a certificate from/)

  await tab('Certificates')
  await owner.getByRole('listitem').filter({ hasText: 'Valid' }).getByRole('button', { name: 'Revoke' }).click()
  await owner.getByLabel('Reason').fill('Issued in error.')
  await button(owner, 'Revoke it').click()
  await expect(button(owner, 'Allow a new one')).toBeVisible()
  await review(owner, 'revoked')
  await expect(await verdictAt(address)).toContainText('revoked it: Issued in error.')
  expect(await verifyCommand()).toContain('revoked it: Issued in error.')
})
