import { violations } from './axe.ts'
import { allowCalmStart } from './calm-start.ts'
import { codeArea, editorReady, LAPTOP, openLesson, PHONE, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'

test.use({ viewport: LAPTOP })
test.describe.configure({ timeout: 240_000 })

const FIRST = './#/lesson/01-rest-apis/01-first-endpoint'
const PROJECT = './#/lesson/01-rest-apis/20-project-1'
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const link = (page: Page, name: string) => page.getByRole('article').getByRole('link', { name }).first()
const note = (page: Page) => page.getByRole('status', { name: 'New on the page' })
const timeBar = (page: Page) => page.getByRole('region', { name: 'Virtual time' })
const stepBar = (page: Page) => page.getByRole('navigation', { name: 'Current step' })

async function begin(page: Page): Promise<void> {
  await allowCalmStart(page)
  await page.goto(FIRST)
  await stepBar(page).waitFor()
}

/** The names of everything in view that can be pressed, typed into or dragged. */
const listControls = (page: Page): Promise<string[]> =>
  page
    .locator('a[href], button, input, select, textarea, summary, [tabindex="0"], [role=textbox], [role=slider]')
    .filter({ visible: true })
    .evaluateAll((all) =>
      all
        .filter((one) => one.getBoundingClientRect().top < innerHeight)
        .map((one) => one.ariaLabel ?? one.textContent.trim()),
    )

async function writeEndpoint(page: Page): Promise<void> {
  await codeArea(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.insertText('app.get("/orders")(lambda: {"orders": ORDERS})')
}

test('[U83] [U84] [U85] [U86] a newcomer meets each control when the lesson needs it, and keeps it', async ({
  page,
}) => {
  await begin(page)
  await editorReady(page)
  const controls = await listControls(page)
  expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(15)
  await expect(page.locator('[aria-current=step]')).toBeInViewport({ ratio: 1 })
  const written = await page.locator('[data-step=list-the-orders]').boundingBox()
  expect(written!.y + written!.height).toBeLessThan(2 * LAPTOP.height - 100)
  expect(await violations(page)).toEqual([])

  await button(page, 'Run').click()
  await expect(note(page)).toContainText('Your lab')
  await link(page, 'ask whether it is healthy').click()
  await expect(page.getByRole('tabpanel').getByText('200 OK')).toBeVisible(SLOW)
  await expect(page.getByRole('tab')).toHaveText([/^Requests/])

  await expect(button(page, 'Check step 2')).toBeVisible()
  await stepBar(page).getByRole('button', { name: 'Step 2 of 6' }).click()
  await expect(page.locator('[aria-current=step]')).toBeInViewport({ ratio: 1 })
  await expect(button(page, 'Check step 2')).toBeHidden()
  await writeEndpoint(page)
  await button(page, 'Check this step').click()
  await expect(page.getByRole('banner')).toContainText('3 of 5 checks', SLOW)
  await expect(stepBar(page)).toContainText('Step 3 of 6')
  await expect(timeBar(page)).toBeHidden()

  await link(page, 'the logs').evaluate((element) => element.scrollIntoView({ block: 'center' }))
  await expect(page.getByRole('tab')).toHaveText([/^Requests/, /^Logs/, /^Checks/])
  await page.setViewportSize({ width: 820, height: 1180 })
  await expect(page.getByRole('separator', { name: 'Height of the text and the lab' })).toBeAttached()
  await link(page, 'cut the network').evaluate((element) => element.scrollIntoView({ block: 'center' }))
  await expect(timeBar(page)).toBeVisible()
  await page.setViewportSize(LAPTOP)
  await expect(page.getByRole('separator', { name: 'Height of the code' })).toBeAttached()
  await editorReady(page)
  await expect(timeBar(page)).toBeVisible()
  expect(await violations(page)).toEqual([])

  await page.reload()
  await expect(timeBar(page)).toBeVisible()
  await expect(page.getByRole('tab')).toHaveText([/^Requests/, /^Logs/, /^Checks/])
  await expect(page.getByRole('banner')).toContainText('3 of 5 checks')
})

test('[U83] one switch shows everything, and the palette and the keys reach what is hidden', async ({ page }) => {
  await begin(page)
  await editorReady(page)
  await button(page, 'Show everything').click()
  for (const name of ['Check', 'Solution', 'Watch', 'File tree', 'Play']) await expect(button(page, name)).toBeVisible()
  await expect(page.getByRole('tab', { name: 'Traces' })).toBeVisible()
  await button(page, 'Show everything').click()
  await expect(timeBar(page)).toBeHidden()
  await expect(page.getByRole('tab')).toHaveCount(0)

  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('searchbox').fill('Metrics')
  await page.getByRole('menuitem', { name: /^View\s*Metrics/ }).click()
  await expect(page.getByRole('tab', { name: 'Metrics', selected: true })).toBeVisible()
})

test('[U83] whoever begins further on has the usual controls, in the first lesson too', async ({ page }) => {
  await allowCalmStart(page)
  await openLesson(page, './#/lesson/01-rest-apis/02-errors')
  await page.goto(FIRST)
  await expect(page.getByRole('heading', { name: 'Your first endpoint', level: 1 })).toBeVisible()
  await expect(timeBar(page)).toBeVisible()
  await expect(button(page, 'Show everything')).toBeHidden()
})

test('[U86] the end of a stage says what works, and leads to the next', async ({ page }) => {
  await openLesson(page, PROJECT)
  const step = page.locator('[data-step=accept-a-repeat]')
  await step.getByRole('button', { name: 'Show me how' }).click()
  await button(page, 'Show the solution').click()
  await button(page, 'Use this solution').click()
  await page.getByText('Your files now contain the solution').waitFor()
  await step.getByRole('button', { name: 'Check this step' }).click()
  await expect(page.getByRole('banner')).toContainText('1 of 11 checks', SLOW)
  await page.locator('[data-step=store-a-concert]').getByRole('button', { name: 'Check this step' }).click()
  const end = page.getByRole('note', { name: 'Finished: Stage 1: Add a concert' })
  await expect(end).toContainText('Staff can add a valid concert once', SLOW)
  await end.getByRole('button', { name: 'Stage 2: Write the two lists' }).click()
  await expect(page.getByRole('heading', { name: 'Stage 2: Write the two lists' })).toBeFocused()
})

test.describe('on a tablet', () => {
  test.use({ viewport: { width: 820, height: 1180 }, hasTouch: true, isMobile: true })

  test('[U87] a project has its title, its map and 80 columns of code', async ({ page }) => {
    await openLesson(page, PROJECT)
    const title = page.getByRole('heading', { level: 1 })
    expect(await title.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0)
    await expect(page.getByRole('button', { name: /^Service api/ })).toBeInViewport({ ratio: 1 })
    await codeArea(page).click()
    await page.keyboard.press('ControlOrMeta+Home')
    await page.keyboard.insertText(`${'#'.repeat(80)}\n`)
    await expect(page.getByTestId('editor').getByText('#'.repeat(80))).toBeInViewport({ ratio: 0.999 })
    expect(await violations(page)).toEqual([])
  })
})

test.describe('on a phone', () => {
  test.use({ viewport: PHONE, hasTouch: true, isMobile: true })

  test('[U88] code wraps, and is checked from where it is written', async ({ page }) => {
    await begin(page)
    await button(page, 'Run').click()
    await link(page, 'ask whether it is healthy').click()
    await expect(page.getByRole('tabpanel').getByText('200 OK')).toBeVisible(SLOW)
    await button(page, 'Code').click()
    await editorReady(page)
    await writeEndpoint(page)
    await expect(page.getByTestId('editor').locator('.view-line').last()).toBeVisible()
    const ends = await page
      .locator('.view-line > span')
      .evaluateAll((lines) => lines.map((line) => line.getBoundingClientRect().right))
    expect(Math.max(...ends)).toBeLessThanOrEqual(PHONE.width)
    await button(page, 'Check step 2').click()
    await expect(page.getByText('This step is done')).toBeVisible(SLOW)
  })
})

for (const size of [LAPTOP, PHONE])
  test(`[D43] [U80] after the hint, help unfolds a step's directions, at ${size.width} px`, async ({ page }, info) => {
    await page.setViewportSize(size)
    await page.goto(FIRST)
    const directions = page.getByText('add an endpoint like')
    await button(page, 'Check this step').click()
    await button(page, 'Show the hint').filter({ visible: true }).first().click(SLOW)
    await expect(directions).toBeHidden()
    await button(page, 'Show the directions').filter({ visible: true }).first().click()
    await expect(directions).toBeInViewport({ ratio: 1 })
    await page.screenshot({ path: info.outputPath('directions.png') })
  })
