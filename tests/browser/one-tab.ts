import { slowDown, test as base, type Page } from './test.ts'

interface Tab {
  file: string
  page: Page
}

/**
 * A `test` whose page stays open from one test of a file to the next, as a learner's does from lesson to lesson. The
 * editor and the sandbox then load once. After a failure, Playwright starts a new worker, and so a new tab.
 */
export const test = base.extend<object, { tabs: Tab[] }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from this pattern.
  tabs: [({}, use) => use([]), { scope: 'worker' }],
  page: async ({ browser, tabs, slowdown }, use, { titlePath }) => {
    const file = titlePath[0]!
    if (tabs[0]?.file !== file) {
      await tabs.pop()?.page.context().close()
      const context = await browser.newContext()
      const page = await context.newPage()
      if (slowdown !== 1) await slowDown(context, page, slowdown)
      tabs.push({ file, page })
    }
    await use(tabs[0]!.page)
  },
})

/** Leaves the open lesson first, so that nothing of it can be mistaken for the next one. */
export async function goToLesson(page: Page, id: string): Promise<void> {
  if (page.url() !== 'about:blank') {
    await page.goto('./#/')
    await page.getByRole('article', { name: 'Lesson text', includeHidden: true }).waitFor({ state: 'detached' })
  }
  await page.goto(`./#/lesson/${id}`)
}
