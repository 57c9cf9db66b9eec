import { randomUUID } from 'node:crypto'
import path from 'node:path'
import { readFiles } from '../../src/course/lesson/load.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import type { SignInResponse, Submission } from '../../src/contract/school.ts'
import { SLOW } from './page.ts'
import { asUser, join, newDevice, startSchool, type RunningSchool } from './school-fixture.ts'
import { expect, test, type Locator, type Page } from './test.ts'

export const LESSON = '01-rest-apis/01-first-endpoint'
export const ERRORS = '01-rest-apis/02-errors'
export const TIMEOUTS = '04-resilience/01-timeouts'
export const RETRIES = '04-resilience/02-retries'
const PARTS = [
  { title: 'First steps', lessons: [`faultline/${LESSON}`, `faultline/${ERRORS}`] },
  { title: 'Resilience', lessons: [`faultline/${TIMEOUTS}`, `faultline/${RETRIES}`] },
]
export const withheldCheck = (title: string, address: string, status: number): string =>
  `def test_more(lab):\n    """${title}"""\n    assert lab.get("http://orders:8001${address}").status == ${status}\n`
export const HEALTH_CHECK = 'withheld/02-errors/checks/test_more.py'

export let school: RunningSchool
export let owner: Page

/** Gives the calling spec a school with two parts and withheld checks, and its owner's page. */
export function setUpSchool(): void {
  test.describe.configure({ timeout: 300_000 })
  test.use({ timezoneId: 'Europe/Berlin' })
  test.beforeAll(async ({ browser }) => {
    test.setTimeout(600_000)
    school = await startSchool([], {
      flags: ['--withheld', 'withheld'],
      files: {
        'lessons/course.yaml': JSON.stringify({ title: 'Web services', parts: PARTS }),
        'withheld/grading.yaml': '',
        'withheld/01-first-endpoint/checks/test_more.py': withheldCheck('Teapots are listed', '/orders', 200),
        // A mistake, which the test of regrading corrects.
        [HEALTH_CHECK]: withheldCheck('The service is healthy', '/health', 204),
      },
    })
    owner = await newDevice(browser)
    await join(owner, school.ownerLink, 'The Owner')
  })
  test.afterAll(() => school.stop())
}

export const button = (page: Page | Locator, name: string | RegExp) => page.getByRole('button', { name, exact: true })
export const tab = (name: string, page = owner) => page.getByRole('tab', { name }).click()
export const region = (name: string, page = owner) => page.getByRole('region', { name, exact: true })
export const dialog = (page = owner) => page.getByRole('dialog').last()
export const attention = (text: string) => region('Needs attention').getByRole('listitem').filter({ hasText: text })
export const gradesOf = (name: string, page = owner) => page.getByRole('row').filter({ hasText: name })

export const idOfClass = (): string => /teach\/([^/]+)/.exec(owner.url())![1]!

/** The owner creates a class. Returns its id, and the link for its learners. */
export async function newClass(name: string): Promise<{ id: string; link: string }> {
  await owner.goto(`${school.origin}/#/school`)
  await owner.getByLabel('Name of a new class').fill(name)
  await button(owner, 'Create the class').click()
  await owner.getByRole('link', { name: 'Invite them' }).click()
  await button(owner, 'Invite learners').click()
  return { link: await owner.locator('main code').innerText(), id: idOfClass() }
}

/** A new class, which a learner joins. Returns its id. */
export async function classWith(learner: Page, name: string): Promise<string> {
  const { id, link } = await newClass('Autumn')
  await join(learner, link, name)
  return id
}

export type Send = <T>(method: string, address: string, body?: unknown) => Promise<T>
export const sendAs =
  (page: Page): Send =>
  (method, address, body) =>
    asUser(page, method, address, body)

/** A learner who needs no browser. */
export async function enrolled(link: string, name: string): Promise<{ id: string; send: Send }> {
  const headers: Record<string, string> = {}
  const send: Send = async (method, address, body) => {
    const request = { method, headers, body: JSON.stringify(body) }
    const response = await fetch(school.origin + address, request)
    if (!response.ok) throw new Error(await response.text())
    return response.status === 204 ? undefined : response.json()
  }
  const person = { code: link.split('/').at(-1), name, username: name.replace(' ', '.').toLowerCase() }
  const password = 'walrus lantern thimble'
  const { token, account } = await send<SignInResponse>('POST', '/api/accounts/password', { ...person, password })
  headers['authorization'] = `Bearer ${token}`
  return { id: account.id, send }
}

/** `added`: code of the learner's own. */
export async function handIn(
  send: Send,
  inClass: string,
  folders: string[],
  lesson = LESSON,
  added = '',
): Promise<void> {
  const read = await Promise.all(folders.map((one) => readFiles(path.join(ROOT, 'lessons', lesson, one), [])))
  const files = Object.assign({}, ...read)
  files['orders/main.py'] += added
  const address = `/api/classes/${inClass}/submissions/${randomUUID()}`
  await send('PUT', address, { lesson, files })
  const result = async () => (await send<Submission>('GET', address)).result
  await expect.poll(result, SLOW).not.toBeNull()
}
