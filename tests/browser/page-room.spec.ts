import { expect, test, type Locator, type Page } from './test.ts'
import {
  chooseInMenu,
  chooseLayout,
  code,
  codeArea,
  editorReady,
  holdSandbox,
  LAPTOP,
  LESSON,
  openFile,
  openLesson,
  openPanel,
  PHONE,
  replaceFile,
  SLOW,
} from './page.ts'

/** A lesson that opens in Watch. */
const BUS = './#/lesson/03-event-driven/03-dead-letters'

const editor = (page: Page) => page.getByTestId('editor')
const map = (page: Page) => page.getByRole('region', { name: 'Service map' })
const tabs = (page: Page) => page.getByRole('tablist', { name: 'Panels' })
const boxOf = async (part: Locator) => (await part.boundingBox())!
test.use({ viewport: LAPTOP })

test('[U9] the lab is below the code on a laptop, and beside it on a monitor', async ({ page }) => {
  await holdSandbox(page)
  await openLesson(page)
  await openPanel(page, 'Requests')
  const [above, below] = [await boxOf(editor(page)), await boxOf(page.getByRole('tabpanel'))]
  expect(below.y).toBeGreaterThan(above.y + above.height)
  expect(below.width).toBeGreaterThan(480)
  expect(below.height).toBeGreaterThan(220)
  await page.setViewportSize({ width: 1920, height: 1080 })
  await expect.poll(async () => (await boxOf(editor(page))).height).toBeGreaterThan(800)
  const beside = await boxOf(editor(page))
  expect((await boxOf(map(page))).x).toBeGreaterThanOrEqual(beside.x + beside.width)
})

/** The numbers of the lines of code that are wholly in view. */
const linesInView = (page: Page) =>
  editor(page).evaluate((host) => {
    const { top, bottom } = host.getBoundingClientRect()
    return [...host.querySelectorAll('.line-numbers')]
      .filter((line) => line.getBoundingClientRect().top >= top && line.getBoundingClientRect().bottom <= bottom)
      .map(({ textContent }) => Number(textContent))
  })
const lineCount = async (page: Page) => (await linesInView(page)).length

test('[U50] Write shows 24 lines, and the lab rises only while the learner turns to it', async ({ page }) => {
  await openLesson(page, './#/lesson/01-rest-apis/03-idempotent-methods')
  const panelHeight = async () => (await boxOf(page.getByRole('tabpanel'))).height
  await expect.poll(() => lineCount(page)).toBeGreaterThanOrEqual(24)
  await page.locator('article a[data-request]').first().click()
  await expect(page.getByTestId('response-body')).toBeInViewport(SLOW)
  expect(await panelHeight()).toBeGreaterThan(220)
  await codeArea(page).click()
  await expect.poll(() => lineCount(page)).toBeGreaterThanOrEqual(24)
  await expect(page.getByRole('heading', { name: /^\d{3} / })).toBeInViewport({ ratio: 1 })
  await expect(page.getByTestId('response-body')).toBeInViewport({ ratio: 1 })

  await page.keyboard.press('Alt+r')
  await expect.poll(panelHeight).toBeGreaterThan(220)
  await page.keyboard.type('#')
  await expect.poll(() => lineCount(page)).toBeGreaterThanOrEqual(24)
  await openPanel(page, 'Logs')
  await expect.poll(panelHeight).toBeGreaterThan(220)

  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('menuitem', { name: 'Keep the lab open while I write' }).click()
  await codeArea(page).click()
  await page.keyboard.type('#')
  expect(await panelHeight()).toBeGreaterThan(220)
})

test('[U51] a lesson opens at its task, and an edited file at its top', async ({ page }) => {
  await holdSandbox(page)
  await openLesson(page, './#/lesson/01-rest-apis/01-first-endpoint')
  await expect.poll(() => linesInView(page)).toEqual(expect.arrayContaining([30, 37, 38]))
  await codeArea(page).click()
  await page.keyboard.type('#')
  await page.reload()
  await editorReady(page)
  await expect.poll(() => linesInView(page)).toContain(1)
})

test('[U52] a typo in compose.yaml leaves the code its room, and the list of keys unfolds', async ({ page }) => {
  await holdSandbox(page)
  await openLesson(page)
  await openFile(page, 'compose.yaml')
  await replaceFile(page, `services:\n  db:\n    image: redis\n    depend_on: []\n${'#\n'.repeat(40)}`)
  const notice = page.getByRole('alert').filter({ hasText: 'Did you mean depends_on?' })
  await expect(notice).toBeVisible()
  await page.keyboard.press('ControlOrMeta+Home')
  await expect.poll(() => lineCount(page)).toBeGreaterThanOrEqual(19)
  await expect(notice.getByText('ulimits')).not.toBeInViewport()
  await notice.getByRole('button', { name: 'Show all' }).click()
  await expect(notice.getByText('ulimits')).toBeInViewport()
})

test('[U9] a boundary can be dragged, and dragging it over the code changes to Watch', async ({ page }) => {
  await holdSandbox(page)
  await openLesson(page)
  const boundary = page.getByRole('separator', { name: 'Height of the code' })
  const dragTo = async (y: number) => {
    await boundary.hover()
    await page.mouse.down()
    await page.mouse.move(800, y, { steps: 3 })
    await page.mouse.up()
  }
  await dragTo(500)
  await page.reload()
  await editorReady(page)
  expect(Math.abs((await boxOf(boundary)).y - 500)).toBeLessThan(2)
  await dragTo(60)
  await expect(editor(page)).toBeHidden()
  await chooseLayout(page, 'Write')
  expect(Math.abs((await boxOf(boundary)).y - 500)).toBeLessThan(2)
})

test('[U9] the folded text is still folded on the next visit', async ({ page }) => {
  await holdSandbox(page)
  await openLesson(page)
  await page.keyboard.press('Alt+Shift+t')
  await expect(page.getByRole('article', { name: 'Lesson text' })).toBeHidden()
  await page.goto('./')
  await page.goto(LESSON)
  await editorReady(page)
  await page.getByRole('button', { name: 'Show lesson text' }).click()
  await expect(page.getByRole('article', { name: 'Lesson text' })).toBeVisible()
  expect((await boxOf(page.getByRole('article', { name: 'Lesson text' }))).width).toBeGreaterThan(350)
})

test('[U25] the layout follows the exercise, until the learner chooses one', async ({ page }) => {
  await holdSandbox(page)
  await page.goto(BUS)
  const watching = page.locator('.callout-exercise a[data-panel=bus]').first()
  await expect(tabs(page)).toBeVisible()
  await expect(editor(page)).toBeHidden()
  await page.locator('[data-step=move-it-out-of-the-way]').getByRole('button', { name: 'Show the code' }).click()
  await expect(code(page)).toBeVisible()
  await watching.click()
  await expect(editor(page)).toBeHidden()

  await chooseLayout(page, 'Write')
  await page.reload()
  await expect(code(page)).toBeVisible()
  await watching.click()
  await expect(page.getByRole('tab', { name: /^Bus/, selected: true })).toBeVisible()
  await expect(code(page)).toBeVisible()
  await page.getByRole('button', { name: 'Let each step choose the layout again' }).click()
  await expect(code(page)).toBeVisible()
  await watching.click()
  await expect(editor(page)).toBeHidden()
})

test('[U26] each part can be enlarged, and a link to a hidden part gives the room back', async ({ page }) => {
  await holdSandbox(page)
  await openLesson(page)
  await page.getByRole('button', { name: 'Show map' }).click()
  const parts = { code: editor(page), map: map(page), panel: page.getByRole('tabpanel') }
  for (const [name, part] of Object.entries(parts)) {
    await page.getByRole('button', { name: `Enlarge the ${name}` }).click()
    for (const other of Object.values(parts)) if (other !== part) await expect(other).toBeHidden()
    await expect.poll(async () => (await boxOf(part)).height).toBeGreaterThan(500)
    await page.getByRole('button', { name: `Shrink the ${name}` }).click()
    for (const other of Object.values(parts)) await expect(other).toBeVisible()
  }
  await page.getByRole('button', { name: 'Enlarge the code' }).click()
  await page.locator('article a[data-panel=checks]').click()
  await expect(page.getByRole('tab', { name: /^Checks/, selected: true })).toBeVisible()
})

test('[U27] opening a panel moves no tab, and a panel keeps what was typed into it', async ({ page }) => {
  await openLesson(page, BUS)
  await page.locator('article a[data-request]').first().click()
  await expect(page.getByRole('heading', { name: /^20\d / })).toBeVisible(SLOW)
  await openPanel(page, 'Traces')
  const filter = page.getByRole('tabpanel').locator('input').first()
  await filter.fill('orders')
  const places = () =>
    tabs(page)
      .getByRole('tab')
      .evaluateAll((all) => all.map((tab) => [tab.id, tab.getBoundingClientRect().x]))
  const before = await places()
  for (const panel of ['Experiment', 'Preview', 'Terminal', 'Events', 'Faults', 'Bus', 'Logs', 'Checks', 'Traces']) {
    await openPanel(page, panel)
    expect((await places()).slice(0, before.length), panel).toEqual(before)
  }
  await expect(filter).toHaveValue('orders')
})

for (const [lesson, address] of Object.entries({ 'two services': LESSON, 'a broker': BUS }))
  test(`[U27] no tab moves while a lesson with ${lesson} loads`, async ({ page }) => {
    await holdSandbox(page)
    // The page reads the lab when it is idle.
    await page.addInitScript(() => {
      const request = requestIdleCallback.bind(window)
      const idle = new Promise((resolve) => window.addEventListener('idle', resolve))
      window.requestIdleCallback = (...args) => (void idle.then(() => request(...args)), 0)
    })
    await page.goto(address)
    await openPanel(page, 'Requests')
    const getRow = async () => [(await boxOf(tabs(page))).x, await tabs(page).getByRole('tab').allTextContents()]
    const service = map(page).getByRole('button', { name: /^Service / })
    await expect(service).toHaveCount(0)
    const first = await getRow()
    await page.evaluate(() => window.dispatchEvent(new Event('idle')))
    await expect(service.first()).toBeVisible()
    expect(await getRow()).toEqual(first)
  })

test('`openPanel` follows a tab that moves into the menu just before the click', async ({ page }) => {
  await holdSandbox(page)
  await openLesson(page)
  await page.getByRole('tab', { name: 'Events' }).evaluate((tab) =>
    tab.addEventListener('pointerover', () => {
      tab.style.pointerEvents = 'none'
      tab.parentElement!.parentElement!.style.maxWidth = '250px'
    }),
  )
  await openPanel(page, 'Events')
  await expect(page.getByRole('tabpanel', { name: 'Events' })).toBeVisible()
  expect((await boxOf(tabs(page))).width).toBeLessThan(250)
})

test('[U28] the first lesson has neither a seed nor a choice of place, and a later one has both', async ({ page }) => {
  await holdSandbox(page)
  const controls = [page.getByLabel('seed', { exact: true }), page.getByRole('menuitem', { name: 'Where labs run' })]
  const menu = page.getByRole('button', { name: 'Menu', exact: true })
  await openLesson(page, './#/lesson/01-rest-apis/01-first-endpoint')
  await expect(page.getByRole('region', { name: 'Virtual time' })).toBeVisible()
  await menu.click()
  await expect(page.getByRole('menuitem', { name: 'Keyboard shortcuts' })).toBeVisible()
  for (const control of controls) await expect(control).toHaveCount(0)
  await page.keyboard.press('Escape')
  await page.goto('./#/lesson/04-resilience/02-retries')
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Retry')
  await menu.click()
  for (const control of controls) await expect(control).toBeVisible()
})

test('a phone has the outline, which leads from the lab to its place in the text', async ({ page }) => {
  await page.route('**/sandbox/**', () => {})
  await page.setViewportSize(PHONE)
  await page.goto(LESSON)
  await page.getByRole('button', { name: 'Lab', exact: true }).click()
  await page.getByRole('button', { name: 'Contents' }).click()
  const last = page.getByRole('menuitem').last()
  const title = (await last.innerText()).trim()
  await last.click()
  await expect(page.getByRole('article').getByRole('heading', { name: title })).toBeInViewport()
})

test('the terminal takes what is typed once its tab is pressed', async ({ page }) => {
  await openLesson(page)
  await openPanel(page, 'Terminal')
  await page.keyboard.type('help\n')
  await expect(page.getByRole('log', { name: 'Terminal' })).toContainText('restart PROCESS')
})

test('a command that is begun while the terminal loads can be finished once it has', async ({ page }) => {
  const loading = Promise.withResolvers<void>()
  await page.route('**/assets/TerminalPanel-*.js', (route) => loading.promise.then(() => route.continue()))
  await openLesson(page)
  await openPanel(page, 'Terminal')
  await page.keyboard.type('he')
  loading.resolve()
  await expect(page.getByRole('textbox', { name: 'terminal, command' })).toBeFocused()
  await page.keyboard.type('lp\n')
  await expect(page.getByRole('log', { name: 'Terminal' })).toContainText('restart PROCESS')
})

const PRIMARY = 'button[class*=primary]'

test('[U125] a milestone opens with Run as its one main action, one Check, and a header in words', async ({ page }) => {
  await holdSandbox(page)
  await openLesson(page, './#/lesson/02-one-to-many/20-project-2')
  await page.getByRole('navigation', { name: 'Current step' }).waitFor()
  await expect(page.locator(PRIMARY).filter({ visible: true })).toHaveText(['Run'])
  await expect(page.getByRole('button', { name: /^Check( step|$)/ })).toHaveCount(1)
  const labels = await page.getByRole('banner').getByRole('button').allInnerTexts()
  expect(labels).toEqual(['Contents', 'Write', 'Watch', 'Run', 'Commands', 'Menu'])
  await page.getByRole('button', { name: 'Choose what to test' }).click()
  await expect(page.getByRole('menuitem')).toHaveText([/^Check step 1/, /^Check the whole lesson/])
  await page.keyboard.press('Escape')
  const address = page.getByRole('textbox', { name: 'Address' })
  expect(await address.evaluate((field) => field.scrollWidth - field.clientWidth)).toBe(0)

  const { x } = await boxOf(page.getByRole('tab', { name: 'Traces' }))
  await expect(map(page)).toBeHidden()
  await page.getByRole('button', { name: 'Show map' }).click()
  await expect(map(page)).toBeVisible()
  expect((await boxOf(page.getByRole('tab', { name: 'Traces' }))).x).toBe(x)
})

test('[U125] [U126] a failed Check opens the failure of the earliest step, and another on a click', async ({
  page,
}) => {
  await page.goto('./#/lesson/04-resilience/02-retries')
  await page.getByRole('button', { name: 'Check', exact: true }).click()
  await expect(page.getByText('3 of 9 checks pass').first()).toBeVisible(SLOW)
  const failures = page.locator('[data-testid=check-result][data-outcome=failed]')
  const open = failures.filter({ has: page.getByRole('button', { name: 'Show the hint' }) })
  await expect(failures.getByText(/^step \d+$/)).toHaveText(['step 3', 'step 4', 'step 6', 'step 8', 'step 10'])
  await expect(open).toContainText('The waits between attempts grow exponentially')
  await expect(failures.getByRole('button')).toHaveCount(4)
  await expect(page.locator(PRIMARY).filter({ visible: true })).toHaveText(['Show the hint'])
  await failures.getByRole('heading', { name: 'A declined card' }).click()
  await expect(open).toHaveCount(1)
  await expect(open).toContainText('A declined card')

  await chooseLayout(page, 'Write')
  await expect(page.getByRole('region', { name: 'Last failure' })).toContainText('declined the card')
})

test('[U27] [U82] charts take the room of a large map, until the learner asks for the map', async ({ page }) => {
  await holdSandbox(page)
  await openLesson(page, './#/lesson/05-observability/20-project-5')
  await chooseLayout(page, 'Watch')
  await expect(
    map(page)
      .getByRole('button', { name: /^Service / })
      .first(),
  ).toBeVisible()
  const { x, y } = await boxOf(tabs(page))
  await openPanel(page, 'Metrics')
  await expect(map(page)).toBeHidden()
  expect((await boxOf(page.getByRole('tabpanel'))).height).toBeGreaterThan(560)
  expect(await boxOf(tabs(page))).toMatchObject({ x, y })
  await page.getByRole('button', { name: 'Show map' }).click()
  await openPanel(page, 'Traces')
  await expect(map(page)).toBeVisible()
})

test('[U70] the arrow on Check runs the checks of the current step alone', async ({ page }) => {
  await openLesson(page, './#/lesson/02-one-to-many/20-project-2')
  await chooseInMenu(page, 'Check step 1', 'Choose what to test')
  await expect(page.getByText('These are only the checks of “Start a second service”.')).toBeVisible(SLOW)
})
