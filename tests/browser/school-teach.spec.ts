import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import { gunzipSync } from 'node:zlib'
import type { Route } from '@playwright/test'
import type { ClassPolicies, LearnerInLesson } from '../../src/contract/school-teach.ts'
import { MAIN } from '../cli/faultline.ts'
import { code, openLesson, SLOW, typeAtStart } from './page.ts'
import { asUser, join, newDevice } from './school-fixture.ts'
import { review } from './school-review.ts'
import { expect, test, type Locator } from './test.ts'
import {
  ERRORS,
  HEALTH_CHECK,
  LESSON,
  RETRIES,
  TIMEOUTS,
  attention,
  button,
  classWith,
  dialog,
  enrolled,
  gradesOf,
  handIn,
  idOfClass,
  newClass,
  owner,
  region,
  school,
  sendAs,
  tab,
  setUpSchool,
  withheldCheck,
} from './school-teaching.ts'

setUpSchool()

const STEPS = ['run-it', 'send-four-bad-requests']

async function downloaded(opener: Locator): Promise<Buffer> {
  const [download] = await Promise.all([owner.waitForEvent('download'), opener.click()])
  return fs.readFileSync(await download.path())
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
  await expect(learner.getByText('your instructors see the result and your files')).toBeAttached()
  await learner.goto(`${school.origin}/#/school`)

  await tab('Overview')
  const stuck = owner.getByRole('region', { name: 'Who is stuck' })
  await expect(stuck).toContainText('Learner <One>: GET /orders returns 200 OK')
  await expect(owner.getByRole('region', { name: 'Common mistakes' })).toContainText('1 learner')
  await stuck.getByRole('link', { name: 'Replay' }).click()
  const banner = owner.getByRole('region', { name: 'Shared run' })
  await expect(banner).toContainText('This work fails “GET /orders returns 200 OK”', SLOW)
  await expect(owner.getByRole('tab', { name: /^(Requests|Events)/, selected: true })).toBeVisible()
  await expect(code(owner)).toContainText('my own words')
  await review(owner, 'replay')
  // [DB1] The request matched no route, and the debugger says so.
  await owner.getByRole('button', { name: 'Debug', exact: true }).first().click()
  await expect(owner.getByText('No line of your code ran for this')).toBeVisible(SLOW)
  await banner.getByRole('link', { name: 'Back to the class' }).click()

  await tab('Dates')
  await owner.getByLabel('Due: Your first endpoint').fill('2020-01-31T12:00')
  await owner.getByLabel('Late work keeps (%): Your first endpoint').fill('50')
  await button(owner, 'Review and save').click()
  await expect(dialog()).toContainText('Due 31 Jan 2020, 12:00 · late work is worth 50%')
  await button(owner, 'Save').click()
  await expect(owner.getByText('Saved.', { exact: true })).toBeVisible()

  await handIn(sendAs(learner), id, ['start'])
  await owner.goto(`${school.origin}/#/school/teach/${id}/grades`)
  await button(owner, /of 12, late$/).click()
  await region('Work')
    .getByRole('listitem')
    .filter({ hasText: 'Handed in' })
    .getByRole('link', { name: 'Replay' })
    .click()
  await expect(banner).toContainText(/handed this in.*This work fails/, SLOW)
  await owner.getByRole('tab', { name: /^Checks/ }).click()
  await expect(owner.getByText('Teapots are listed').first()).toBeAttached()
  await banner.getByRole('link', { name: 'Back to the class' }).click()

  await button(owner, /of 12, late$/).click()
  await expect(dialog()).toContainText(/The submission that counts was handed in on .* days late/)
  const tooEarly = dialog().getByText('earlier than the learner’s current deadline')
  await owner.getByLabel('Extension until').fill('2001-01-01T12:00')
  await expect(tooEarly).toBeVisible()
  await owner.getByLabel('Extension until').clear()
  await expect(tooEarly).toBeHidden()
  await owner.getByLabel('Grade override').fill('7')
  await review(owner, 'learner')
  await button(owner, 'Save').click()
  await expect(button(owner, '7 of 12, override')).toBeVisible()
  expect(String(await downloaded(button(owner, 'Download the gradebook')))).toMatch(/Learner <One>,[\w-]+,7,,,,7,77/)

  await tab('Settings')
  await owner.getByLabel('Open enrolment').check()
  await button(owner, 'Save').click()
  await expect(owner.getByText('Saved.', { exact: true })).toBeVisible()
  await review(owner, 'settings')
  await tab('People')
  await button(owner, 'Recovery code for Learner <One>').click()
  await button(owner, 'Issue the code').click()
  const recovery = await owner.locator('main code').innerText()
  await learner.reload()
  await expect(learner.getByRole('region', { name: 'New here?' })).toContainText('Autumn')
  await learner.getByLabel('Or type a recovery code').fill(recovery)
  await button(learner, 'Use the code').click()
  await button(learner, 'I have saved them').click()
  await expect(learner.getByRole('dialog', { name: 'Set your password' })).toContainText('Only recovery codes')
  await learner.keyboard.press('Escape')
  await expect(learner.getByRole('heading', { name: 'Learner <One>' })).toBeVisible()
  await button(owner, 'Remove Learner <One>').click()
  await button(owner, 'Remove').click()
  await expect(region('Members').getByRole('listitem')).toContainText('Former learner')
})

test('[SC27] [SC28] [SC29] a certificate verifies until it is withdrawn or revoked', async ({ browser }, info) => {
  const [learner, stranger] = [await newDevice(browser), await newDevice(browser)]
  const id = await classWith(learner, 'Learner Two')
  await handIn(sendAs(learner), id, ['start', 'solution'])
  await learner.goto(`${school.origin}/#/school/certificates/${id}`)
  await expect(learner.getByText('1 of 2 passed')).toBeVisible()
  await tab('Grades')
  await owner.getByRole('combobox', { name: 'Lessons' }).selectOption('First steps')
  await button(owner, 'Nothing yet').click()
  const points = owner.getByLabel('Grade override')
  await points.fill((await points.getAttribute('max'))!)
  await button(owner, 'Save').click()
  await expect(button(owner, /override$/)).toBeVisible()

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
    const command = [MAIN, 'verify', badge, '--issuer', issuer]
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
  await expect(await verdictAt(address)).toContainText('revoked this badge: Issued in error.')
  expect(await verifyCommand()).toContain('revoked this badge: Issued in error.')
})

test('[SC25] [SC5] [SC64] a term’s dates are filled in, saved together and copied', async () => {
  const { id } = await newClass('Spring')
  const address = `/api/classes/${id}/policies`
  const dueIn = async (path: string) =>
    Object.values(await asUser<ClassPolicies>(owner, 'GET', path)).map(({ due }) => due && new Date(due).toISOString())
  await tab('Dates')
  await button(owner, 'Fill a column…').click()
  await owner.getByLabel('First date').fill('2041-03-17T23:59')
  await review(owner, 'fill')
  await button(owner, 'Fill it in').click()
  await button(owner, 'Move the dates…').click()
  await dialog().getByRole('combobox', { name: 'Lessons' }).selectOption('Resilience')
  await button(owner, 'Move them').click()
  await owner.getByLabel('Attempts: Validation and errors').fill('2')
  await review(owner, 'dates')
  const opens = owner.getByLabel('Opens: Validation and errors')
  // Monaco keeps alerts of its own at the end of the page once it has loaded.
  const problem = owner.getByRole('main').getByRole('alert')
  await opens.fill('2042-01-01T09:00')
  await expect(problem).toContainText('“Validation and errors” would be due before it opens')
  await review(owner, 'due-before-it-opens')
  await opens.fill('')
  await expect(problem).toBeHidden()

  // The edits outlive the page, and the browser asks before it closes.
  await owner.goto(`${school.origin}/#/school`)
  expect(await owner.evaluate(() => dispatchEvent(new Event('beforeunload', { cancelable: true })))).toBe(false)
  await owner.getByRole('link', { name: 'Spring' }).click()
  await tab('Dates not saved')
  await button(owner, 'Review and save').click()
  await owner.getByLabel('Reason').fill('The timetable.')
  await asUser(owner, 'PUT', `${address}/${ERRORS}`, { due: null, late: 0.25, penaltyPerDay: 0, attempts: null })
  await button(owner, 'Save').click()
  await expect(dialog().getByRole('alert')).toContainText('nothing was saved')
  await expect(dialog().getByRole('listitem').first()).toContainText(
    /Also changed by somebody else.*24 Mar 2041, 23:59 · late work is worth 25% · 2 attempts/,
  )
  expect(await dueIn(address)).toEqual([null, null, null, null])
  await review(owner, 'save-dates')
  await button(owner, 'Save').click()
  await expect(owner.getByText('Saved.', { exact: true })).toBeVisible()
  // Summer time begins on 31 March.
  const term = ['2041-03-17T22:59', '2041-03-24T22:59', '2041-04-07T21:59', '2041-04-14T21:59']
  expect(await dueIn(address)).toEqual(term.map((at) => `${at}:00.000Z`))
  expect((await asUser<ClassPolicies>(owner, 'GET', address))[ERRORS]).toMatchObject({ timeZone: 'Europe/Berlin' })
  await tab('History')
  await expect(owner.getByRole('listitem').filter({ hasText: 'Reason: The timetable.' })).toHaveCount(4)

  await tab('Settings')
  await owner.getByLabel('Name of the copy').fill('Next spring')
  await button(owner, 'Copy the class').click()
  await expect(owner.getByRole('heading', { name: 'Next spring' })).toBeVisible()
  const first = owner.getByLabel('Due: Your first endpoint')
  await expect(first).toHaveValue('2042-03-16T23:59')
  await button(owner, 'Take from a class…').click()
  await dialog().getByRole('combobox', { name: 'Class' }).selectOption('Spring')
  await owner.getByLabel('Days to shift the dates').fill('182')
  await button(owner, 'Take them').click()
  await expect(first).toHaveValue('2041-09-15T23:59')
  await button(owner, 'Undo the changes to Validation and errors').click()
  await button(owner, 'Go back to the course’s rules for Validation and errors').click()
  await button(owner, 'Review and save').click()
  await button(owner, 'Save').click()
  await expect(owner.getByText('Saved.', { exact: true })).toBeVisible()
  const taken = await dueIn(`/api/classes/${idOfClass()}/policies`)
  expect(taken.slice(0, 2)).toEqual(['2041-09-15T21:59:00.000Z', null])
})

const numberOf = (n: number): string => String(4_100_000 + n)

/** 51 learners from the roster join, with grades and runs of Check. */
async function fillClass(id: string, links: readonly string[]): Promise<void> {
  const decision = { extension: null, late: null, excused: false, comment: '' }
  for (let n = 1; n <= 51; n++) {
    const learner = await enrolled(links[n - 1]!, `Learner ${n}`)
    const give = (lesson: string, points: number) =>
      asUser(owner, 'PUT', `/api/classes/${id}/members/${learner.id}/lessons/${lesson}`, { ...decision, points })
    const run = (lesson: string, failed: unknown[]) =>
      learner.send('POST', `/api/classes/${id}/check-runs`, { lesson, points: 0, pointsMax: 9, failed, code: null })
    const done = n % 4 ? STEPS : STEPS.slice(0, 1)
    await learner.send('POST', `/api/classes/${id}/step-times`, { lesson: ERRORS, seconds: 240, done })
    await give(LESSON, n % 3 ? 12 : 12 - (n % 8))
    if (n % 5) await give(ERRORS, 20 - (((n * 7) % 13) % (n % 2 ? 5 : 13)))
    else if (n <= 15) await run(ERRORS, [])
    const title = n % 2 ? 'A slow `payments` gives 504 within 2 s' : 'The timeout is read from the settings'
    if (n % 7 === 0) await run(TIMEOUTS, [{ id: title, title, message: '', hint: 'Give the client a timeout.' }])
  }
}

test('[SC63] [SC23] [SC25] [SC5] a class with a roster and an assistant', async ({ browser }) => {
  const { id, link } = await newClass('Web services, autumn term')
  await enrolled(link, 'Lerner 52')
  const choose = async (text: string) => {
    const [chooser] = await Promise.all([owner.waitForEvent('filechooser'), button(owner, 'Import a roster…').click()])
    await chooser.setFiles({ name: 'registrar.csv', mimeType: 'text/csv', buffer: Buffer.from(text) })
  }
  await choose('Name;Student number\nLearner 1;7\nLearner 2;7\n')
  await expect(region('Roster').getByRole('alert')).toContainText('line 3 has the same student number')
  const rows = Array.from({ length: 54 }, (_, i) => `Learner ${i + 1};${numberOf(i + 1)};l${i + 1}@college.example`)
  await choose(['\ufeffName;Student number;Email', ...rows, rows[0]].join('\r\n'))
  await expect(dialog()).toContainText(/Added54.*student numbers from “Student number”.*line 56 repeats line 2/)
  await review(owner, 'import')
  await button(owner, 'Import the roster').click()
  await expect(region('Roster')).toContainText('0 of the 54 on the roster have joined')
  await expect(enrolled(link, 'A Stranger')).rejects.toThrow('only for those on its roster')
  const [download] = await Promise.all([
    owner.waitForEvent('download'),
    button(owner, 'Download personal links').click(),
  ])
  await fillClass(id, fs.readFileSync(await download.path(), 'utf8').match(/http\S+/g)!)

  await tab('Overview')
  await expect(attention('3 of the 54 on the roster have not joined')).toBeInViewport({ ratio: 1 })
  await expect(region('Totals')).toContainText('Learners52')
  await expect(region('Common mistakes')).toContainText(/504 within 2 s4 learners/)
  await review(owner, 'overview')
  await button(attention('1 learner is not on the roster'), 'Give them a place').click()
  await expect(region('Members').getByRole('listitem')).toHaveCount(1)
  await button(owner, 'Edit Lerner 52').click()
  await dialog().getByRole('textbox', { name: 'Name' }).fill('Learner 52')
  await owner.getByLabel('Place on the roster').selectOption(`Learner 52 · ${numberOf(52)}`)
  await button(owner, 'Save').click()
  await owner.getByRole('combobox', { name: 'Show' }).selectOption('Not joined (2)')
  await expect(region('Members').getByRole('listitem')).toHaveText([/^Learner 53/, /^Learner 54/])
  await button(owner, 'Invite an assistant').click()
  const assistant = await newDevice(browser)
  await join(assistant, await owner.locator('main code').innerText(), 'The Assistant')
  await owner.getByRole('combobox', { name: 'Show' }).selectOption({ index: 0 })
  await review(owner, 'people')

  await tab('Grades')
  await expect(owner.getByText('1–50 of 52')).toBeVisible()
  await review(owner, 'grades')
  await button(owner, 'Next').click()
  await expect(owner.getByRole('rowheader')).toHaveText([/^Learner 51 4100051/, /^Learner 52 4100052/])
  await owner.getByRole('columnheader', { name: 'Validation and errors' }).click()
  await region('Steps').scrollIntoViewIfNeeded()
  await expect(region('Steps').getByRole('row').nth(1)).toHaveText(/\d+2 min0$/)
  await review(owner, 'steps')
  await button(owner, 'See the 3 who passed without handing in').click()
  await expect(owner.getByRole('rowheader')).toHaveText([/^Learner 5 /, /^Learner 10 /, /^Learner 15 /])
  await button(owner, 'Show everybody').click()
  await owner.getByLabel('Find a learner').fill(numberOf(10))
  await expect(owner.getByRole('rowheader')).toHaveText([/^Learner 10 /])

  // While the instructor decides, the assistant writes a comment. Neither is lost.
  await button(owner, 'Download all work').focus()
  await owner.keyboard.press('Tab')
  for (const key of ['ArrowDown', 'Home', 'ArrowRight', 'Enter']) await owner.keyboard.press(key)
  await expect(dialog()).toHaveAccessibleName('Learner 10: Validation and errors')
  await owner.getByLabel('Grade override').fill('9')
  await owner.getByLabel('Extra attempts').fill('1')
  await owner.getByLabel('Reason').fill('Shown in the lab.')
  await assistant.getByRole('link', { name: 'Web services, autumn term' }).click()
  await tab('Grades', assistant)
  await button(gradesOf(numberOf(10), assistant), 'Not handed in').click()
  await expect(assistant.getByLabel('Grade override')).toBeDisabled()
  await assistant.getByLabel('Comment for the learner').fill('Please hand it in.')
  await button(assistant, 'Save').click()
  await expect(dialog(assistant)).toBeHidden()
  await button(owner, 'Save').click()
  await expect(dialog().getByRole('alert')).toContainText('Somebody else has just changed this')
  await expect(region('History')).toContainText(/The Assistant.*Please hand it in/)
  await review(owner, 'conflict')
  await button(owner, 'Save').click()
  await expect(button(owner, '9 of 20, override')).toBeFocused()
  await tab('History')
  await owner.getByRole('combobox', { name: 'Learner' }).selectOption(`Learner 10 (${numberOf(10)})`)
  await expect(owner.getByRole('tabpanel').getByRole('listitem').first()).toContainText(
    /The Owner.*Override: 9 points · 1 extra attempt · Comment: “Please hand it in.”.*Shown in the lab/,
  )
  await review(owner, 'history')

  const shown = { Dates: 'Your first endpoint', People: 'Learner 49', Settings: 'Open enrolment' }
  for (const [name, text] of Object.entries(shown)) {
    await tab(name, assistant)
    const panel = assistant.getByRole('tabpanel', { name })
    await expect(panel).toContainText(text)
    await expect(panel.getByRole('button').filter({ hasNotText: /^(Previous|Next)$/ })).toHaveCount(0)
    await expect(panel.locator('input:enabled:not([type=search])')).toHaveCount(0)
  }
})

const ownCode = (name: string): string => `

def ${name}(orders: list[dict], limit: int = 3) -> str:
    totals: dict[str, int] = {}
    for position, order in enumerate(orders):
        if order["quantity"] > limit and position % 2 == 0:
            totals[order["item"]] = totals.get(order["item"], 0) + order["quantity"] * 2
        elif not order["item"].startswith("x"):
            totals.setdefault(order["item"].lower(), position - limit)
    ranked = sorted(totals.items(), key=lambda pair: (-pair[1], pair[0]))
    while len(ranked) > limit:
        ranked.pop()
    lines = [item.ljust(12) + str(count).rjust(4) for item, count in ranked if count]
    return ", ".join(lines) if lines else "nothing"
`

test('[SC6] [SC7] [SC62] a corrected check is regraded, and similar work is compared', async ({ browser }) => {
  const { id, link } = await newClass('Winter')
  const learner = await newDevice(browser)
  await join(learner, link, 'First Learner')
  const senders = { first: sendAs(learner), second: (await enrolled(link, 'Second Learner')).send }
  for (const [name, send] of Object.entries(senders))
    await handIn(send, id, ['start', 'solution'], ERRORS, ownCode(`summary_of_${name}`))
  await tab('Overview')
  await expect(attention('The withheld checks of “Validation and errors” may be wrong')).toBeVisible()
  await school.restart({ [HEALTH_CHECK]: withheldCheck('The service is healthy', '/health', 200) })
  await owner.reload()
  await button(attention('2 learners have no grade in “Validation and errors”'), 'Open the lesson').click()
  await button(owner, 'Start a regrade').click()
  await button(owner, 'Discard').click()
  await expect(region('Regrade')).toContainText('discarded')
  await button(owner, 'Start a regrade').click()
  await expect(region('Regrade')).toContainText('This changes 2 grades and 2 totals.', SLOW)
  await expect(region('Regrade').getByRole('row').nth(1).getByRole('cell')).toHaveText([/^No grade/, /^20 of 20/])
  await review(owner, 'regrade')
  await owner.getByLabel('Reason').fill('The check expected 204.')
  await button(owner, 'Apply the regrade').click()
  await expect(region('Regrade')).toContainText('It changed 2 grades')
  await learner.goto(`${school.origin}/#/school/grades/${id}`)
  await expect(learner.getByText('A regrade changed the grade from no grade to 20 of 20.')).toBeVisible()
  await review(learner, 'regraded')

  await button(owner, 'Compare the submissions').click()
  await button(owner, /^Read both/).click(SLOW)
  await expect(dialog()).toContainText('not proof of copying')
  await expect(dialog().getByRole('figure')).toHaveText([/summary_of_first/, /summary_of_second/])
  await review(owner, 'similar')
  await button(dialog(), 'Close').click()
  const archive = String(gunzipSync(await downloaded(button(owner, 'Download the work'))))
  expect(archive).toMatch(/counted\/Second Learner[^]*summary_of_second/)
  await button(dialog(), 'Close').click()
  await expect(attention('have no grade')).toBeHidden()
  await tab('Grades')
  await button(gradesOf('First Learner'), '20 of 20').click()
  await expect(region('History')).toContainText(/from 19 of 20 to 20 of 20.*The check expected 204/)
  await expect(dialog()).toContainText('1 attempt')
})

test('[SC27] the course’s certificate is released from the overview', async () => {
  const { id, link } = await newClass('Summer')
  const learner = await enrolled(link, 'Quick Learner')
  for (const lesson of [LESSON, ERRORS, TIMEOUTS, RETRIES]) {
    const address = `/api/classes/${id}/members/${learner.id}/lessons/${lesson}`
    const { standing, decision } = await asUser<LearnerInLesson>(owner, 'GET', address)
    await asUser(owner, 'PUT', address, { ...decision, points: standing.pointsMax })
  }
  await owner.goto(`${school.origin}/#/school`)
  await owner.getByRole('link', { name: 'Summer' }).click()
  await button(attention('certificate is held back'), 'Release it…').click()
  await button(owner, 'Release it').click()
  await expect(attention('certificate is held back')).toBeHidden()
  await tab('Settings')
  await expect(owner.getByLabel('Hold back the course’s certificate')).not.toBeChecked()
})

test('[SC23] a page that refreshes itself waits for a slow response and shows it, before it asks again', async () => {
  await newClass('Busy')
  await owner.goto(`${school.origin}/#/school`)
  const held: Route[] = []
  await owner.route('**/api/classes/*/overview', (route) => void held.push(route))
  await owner.getByRole('link', { name: 'Busy' }).click()
  await expect.poll(() => held.length).toBeGreaterThan(0)
  const comeBack = () => owner.evaluate(() => document.dispatchEvent(new Event('visibilitychange', { bubbles: true })))
  await comeBack()
  await held[0]!.continue()
  await expect(owner.getByRole('tab', { name: 'Grades' })).toBeVisible()
  expect(held).toHaveLength(1)
  await comeBack()
  await expect.poll(() => held.length, { timeout: 5000 }).toBe(2)
  await held[1]!.abort()
  await expect(owner.getByText('The school cannot be reached')).toBeVisible()
  await expect(owner.getByRole('tab', { name: 'Grades' })).toBeVisible()
  await owner.unrouteAll()
})
