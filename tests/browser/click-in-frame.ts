import { SLOW } from './page.ts'
import { expect, type Locator } from './test.ts'

/**
 * Clicks in a sandboxed frame, which has a process of its own. Chromium sends it no mouse events until it has been
 * drawn, and Playwright does not notice a click that went astray. So first wait until the element feels the pointer.
 */
export async function clickInFrame(target: Locator): Promise<void> {
  await expect(async () => {
    await target.hover()
    expect(await target.evaluate((element) => element.matches(':hover'))).toBe(true)
  }).toPass(SLOW)
  await target.click()
}
