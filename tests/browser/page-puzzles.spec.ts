import { reflowProblems } from './audit.ts'
import { violations } from './axe.ts'
import { holdSandbox, LAPTOP, PHONE, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'

const TABLET = { width: 820, height: 1180 }
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const history = (page: Page) => page.getByRole('list', { name: 'What has happened' }).getByRole('listitem')

async function look(page: Page, name: string): Promise<void> {
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme })
    await expect(page.locator(`html[data-theme=${colorScheme}]`)).toBeAttached()
    for (const viewport of [PHONE, TABLET, LAPTOP]) {
      await page.setViewportSize(viewport)
      expect.soft(await reflowProblems(page), `${name}, ${viewport.width}`).toEqual([])
      const path = test.info().outputPath(`${name}-${viewport.width}-${colorScheme}.png`)
      await page.screenshot({ path, fullPage: viewport !== LAPTOP, animations: 'disabled' })
    }
    expect.soft(await violations(page), `${name}, ${colorScheme}`).toEqual([])
  }
}

/** Makes moves by keyboard that do not reach the goal. */
async function miss(page: Page, ...moves: string[]): Promise<void> {
  for (const name of moves) await button(page, name).press('Enter')
  await expect(page.getByText('You have not reached the goal yet.')).toBeVisible(SLOW)
}

test('[RV9] [RV10] [RV12] a visitor makes it charge twice in their own way, and shares the moves', async ({ page }) => {
  test.slow()
  await page.goto('./#/puzzles')
  await page.getByRole('link', { name: 'Make it charge twice.' }).press('Enter')
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(
    'This service passes its tests. Make it charge twice.',
  )
  await expect(page.getByRole('region', { name: 'The code' })).toContainText('uuid4()')
  await expect(page.getByText('the bug', { exact: true })).toBeHidden()
  await look(page, 'start')

  // The bug changes the key of these retries too, but the card is charged once.
  await miss(page, 'Return 503', 'Place order o-1', 'Wait 5 s')
  await expect(button(page, 'Return 503')).toHaveAttribute('aria-pressed', 'true')
  await miss(page, 'Return 503', 'Wait 5 s', 'Wait 5 s', 'List the charges')
  await expect(history(page).first()).toContainText('{"charges":[{"card":"visa","order":"o-1"}]}')
  await button(page, 'Hint').press('Enter')
  await expect(page.getByText('Can it be wrong about that?')).toBeVisible()
  await look(page, 'trying')
  await button(page, 'Undo').press('Enter')
  await expect(history(page)).toHaveCount(6)
  await button(page, 'Start over').press('Enter')
  await expect(history(page)).toHaveCount(0)

  // The author's solution loses the bank's responses instead.
  await miss(page, 'Place order o-1')
  await button(page, 'Crash and restart orders').press('Enter')
  const solved = page.getByRole('region', { name: 'You did it, in 2 moves' })
  await expect(solved).toBeFocused(SLOW)
  await expect(solved).toContainText(/charged the card 2 times.*orders\/main\.py, line \d+key = str\(uuid4\(\)\)/)
  await expect(page.getByText('the bug', { exact: true })).toBeVisible()
  await expect(solved.getByRole('link', { name: 'Your own design' })).toHaveAttribute('href', /02-own-design$/)
  await button(page, 'Copy a link to share').press('Enter')
  const link = await page.getByRole('textbox', { name: 'Link to share' }).inputValue()
  await look(page, 'solved')
  await page.getByRole('link', { name: 'Next puzzle' }).press('Enter')
  await expect(page.getByText('7 of 10')).toBeVisible()
  await page.goto('./#/puzzles')
  await page.reload()
  await expect(page.getByRole('link', { name: /Solved$/ })).toHaveText([/charge twice/])
  await look(page, 'list')
  await page.getByRole('link', { name: /Solved$/ }).click()
  await expect(page.getByText('You have solved this puzzle before')).toBeVisible()
  await look(page, 'again')

  await page.evaluate(() => localStorage.clear())
  await page.goto(link)
  await expect(page.getByText('Somebody has sent you their 2 moves.')).toBeVisible()
  await expect(history(page)).toHaveCount(0)
  await look(page, 'shared')
  await button(page, 'Replay their moves').press('Enter')
  await expect(page.getByRole('region', { name: 'It can be done in 2 moves' })).toBeVisible(SLOW)
  await page.getByRole('link', { name: 'Puzzles', exact: true }).click()
  await expect(page.getByRole('link', { name: 'Make it charge twice.' })).not.toContainText('Solved')
})

test('[RV12] a link with other moves or another puzzle says so, and shows none of its text', async ({ page }) => {
  await holdSandbox(page)
  await page.goto(`./#/puzzles/sold-out/${encodeURIComponent('<b>free money</b>')}`)
  await expect(page.getByText('The moves in this link are incomplete')).toBeVisible()
  await expect(page.getByText('free money')).toHaveCount(0)
  await expect(button(page, 'Order one teapot')).toBeVisible()
  await page.goto('./#/puzzles/nothing')
  await expect(page.getByRole('heading', { name: 'This puzzle was not found' })).toBeVisible()
})

test("[RV11] after its hints, each puzzle's solution reaches the goal in the page too", async ({ page }) => {
  test.setTimeout(600_000)
  await page.goto('./#/puzzles/sold-out')
  for (let place = 1; place <= 10; place++) {
    await expect(page.getByText(`${place} of 10`)).toBeVisible()
    for (const name of ['Hint', 'Another hint', 'Show a solution']) await button(page, name).click()
    await expect(page.getByRole('region', { name: /^It can be done/ })).toBeVisible(SLOW)
    await page.screenshot({ path: test.info().outputPath(`${place}.png`), fullPage: true })
    await page.getByRole('link', { name: 'Next puzzle' }).click()
  }
})
