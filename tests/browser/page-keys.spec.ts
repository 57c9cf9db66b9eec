import { expect, test } from './test.ts'
import { codeArea, holdSandbox, LESSON, openLesson, replaceFile, SLOW, typeAtStart } from './page.ts'

let releaseSandbox: () => void
test.beforeEach(async ({ context }) => {
  releaseSandbox = await holdSandbox(context)
})

test('? lists every key, and typing a question mark into the code does not', async ({ page }) => {
  await openLesson(page)
  await codeArea(page).click()
  await page.keyboard.type('?')
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await page.getByRole('banner').click({ position: { x: 400, y: 10 } })
  await page.keyboard.press('?')
  const keys = page.getByRole('dialog', { name: 'Keyboard shortcuts' })
  for (const action of ['Run the lab', 'Check my work', 'Command palette', 'Next pane', 'Compare with the solution']) {
    await expect(keys.getByText(action)).toBeVisible()
  }
  // The next shortcut works at once, even while the list fades out.
  await page.keyboard.press('Escape')
  await page.keyboard.press('ControlOrMeta+k')
  await expect(page.getByRole('searchbox', { name: 'Search commands, files and lessons' })).toBeFocused()
})

test('the palette finds by words in any order, and does what it says', async ({ page }) => {
  await openLesson(page)
  await page.keyboard.press('ControlOrMeta+k')
  await expect(page.getByRole('searchbox')).toBeFocused()
  await page.keyboard.type('logs')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('dialog')).toHaveCount(0)
  await expect(page.getByRole('tab', { name: /Logs/ })).toHaveAttribute('aria-selected', 'true')
  await page.keyboard.press('ControlOrMeta+k')
  await expect(page.getByRole('searchbox')).toBeFocused()
  await page.keyboard.type('file new')
  await expect(page.getByRole('menuitem', { name: /New file/ })).toBeVisible()
})

test('the whole way by keyboard: from the index into a lesson, through its panes, into the code', async ({ page }) => {
  await page.goto('./')
  await page.getByRole('link', { name: /timeout for every call/ }).focus()
  await page.keyboard.press('Enter')
  await expect(page).toHaveURL(/#\/lesson\/04-resilience\/01-timeouts$/)
  await expect(page.locator('.monaco-editor .view-line').first()).toBeVisible()
  const pane = () =>
    page.evaluate(() => document.activeElement?.closest('[data-pane]')?.getAttribute('data-pane') ?? '')
  const seen: string[] = []
  for (let i = 0; i < 4; i++) {
    await page.keyboard.press('F6')
    seen.push(await pane())
  }
  expect(seen).toEqual(['code', 'panels', 'time', 'prose'])
})

test('[U3] Tab goes from the heading through text, code and lab, and types nothing on its way', async ({ page }) => {
  await page.goto('./')
  await page.getByRole('link', { name: /timeout for every call/ }).focus()
  await page.keyboard.press('Enter')
  await expect(page.locator('.monaco-editor .view-line').first()).toBeVisible()
  await expect(page.getByRole('heading', { name: 'A timeout for every call', level: 2 })).toBeFocused()
  const place = () =>
    page.evaluate(() => {
      const at = document.activeElement
      return at?.closest('article')
        ? 'text'
        : at?.closest('section[aria-label="Code"]')
          ? 'code'
          : at?.closest('[data-pane="panels"]')
            ? 'lab'
            : at?.textContent === 'Check'
              ? 'Check'
              : ''
    })
  const seen: string[] = []
  while (seen.at(-1) !== 'lab' && seen.length < 120) {
    await page.keyboard.press('Tab')
    seen.push(await place())
  }
  const places = seen.filter((one) => one !== '')
  expect(places.filter((one, i) => one !== places[i - 1])).toEqual(['text', 'Check', 'code', 'lab'])
  await expect(page.getByRole('img', { name: 'edited' })).toHaveCount(0)
})

test('[U3] Tab indents what is being written, and leaves the editor after Escape, as the line under it says', async ({
  page,
}) => {
  // While the sandbox loads, the line reports that instead.
  releaseSandbox()
  await openLesson(page)
  const words = page.getByText('Esc, then Tab leaves the editor')
  await expect(words).toBeHidden()
  await typeAtStart(page, '#')
  await expect(words).toBeVisible(SLOW)
  await page.keyboard.press('Tab')
  const first = page.locator('.view-line').first()
  await expect(first).toHaveText(/^#\s+"""/)
  const line = await first.innerText()
  await page.keyboard.press('Escape')
  await page.keyboard.press('Tab')
  await expect(words).toBeHidden()
  expect(await first.innerText()).toBe(line)
  expect(await page.evaluate(() => document.activeElement!.closest('.monaco-editor'))).toBeNull()
})

test('Enter indents a block even if the browser is never idle', async ({ page }) => {
  await openLesson(page)
  // The first lines have their colours once Python's rules have loaded.
  await expect(page.locator('.view-line span[class^="mtk"]:not(.mtk1)').first()).toBeVisible()
  await page.evaluate(() => {
    window.requestIdleCallback = () => 0
  })
  await replaceFile(page, `${'x = 1\n'.repeat(500)}def total():`)
  await expect(page.locator('.view-line', { hasText: 'total' })).toBeVisible()
  await page.keyboard.press('Enter')
  await page.keyboard.type('42')
  await expect(page.locator('.view-line', { hasText: '42' })).toHaveText(/^\s{4}42$/)
})

test('Escape closes a palette that has not got the focus yet', async ({ page }) => {
  await openLesson(page)
  await page.evaluate(() => {
    for (const key of [{ key: 'k', code: 'KeyK', ctrlKey: true }, { key: 'Escape' }])
      document.body.dispatchEvent(new KeyboardEvent('keydown', { ...key, bubbles: true }))
  })
  // An open palette would take this key, or block it.
  await page.keyboard.press('Alt+n')
  await expect(page.getByRole('textbox', { name: 'Path in the project' })).toBeVisible()
  await expect(page.getByRole('searchbox')).toHaveCount(0)
})

test('[U3] the keys of the page work after the editor has searched', async ({ page }) => {
  await openLesson(page)
  await codeArea(page).click()
  await page.keyboard.press('ControlOrMeta+f')
  await expect(page.locator('.find-widget.visible')).toBeVisible()
  await page.keyboard.press('ControlOrMeta+k')
  await expect(page.getByRole('searchbox')).toBeFocused()
  // An open dialog of the page does block shortcuts.
  await page.keyboard.press('Alt+n')
  await expect(page.getByRole('textbox', { name: 'Path in the project' })).toHaveCount(0)
  await page.keyboard.press('Escape')
  await expect(page.getByRole('dialog', { name: 'Command palette' })).toHaveCount(0)
  await page.keyboard.press('Escape')
  await expect(page.locator('.find-widget.visible')).toHaveCount(0)
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByRole('tab', { name: /Checks/ })).toHaveAttribute('aria-selected', 'true')
  await expect(page.getByRole('img', { name: 'edited' })).toHaveCount(0)
})

test('pane sizes and the theme are remembered', async ({ page }) => {
  await openLesson(page)
  const handle = page.getByRole('separator', { name: 'Width of the lesson text' })
  const width = async () => (await page.locator('#pane-prose').boundingBox())?.width ?? 0
  const before = await width()
  await handle.focus()
  for (let i = 0; i < 3; i++) await page.keyboard.press('ArrowRight')
  const wider = await width()
  expect(wider).toBeGreaterThan(before + 20)
  await page.keyboard.press('Alt+t')
  await page.keyboard.press('Alt+t')
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
  await page.goto('./')
  await page.goto(LESSON)
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
  await expect.poll(width).toBeGreaterThan(before + 20)
})
