import { reflowProblems } from './audit.ts'
import { violations } from './axe.ts'
import { LAPTOP, PHONE } from './page.ts'
import { expect, test, type Page } from './test.ts'

/** Audits the page on a phone and on a laptop, and keeps a picture of each. */
export async function look(page: Page, name: string): Promise<void> {
  expect.soft(await violations(page), name).toEqual([])
  for (const [size, viewport] of Object.entries({ PHONE, LAPTOP })) {
    await page.setViewportSize(viewport)
    expect.soft(await reflowProblems(page), `${name}, ${size}`).toEqual([])
    await page.screenshot({ path: test.info().outputPath(`${name}-${size}.png`), fullPage: true })
  }
}
