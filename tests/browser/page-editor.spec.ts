import { axeOn } from './axe.ts'
import { expect, test, type Locator } from './test.ts'
import { code, codeArea, holdSandbox, openLesson, replaceFile } from './page.ts'

/** Returns a widget's background colour: its own, or that of the box that it fills. */
const ground = (widget: Locator): Promise<string> =>
  widget.evaluate((element) => {
    for (let at: Element | null = element; at !== null; at = at.parentElement) {
      const { backgroundColor } = getComputedStyle(at)
      if (!/^rgba\(.*, 0\)$/.test(backgroundColor)) return backgroundColor
      if (at.matches('.context-view, .overflowingContentWidgets, .monaco-editor')) break
    }
    return 'none'
  })

test.beforeEach(({ context }) => holdSandbox(context))

for (const [colorScheme, surface] of [
  ['light', 'rgb(255, 255, 255)'],
  ['dark', 'rgb(19, 21, 25)'],
] as const) {
  test(`[U4] what the editor opens over the code can be read: ${colorScheme}`, async ({ page }) => {
    await page.emulateMedia({ colorScheme })
    await openLesson(page)
    await codeArea(page).click({ button: 'right' })
    const menu = page.locator('.monaco-menu')
    await expect(menu.getByText('Copy')).toBeVisible()
    expect(await ground(menu)).toBe(surface)
    const { violations } = await (await axeOn(page)).include('.shadow-root-host').withRules('color-contrast').analyze()
    expect(violations).toEqual([])
    await page.keyboard.press('Escape')
    await expect(menu).toHaveCount(0)
    await page.keyboard.press('ControlOrMeta+f')
    const find = page.locator('.monaco-editor .find-widget.visible')
    await expect(find).toBeVisible()
    expect(await ground(find)).toBe(surface)
    await page.keyboard.press('Escape')
    // The click may have left the cursor in a comment, which has no suggestions.
    await page.keyboard.press('ControlOrMeta+End')
    await page.keyboard.press('Control+Space')
    const list = page.locator('.suggest-widget.visible')
    await expect(list.getByRole('option').first()).toBeVisible()
    expect(await ground(list)).toBe(surface)
    const inList = await (await axeOn(page)).include('.suggest-widget').withRules('color-contrast').analyze()
    expect(inList.violations).toEqual([])
  })
}

test('[U19] Alt+Z lets long lines of code go on in the next one, and back', async ({ page }) => {
  await openLesson(page)
  await replaceFile(page, `x = "${'a'.repeat(300)}"`)
  const lines = code(page).locator('.view-line')
  await expect(lines).toHaveCount(1)
  await page.keyboard.press('Alt+z')
  await expect(lines).not.toHaveCount(1)
  await page.keyboard.press('Alt+z')
  await expect(lines).toHaveCount(1)
})
