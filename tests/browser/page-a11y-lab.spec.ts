import { labelProblems, listen, REFLOWED, reflowProblems, spacingProblems, tabProblems, ZOOMED } from './audit.ts'
import { violations } from './axe.ts'
import { chooseLayout, holdSandbox, LAPTOP, LESSON, openLesson, openPanel, servicesReady, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'

/** A running lab, for people who use a screen reader, the keyboard or zoom (docs/teaching/ACCESSIBILITY.md). */
test.use({ viewport: LAPTOP, reducedMotion: 'reduce', actionTimeout: 30_000 } as object)
test.describe.configure({ timeout: 480_000 })

const PANELS = [
  'Requests',
  'Traces',
  'Metrics',
  'Logs',
  'Events',
  'Faults',
  'Checks',
  'Terminal',
  'Preview',
  'Experiment',
]

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first()
const link = (page: Page, name: string) => page.getByRole('article').getByText(name, { exact: true }).first()

test('[U43] a screen reader is told what happens in a lab, once, and nothing while time passes', async ({ page }) => {
  await openLesson(page)
  const heard = await listen(page)
  let count = 0
  /** Waits until exactly this has been said since the last call, in any order and grouping. */
  const expectSaid = async (...sentences: (string | RegExp)[]) => {
    const news = async () =>
      (await heard())
        .slice(count)
        .flatMap((words) => words.replace(/(\w+) and (\w+) came up/, '$1 came up. $2 came up').split(/(?<=\.) /))
    const wanted = sentences.map((one) => (typeof one === 'string' ? one : expect.stringMatching(one)))
    await expect.poll(news, SLOW).toEqual(expect.arrayContaining(wanted))
    expect(await news()).toHaveLength(sentences.length)
    count = (await heard()).length
  }
  await button(page, 'Run').click()
  await expectSaid('Lab starting.', 'Lab running.', 'orders came up.', 'payments came up.')
  await link(page, 'show an order').click()
  await expectSaid('Status 200 for GET /orders/o-1.', 'Done: Run it')

  const strip = page.getByRole('slider', { name: 'Moment of virtual time' })
  await strip.focus()
  const clock = async () => Number(await strip.getAttribute('aria-valuemax'))
  const [began, value] = [await clock(), await strip.getAttribute('aria-valuenow')]
  await expect.poll(clock).toBeGreaterThan(began + 2000)
  expect([await strip.getAttribute('aria-valuenow'), await strip.getAttribute('aria-valuetext')]).toEqual([
    value,
    'now, running',
  ])
  await expectSaid()

  await page.getByRole('button', { name: /^Service payments/ }).click()
  await page.getByRole('button', { name: /^Crash/ }).click()
  await page.keyboard.press('Escape')
  await expectSaid('payments crashed.')

  // From here on, the lab and the text are never in view together.
  await page.setViewportSize(ZOOMED)
  await button(page, 'Lesson').click()
  await link(page, 'Slow down the link to payments').click()
  await expectSaid(/^Fault injected: 3 s latency, orders to payments\.$/)
  await button(page, 'Lesson').click()
  await button(page, 'Check').click()
  await expectSaid(
    'Checking your code.',
    /^Failed: When payments is slow/,
    /^Check result: passed \d+, failed \d+\.$/,
    /^Points: \d+ out of \d+\.$/,
  )
})

async function auditPanels(page: Page, panels: readonly string[]): Promise<void> {
  for (const [size, viewport] of Object.entries({ LAPTOP, ZOOMED, REFLOWED })) {
    await page.setViewportSize(viewport)
    if (viewport !== LAPTOP) await button(page, 'Lab').click()
    for (const panel of panels) {
      const where = `${panel}, ${size}`
      await openPanel(page, panel)
      await expect(
        page
          .getByRole('tabpanel')
          .first()
          .getByRole('status', { name: /loading/i }),
      ).toHaveCount(0)
      expect.soft(await reflowProblems(page), where).toEqual([])
      if (viewport === LAPTOP) {
        expect.soft(await violations(page), where).toEqual([])
        expect.soft(await labelProblems(page), `${where}, labels`).toEqual([])
        // The row of tabs scrolls, but without a scroll bar, which the report says.
        const lost = (await spacingProblems(page)).filter((one) => !/cut off by div\._list_/.test(one))
        expect.soft(lost, `${where}, spacing`).toEqual([])
      }
      await page.getByRole('tablist', { name: 'Panels' }).getByRole('tab', { selected: true }).focus()
      expect.soft(await tabProblems(page, ':has(> * > [role=tablist])'), `${where}, Tab`).toEqual([])
    }
  }
}

test('[U43] each panel of a running lab works by keyboard, zoomed, and with wider text spacing', async ({ page }) => {
  await openLesson(page)
  await button(page, 'Run').click()
  await servicesReady(page, 'orders', 'payments')
  await link(page, 'show an order').click()
  await expect(page.getByTestId('response-status')).toBeVisible(SLOW)
  await button(page, 'Check').click()
  await expect(page.getByText(/of \d+ checks pass/).first()).toBeVisible(SLOW)
  await button(page, 'Pause').click()
  expect.soft(await tabProblems(page), 'Write').toEqual([])
  await chooseLayout(page, 'Watch')
  await auditPanels(page, PANELS)
})

for (const [lesson, panel] of [
  ['03-event-driven/04-outbox', 'Bus'],
  ['02-one-to-many/06-database', 'Database'],
  ['06-serverless/05-cost', 'Cost'],
  ['07-models/01-serving', 'Models'],
] as const) {
  test(`[U43] the same holds for ${panel}`, async ({ page }) => {
    await page.goto(`./#/lesson/${lesson}`)
    await button(page, 'Run').waitFor()
    await page.locator('article a[data-request]').first().click()
    await expect(page.getByTestId('response-status')).toBeVisible(SLOW)
    await button(page, 'Pause').click()
    await chooseLayout(page, 'Watch')
    await auditPanels(page, [panel])
  })
}

for (const viewport of [ZOOMED, REFLOWED]) {
  test(`[U43] at ${viewport.width}x${viewport.height}, a link brings its response into view`, async ({ page }) => {
    await page.setViewportSize(viewport)
    await page.goto(LESSON)
    await button(page, 'Run').waitFor()
    expect.soft(await reflowProblems(page)).toEqual([])
    await link(page, 'show an order').press('Enter')
    await expect(page.getByTestId('response-status')).toBeInViewport({ ratio: 1, ...SLOW })
    if (viewport === ZOOMED) await expect(page.getByTestId('response-body')).toBeInViewport()
    // The focus has followed the link, so the next stop is the panel.
    await page.keyboard.press('Tab')
    await expect(page.getByRole('tab', { name: /^Requests/ })).toBeFocused()
    expect.soft(await violations(page)).toEqual([])
    expect.soft(await tabProblems(page), 'Lab').toEqual([])
    await page.getByRole('button', { name: 'Previous event' }).click()
    await expect(page.getByRole('button', { name: 'Back to now' })).toBeVisible()
    for (const sheet of ['Code', 'Lesson']) {
      await button(page, sheet).click()
      if (sheet === 'Code') await expect(page.locator('.view-line').first()).toBeInViewport()
      expect.soft(await reflowProblems(page), sheet).toEqual([])
      expect.soft(await tabProblems(page), sheet).toEqual([])
    }
    await page.keyboard.press('?')
    await expect(page.getByRole('dialog')).toBeVisible()
    expect.soft(await tabProblems(page), 'Shortcuts').toEqual([])
  })
}

test('[U43] the only shortcut without a modifier can be turned off', async ({ page }) => {
  await holdSandbox(page)
  await openLesson(page)
  await page.keyboard.press('?')
  await page.getByRole('checkbox', { name: 'Open this list with the ? key' }).uncheck()
  await page.reload()
  await openLesson(page)
  await page.keyboard.press('?')
  // An open dialog would swallow this key.
  await page.keyboard.press('ControlOrMeta+k')
  await expect(page.getByRole('searchbox', { name: /^Search commands/ })).toBeVisible()
  await expect(page.getByRole('heading', { name: 'Keyboard shortcuts' })).toHaveCount(0)
})

test('[U43] the editor names the key that lets a screen reader read its code, and remembers it', async ({ page }) => {
  await holdSandbox(page)
  await openLesson(page)
  const editor = page.getByRole('textbox', { name: /^Code\./ })
  await expect(editor).toHaveAccessibleName(/Alt\+Shift\+F1 for screen reader mode/)
  await editor.focus()
  await page.keyboard.press('Alt+Shift+F1')
  await expect(editor).toContainText('FastAPI')
  await page.reload()
  await editor.focus()
  await page.keyboard.press('ArrowDown')
  await expect(editor).toContainText('FastAPI')
})
