import { test as base, type BrowserContext, type Page } from '@playwright/test'
import { drainBattery } from './battery.ts'
import { skipCalmStart } from './calm-start.ts'
import { withholdPythonHelp } from './python-help.ts'
import { SiteServers } from './site-servers.ts'

export { expect, type Locator, type Page, type Request } from '@playwright/test'

export interface Slowness {
  /** How many times slower the processor seems to a page: SLOWDOWN=4 in the environment. */
  slowdown: number
}

/**
 * Playwright's `test`, on the site that sites.ts gives the spec, without the editor's help for Python or a beginner's
 * calm start, and on a low battery. It can also imitate a slow machine, where keys that are pressed before the page can handle them are lost.
 */
export const test = base.extend<Slowness, { siteServers: SiteServers }>({
  browser: [
    async ({ browser }, use) => {
      // This also reaches the contexts that a test makes itself.
      browser.on('context', (context) => {
        for (const prepare of [withholdPythonHelp, drainBattery, skipCalmStart]) prepare(context).catch(() => {})
      })
      await use(browser)
    },
    { scope: 'worker' },
  ],
  siteServers: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from this pattern.
    async ({}, use) => {
      const servers = new SiteServers()
      await use(servers)
      await servers.close()
    },
    { scope: 'worker' },
  ],
  baseURL: async ({ siteServers }, use, { file }) => use(await siteServers.urlFor(file)),
  slowdown: [1, { option: true }],
  context: async ({ context, slowdown }, use) => {
    if (slowdown !== 1)
      context.on(
        'page',
        (page) =>
          void slowDown(context, page, slowdown).catch(() => {
            /* closed already */
          }),
      )
    await use(context)
  },
  page: async ({ context, page, slowdown }, use) => {
    if (slowdown !== 1) await slowDown(context, page, slowdown)
    await use(page)
  },
})

export async function slowDown(context: BrowserContext, page: Page, rate: number): Promise<void> {
  await (await context.newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate })
}
