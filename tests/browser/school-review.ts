import { violations } from './axe.ts'
import { LAPTOP, PHONE } from './page.ts'
import { expect, type Page } from './test.ts'

/**
 * Checks a page on a phone in the dark theme, and on a laptop in the light one. With SCHOOL_SCREENSHOTS, saves pictures
 * of both into that folder.
 */
export async function review(page: Page, name: string): Promise<void> {
  const folder = process.env['SCHOOL_SCREENSHOTS']
  for (const size of [PHONE, LAPTOP]) {
    await page.setViewportSize(size)
    const colorScheme = size === PHONE ? 'dark' : 'light'
    await page.emulateMedia({ colorScheme })
    // A certificate to print has no theme.
    await expect(page.locator(`html:not([data-theme]), html[data-theme=${colorScheme}]`)).toBeAttached()
    const fullPage = !(await page.getByRole('dialog').last().isVisible())
    if (folder) await page.screenshot({ path: `${folder}/${name}-${size.width}.png`, animations: 'disabled', fullPage })
    expect.soft(await violations(page), name).toEqual([])
    expect.soft(await page.evaluate(() => document.documentElement.scrollWidth), name).toBeLessThanOrEqual(size.width)
  }
}
