import type { BrowserContext, Page } from '@playwright/test'

/** Checks that run ahead would add a whole verdict's work to every test that edits a file. A low battery stops them. */
export async function drainBattery(context: BrowserContext): Promise<void> {
  await context.addInitScript(() => {
    const getBattery = async () => Object.assign(new EventTarget(), { charging: 'isCharging' in window, level: 0.1 })
    Object.assign(navigator, { getBattery })
  })
}

/** Call it before the page loads. */
export async function chargeBattery(page: Page): Promise<void> {
  await page.addInitScript(() => Object.assign(window, { isCharging: true }))
}
