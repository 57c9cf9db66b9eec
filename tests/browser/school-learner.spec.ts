import fs from 'node:fs'
import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { CHROMIUM_FLAGS } from '../../src/cli/browser/chromium.ts'
import { skipCalmStart } from './calm-start.ts'
import { violations } from './axe.ts'
import { downloadForOffline } from './offline.ts'
import { code, editorReady, LAPTOP, openLesson, PHONE, replaceFile, SLOW } from './page.ts'
import { asUser, join, newDevice, startSchool, type RunningSchool } from './school-fixture.ts'
import { expect, test, type Page } from './test.ts'

test.describe.configure({ timeout: 300_000 })

const ID = '01-rest-apis/01-first-endpoint'
const SECOND = '01-rest-apis/02-errors'
const SOLUTION = fs.readFileSync(`lessons/${ID}/solution/orders/main.py`, 'utf8')
const STARTER = fs.readFileSync(`lessons/${ID}/start/orders/main.py`, 'utf8')

let school: RunningSchool
let owner: Page
test.beforeAll(async ({ browser }) => {
  test.setTimeout(600_000)
  const grading = 'lessons:\n  01-first-endpoint: {due: 2099-01-02 12:00+00:00, attempts: 5}\n'
  school = await startSchool([ID, SECOND], {
    flags: ['--withheld', 'withheld'],
    files: { 'withheld/grading.yaml': grading },
  })
  owner = await newDevice(browser)
  await join(owner, school.ownerLink, 'The Owner')
})
test.afterAll(() => school.stop())

/** `rules`: by lesson, what differs from having none. */
async function invitationTo(name: string, rules: Record<string, object> = {}, handsInOnPass = false): Promise<string> {
  const { id } = await asUser<{ id: string }>(owner, 'POST', '/api/classes', { name })
  if (handsInOnPass) await asUser(owner, 'PUT', `/api/classes/${id}`, { name, isOpen: false, handsInOnPass })
  for (const [lesson, own] of Object.entries(rules)) {
    const policy = { due: null, late: 0, penaltyPerDay: 0, attempts: null, ...own }
    await asUser(owner, 'PUT', `/api/classes/${id}/policies/${lesson}`, policy)
  }
  return (await asUser<{ link: string }>(owner, 'POST', `/api/classes/${id}/invitations`, { role: 'learner' })).link
}

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const toLesson = (page: Page) => openLesson(page, `${school.origin}/#/lesson/${ID}`)

async function saved(page: Page): Promise<void> {
  await page.goto(`${school.origin}/#/school`)
  await expect(page.getByText('are saved at the school')).toBeVisible(SLOW)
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

test('[SC10] [SC15] a learner passes on one device, continues on another, and edits offline on both', async ({
  browser,
}) => {
  const laptop = await newDevice(browser)
  const [recovery] = await join(laptop, await invitationTo('Autumn'), 'Learner One')
  await toLesson(laptop)
  await button(laptop, 'Hand in').click()
  // The first response is lost on its way back.
  await laptop.route('**/api/classes/*/submissions/*', (route) => route.fetch().then(() => route.abort()), { times: 1 })
  await button(laptop, 'Hand in my files').click()
  await expect(laptop.getByRole('list', { name: 'Failed checks' })).toContainText('Hint:', SLOW)
  await expect(laptop.getByRole('dialog')).toContainText('4 of 5 attempts left')
  await review(laptop, 'failed')
  await button(laptop, 'Close').click()

  await editorReady(laptop)
  await replaceFile(laptop, SOLUTION)
  await laptop.keyboard.press('ControlOrMeta+Enter')
  await expect(laptop.getByRole('heading', { name: 'You can now' })).toBeVisible(SLOW)
  await expect(button(laptop, 'Hand in…')).toBeVisible()
  await laptop.keyboard.press('ControlOrMeta+Enter')
  await button(laptop, 'Hand in my files').click()
  await expect(laptop.getByRole('dialog').getByText('Not passed')).toBeHidden()
  await laptop.reload()
  await button(laptop, 'Hand in').click()
  await expect(laptop.getByRole('dialog').getByText('Passed', { exact: true })).toBeVisible(SLOW)
  await laptop.getByRole('link', { name: 'Your grade in Autumn' }).click()
  await laptop.getByText('Submissions', { exact: true }).first().click()
  await expect(laptop.getByText(/^Handed in/)).toHaveCount(2)
  await expect(laptop.getByRole('main')).toContainText('Due 2 Jan 2099')
  await review(laptop, 'grades')
  await saved(laptop)

  const other = await newDevice(browser)
  await toLesson(other)
  await button(other, 'Hand in').click()
  await other.getByLabel('Or type a recovery code').fill(recovery!)
  await review(other, 'sign-in')
  await button(other, 'Use the code').click()
  await expect(other.getByRole('heading', { name: 'You have passed this lesson' })).toBeVisible(SLOW)
  await editorReady(other)
  await toLesson(laptop)

  for (const [page, text] of [
    [laptop, SOLUTION.replace('small shop', 'shop on a train')],
    [other, SOLUTION.replace('title="orders"', 'title="on a plane"')],
  ] as const) {
    await page.context().setOffline(true)
    await replaceFile(page, text)
    await expect(page.getByRole('region', { name: 'Connection' })).toBeVisible(SLOW)
  }
  await review(other, 'offline')
  await laptop.context().setOffline(false)
  await saved(laptop)
  await other.context().setOffline(false)
  await expect(other.getByText('the two versions were merged')).toBeVisible(SLOW)
  await saved(other)
  await laptop.reload()
  for (const page of [laptop, other]) {
    await toLesson(page)
    await expect(code(page)).toContainText(/shop\son\sa\strain.*on\sa\splane/)
  }

  await asUser(other, 'DELETE', '/api/sessions/current')
  await button(other, 'Hand in').click()
  await expect(other.getByRole('dialog', { name: 'Sign in to hand in' })).toContainText('Your session has expired')
  for (const page of [laptop, other]) await page.context().close()
})

test('[K25] a learner downloads the course, and checks a lesson while the school cannot be reached', async ({
  browser,
}) => {
  const page = await newDevice(browser, { serviceWorkers: 'allow' })
  await join(page, await invitationTo('Summer'), 'Learner Offline')
  await page.goto(`${school.origin}/#/offline`)
  await downloadForOffline(page, 'The whole course')
  await page.context().setOffline(true)
  await page.goto('about:blank')
  await page.goto(`${school.origin}/`)
  await expect(page.getByText('Available offline')).toBeVisible()
  await toLesson(page)
  await replaceFile(page, SOLUTION)
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByRole('heading', { name: 'You can now' })).toBeVisible(SLOW)
  await page.context().close()
})

test('[SC14] [SC16] [SC17] a learner brings earlier work along, downloads it, and deletes the account', async ({
  browser,
}) => {
  const page = await newDevice(browser)
  await toLesson(page)
  await replaceFile(page, `# before signing in\n${STARTER}# before signing in\n`)
  await expect(code(page)).toContainText(/before\ssigning\sin/)
  await join(page, await invitationTo('Spring'), 'Learner Two')
  await expect(button(page, 'Add it to my account')).toBeVisible()
  await review(page, 'account')
  await button(page, 'Add it to my account').click()
  await expect(button(page, 'Add it to my account')).toBeHidden()
  await page.goto(await invitationTo('Summer'))
  await button(page, 'Accept as Learner Two').click()
  await expect(page.getByRole('link', { name: 'Summer' })).toBeVisible()

  await toLesson(page)
  await expect(code(page)).toContainText(/before\ssigning\sin/)
  await button(page, 'Hand in').click()
  await expect(page.getByRole('dialog')).toContainText('Your grade in Summer')
  await button(page, 'Hand in my files').click()
  await expect(page.getByRole('heading', { name: 'Your latest submission' })).toBeVisible()
  await review(page, 'classes')

  await saved(page)
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download all my data').click()])
  const data = JSON.parse(fs.readFileSync(await download.path(), 'utf8')) as { users: [{ id: string }] }
  expect(data).toMatchObject({
    saved_work: [{ kind: 'drafts', lesson: ID }],
    submissions: [{ files: { 'orders/main.py': expect.stringContaining('before signing in') } }],
  })

  const traces = async () => {
    const names = await page.evaluate(async () => [
      ...(await indexedDB.databases()).map(({ name }) => name!),
      ...Object.entries(localStorage).flat(),
    ])
    return names.filter((name) => name.includes(data.users[0].id))
  }
  expect(await traces()).not.toEqual([])
  await button(page, 'Delete my account…').click()
  await page.getByLabel('To confirm').fill('Learner Two')
  await review(page, 'delete')
  await button(page, 'Delete my account for good').click()
  await expect(page.getByRole('heading', { name: 'Your account was deleted' })).toBeVisible()
  await expect.poll(traces).toEqual([])
})

const rulesOn = (page: Page) => page.getByRole('region', { name: 'Your grade and deadline' })
const rowOf = (page: Page, title: string) => page.getByRole('link', { name: new RegExp(`: ${title}`) })

async function pass(page: Page): Promise<void> {
  await replaceFile(page, SOLUTION)
  await button(page, 'Check').first().click()
  await expect(page.getByRole('heading', { name: 'You can now' })).toBeVisible(SLOW)
}

test('[SC15] [SC18] [SC19] [SC78] a learner is led from a pass to a late grade, which counts in one class only', async ({
  browser,
}) => {
  const page = await newDevice(browser)
  const rules = {
    [ID]: { due: Date.UTC(2020, 0, 1, 12), late: 0.5, penaltyPerDay: 0.1, attempts: 2 },
    [SECOND]: { opens: Date.UTC(2099, 0, 1, 12), due: Date.UTC(2099, 0, 8, 12) },
  }
  await join(page, await invitationTo('First term', rules), 'Learner Three')
  await page.goto(`${school.origin}/#/lesson/${SECOND}`)
  await expect(page.getByRole('main')).toContainText(/has not opened yet.*It opens on 1 Jan 2099/)
  await review(page, 'not-open')

  await toLesson(page)
  await expect(rulesOn(page)).toContainText(
    /not handed in. Was due 1 Jan 2020.*keeps 50%: at most 5.5 of 11 points. 2 of 2 attempts left/,
  )
  await expect(rulesOn(page)).toContainText('Check shows your result and files to your instructors')
  await pass(page)
  await expect(button(page, 'Hand in…')).toBeVisible()
  await expect(button(page, 'Next lesson')).toBeHidden()
  await review(page, 'passed')

  await page.getByRole('link', { name: 'course index' }).click()
  await expect(page.getByRole('list', { name: 'Passed, but not handed in' })).toContainText('Your first endpoint')
  await expect(page.getByRole('link', { name: 'Your grades: 0 of 11 points' })).toBeVisible()
  await expect(rowOf(page, 'Your first endpoint')).toContainText(/^Begun.*Passed, not handed in/)
  await expect(rowOf(page, 'Validation')).toContainText('Opens 1 Jan 2099')
  await expect(page.getByRole('contentinfo')).toContainText('latest run of Check with its files')
  await expect(page.getByText('Nothing is sent anywhere')).toBeHidden()
  await review(page, 'index')

  await page.getByRole('link', { name: 'Hand in', exact: true }).click()
  await button(page, 'Hand in…').click()
  await expect(page.getByRole('dialog')).toContainText('keeps 50%: at most 5.5 of 11 points')
  await review(page, 'late')
  await button(page, 'Hand in my files').click()
  await expect(page.getByRole('dialog')).toContainText('Your grade in First term: 5.5 of 11 points', SLOW)
  await button(page, 'Close').click()
  await expect(button(page, 'Next lesson')).toBeVisible()
  await rulesOn(page).getByRole('link', { name: 'First term' }).click()
  await expect(page.getByRole('main')).toContainText(
    /days late, and earned 11 of 11 points. The late penalty of 5.5 points leaves 5.5./,
  )
  await review(page, 'explained')

  await page.goto(await invitationTo('Second term'))
  await button(page, 'Accept as Learner Three').click()
  await expect(page.getByRole('link', { name: 'Second term' })).toBeVisible()
  await page.goto(`${school.origin}/#/`)
  await expect(rowOf(page, 'Your first endpoint')).toContainText(/^Begun.*Passed, not handed in/)
  const tab = await page.context().newPage()
  await tab.goto(school.origin)
  await tab.getByRole('combobox', { name: 'Class' }).selectOption('First term')
  await expect(rowOf(tab, 'Your first endpoint')).toContainText(/^Passed.*Handed in late.*5.5 of 11 points/)
  await review(tab, 'index-graded')
  await page.reload()
  await expect(page.getByRole('heading', { name: 'Second term' })).toBeVisible()
  await page.context().close()
})

test('[SC15] a pass hands in by itself, once, and says so if it cannot', async ({ browser }) => {
  const page = await newDevice(browser)
  await join(page, await invitationTo('Automatic', { [ID]: {} }, true), 'Learner Four')
  await toLesson(page)
  await expect(rulesOn(page)).toContainText('Work that passes Check is handed in automatically')
  let sent = 0
  await page.route('**/api/classes/*/submissions/*', (route) =>
    ++sent === 1 ? route.fulfill({ status: 429, json: { message: 'Too many are waiting.' } }) : route.continue(),
  )
  await pass(page)
  await expect(page.getByText('The hand-in failed. Too many are waiting.')).toBeVisible()
  await expect(page.getByRole('region', { name: 'You can now' })).toContainText('The hand-in failed')
  await review(page, 'not-sent')

  await replaceFile(page, `${SOLUTION}# once more\n`)
  await button(page, 'Check').first().click()
  await expect(page.getByText('so it was handed in to Automatic')).toBeVisible(SLOW)
  await expect(button(page, 'Next lesson')).toBeVisible()
  await expect(rulesOn(page)).toContainText('Automatic: 11 of 11 points', SLOW)
  expect(sent).toBe(2)
  await page.context().close()
})

test('[SC79] another site’s small frame is readable, and offers full screen and a tab that is signed in', async ({
  browser,
  launchOptions,
}) => {
  const device = await newDevice(browser)
  await join(device, await invitationTo('Framed'), 'Learner Five')
  const session = await device.evaluate(() => localStorage.getItem('faultline:school-session')!)
  await device.context().close()
  const html = `<iframe src="${school.origin}/#/school" width="885" height="479" allowfullscreen></iframe>`
  const platform = http.createServer((_, response) => response.setHeader('content-type', 'text/html').end(html))
  await once(platform.listen(0, '127.0.0.1'), 'listening')
  // Unlike the other tests' browser, this one keeps a frame's storage apart, as a learner's does.
  const own = await browser
    .browserType()
    .launch({ ...launchOptions, args: [...CHROMIUM_FLAGS, '--disable-features=PaintHolding'] })
  try {
    const context = await own.newContext({ viewport: LAPTOP, serviceWorkers: 'block' })
    await skipCalmStart(context)
    const page = await context.newPage()
    await page.goto(`http://127.0.0.1:${(platform.address() as AddressInfo).port}/`)
    const frame = page.frames()[1]!
    await frame.evaluate(
      ([stored, id]) => {
        localStorage.setItem('faultline:school-session', stored)
        history.replaceState(null, '', `#/lesson/${id}`)
        location.reload()
      },
      [session, ID] as const,
    )
    await frame.locator('.monaco-editor .view-line').first().click(SLOW)
    await page.keyboard.press('ControlOrMeta+End')
    const added = SOLUTION.slice(SOLUTION.indexOf('@app.get("/orders")'))
    await page.keyboard.insertText(`\n${added.replace('\n    return', ' return')}`)
    await frame.getByRole('button', { name: 'Check', exact: true }).first().click()
    await expect(frame.getByRole('button', { name: 'Hand in…' })).toBeInViewport({ ratio: 1, ...SLOW })
    const title = frame.getByRole('heading', { level: 1 })
    expect(await title.evaluate((h1) => h1.scrollWidth - h1.clientWidth)).toBe(0)
    expect((await frame.getByText('Not handed in yet').boundingBox())!.height).toBeLessThan(24)
    if (process.env['SCHOOL_SCREENSHOTS'])
      await page.screenshot({ path: `${process.env['SCHOOL_SCREENSHOTS']}/frame.png` })

    await frame.getByRole('button', { name: 'Full screen' }).click()
    await expect.poll(() => page.evaluate(() => document.fullscreenElement?.tagName)).toBe('IFRAME')
    await page.evaluate(() => document.exitFullscreen())

    const stranger = await context.newPage()
    await stranger.goto(`${school.origin}/#/school/new-tab`)
    await expect(stranger.getByRole('heading', { name: 'This tab could not be signed in' })).toBeVisible()
    await expect(stranger.getByRole('link', { name: 'Sign in', exact: true })).toBeVisible()
    await stranger.close()

    const addresses: string[] = []
    context.on('page', (opened) => opened.on('framenavigated', (one) => addresses.push(one.url())))
    const [tab] = await Promise.all([
      context.waitForEvent('page'),
      frame.getByRole('button', { name: 'Open in a new tab' }).click(),
    ])
    await expect(rulesOn(tab)).toContainText('Framed: not handed in', SLOW)
    await expect(tab.getByRole('heading', { name: 'Your files pass the checks' })).toBeVisible(SLOW)
    expect(addresses.join()).toContain(ID)
    expect(addresses.join()).not.toContain((JSON.parse(session) as { token: string }).token)
  } finally {
    await own.close()
    platform.close()
  }
})
