import { violations } from '../axe.ts'
import { cutOff } from '../cut-off.ts'
import { chooseLayout, DESKTOP, editorReady, PHONE } from '../page.ts'
import { expect, type Page } from '../test.ts'

const SMALL = { width: 1024, height: 768 }

/** Soft assertions let one run report all findings. */
const look = expect.configure({ soft: true })

async function expectWhole(page: Page, where: string): Promise<void> {
  await look.poll(() => cutOff(page), { message: where, timeout: 3000 }).toEqual([])
}

async function expectAccessible(page: Page, where: string): Promise<void> {
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme)
    look(await violations(page, { onlyColours: colorScheme === 'dark' }), `${where}, ${colorScheme}`).toEqual([])
  }
}

/** Opens hints and answers, and shows all tabs of the text. Returns a function that folds them again. */
async function unfold(page: Page): Promise<() => Promise<void>> {
  const setOpen = (isOpen: boolean) =>
    page.locator('article details').evaluateAll((all: HTMLDetailsElement[], open) => {
      for (const hint of all) hint.open = open
    }, isOpen)
  await setOpen(true)
  const style = await page.addStyleTag({ content: 'article .tabs > .tab { display: block !important }' })
  return async () => {
    await setOpen(false)
    await style.evaluate((element: Element) => element.remove())
  }
}

/**
 * [U17] Expects that the open lesson is seen whole at 1440, 1024 and 390 px, and is accessible in both themes. It
 * leaves the window at the size of a phone.
 */
export async function auditSizes(page: Page): Promise<void> {
  await page.setViewportSize(DESKTOP)
  await editorReady(page)
  await expect(page.getByRole('button', { name: /^(Service|Function|Deployment) / }).first()).toBeVisible()
  const fold = await unfold(page)
  await expectWhole(page, '1440 px')
  await expectAccessible(page, '1440 px')

  await page.setViewportSize(SMALL)
  await expectWhole(page, '1024 px')
  await chooseLayout(page, 'Watch')
  await expectWhole(page, '1024 px, Watch')

  await page.setViewportSize(PHONE)
  for (const sheet of ['Code', 'Lab', 'Lesson']) {
    await page.getByRole('navigation').getByRole('button', { name: sheet, exact: true }).click()
    if (sheet === 'Code') await editorReady(page)
    await expectWhole(page, `390 px, ${sheet}`)
  }
  await expectAccessible(page, '390 px')
  await page.emulateMedia({ colorScheme: 'light' })
  await fold()
}
