import type { BrowserContext, Page } from '@playwright/test'

/** Runs in the page, before its scripts. */
export function haveUsualControls(): void {
  // oxlint-disable-next-line typescript/unbound-method -- It is called with its storage below.
  const { getItem } = Storage.prototype
  Storage.prototype.getItem = function (key) {
    const stored = getItem.call(this, key)
    if (!key.includes(':settings') || 'isBeginner' in window) return stored
    try {
      return JSON.stringify({ controls: 'usual', ...(JSON.parse(stored ?? '{}') as object) })
    } catch {
      return stored
    }
  }
}

/** Most tests are about a control that a beginner meets later. They begin as a learner who has the usual ones. */
export async function skipCalmStart(context: BrowserContext): Promise<void> {
  await context.addInitScript(haveUsualControls)
}

/** Call it before the page loads. */
export async function allowCalmStart(page: Page): Promise<void> {
  await page.addInitScript(() => Object.assign(window, { isBeginner: true }))
}
