import fs from 'node:fs'
import { strFromU8, unzipSync } from 'fflate'
import { readLink } from '../../src/contract/link-encoding.ts'
import { violations } from './axe.ts'
import { editorReady, LAPTOP, openLesson, servicesReady, SLOW, typeAtStart } from './page.ts'
import { expect, test, type Page } from './test.ts'

test.use({ viewport: LAPTOP })
test.describe.configure({ timeout: 150_000 })

const SECRET = 'Zq81kTr0pW55'
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const contentOf = (link: string): string => JSON.stringify(readLink(link.split('#/run/')[1]!))

async function shoot(page: Page, name: string): Promise<void> {
  for (const size of [{ width: 390, height: 844 }, LAPTOP]) {
    await page.setViewportSize(size)
    await page.screenshot({ path: test.info().outputPath(`${name}-${size.width}.png`), animations: 'disabled' })
  }
}

async function downloaded(page: Page, answer: string): Promise<string> {
  await button(page, 'Download').click()
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, answer).click()])
  return Object.values(unzipSync(fs.readFileSync(await file.path())))
    .map((bytes) => strFromU8(bytes))
    .join()
}

test('[PG22] a project’s link and download have its secret only on request', async ({ page }) => {
  await page.goto('./#/playground')
  await button(page, 'REST API').click()
  await editorReady(page)
  await typeAtStart(page, `API_KEY = "${SECRET}"\n`)
  expect(await downloaded(page, 'Leave them out')).not.toContain(SECRET)
  await expect(button(page, 'Download')).toBeFocused()
  expect(await downloaded(page, 'Include them')).toContain(SECRET)

  await button(page, 'Share').click()
  const link = page.getByRole('textbox', { name: 'Link' })
  await expect(page.getByRole('list', { name: 'Secrets' })).toHaveText('In api/main.py: API_KEY')
  await expect(link).toHaveValue(/#\/run\//)
  expect(contentOf(await link.inputValue())).not.toContain(SECRET)
  expect(await violations(page)).toEqual([])
  await page.getByRole('checkbox', { name: /^Include these secrets/ }).check()
  await expect(async () => expect(contentOf(await link.inputValue())).toContain(SECRET)).toPass()
  await shoot(page, 'share')
})

test('[PG22] a run replays with a stand-in for its secret', async ({ page, context }) => {
  await openLesson(page)
  await typeAtStart(page, `API_KEY = "${SECRET}"; print(API_KEY)\n`)
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
  await servicesReady(page, 'orders', 'payments')
  await page.locator('article a[data-request="Show an order"]').first().click()
  await expect(page.getByText(/^200 OK/).first()).toBeVisible(SLOW)
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await button(page, 'Copy a link to this moment').click()
  await expect(page.getByRole('dialog', { name: 'Include your secrets in this link?' })).toContainText('API_KEY')
  expect(await violations(page)).toEqual([])
  await shoot(page, 'question')
  await button(page, 'Leave them out').click()
  await expect(page.getByText(/^Link copied/)).toBeVisible()
  const link = await page.evaluate(() => navigator.clipboard.readText())
  expect(contentOf(link)).not.toContain(SECRET)
  await page.goto(link)
  await expect(page.getByRole('region', { name: 'Shared run' })).toContainText(
    'This is a replay with placeholders',
    SLOW,
  )
})
