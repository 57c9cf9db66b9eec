import { LAPTOP, openFile, openLesson, servicesReady, SLOW, typeAtStart } from './page.ts'
import { allowPythonHelp } from './python-help.ts'
import { expect, test, type Page } from './test.ts'

test.use({ viewport: LAPTOP })

const sandboxes = (page: Page) => page.locator('iframe[title="sandbox"]')
const hasPyright = (page: Page): boolean => page.workers().some((worker) => worker.url().includes('server.worker'))

test('[K30] [K31] a small laptop has one sandbox, no Pyright during a check, and nothing left afterwards', async ({
  page,
}) => {
  test.slow()
  await allowPythonHelp(page)
  await page.addInitScript(() => Object.defineProperty(Navigator.prototype, 'deviceMemory', { get: () => 4 }))
  await openLesson(page, './#/lesson/01-rest-apis/01-first-endpoint')
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
  await servicesReady(page, 'orders')
  await openFile(page, 'orders/main.py')
  await typeAtStart(page, 'def unused(): return undefined_name\n')
  const mark = page.locator('.squiggly-error').first()
  await mark.waitFor(SLOW)
  expect(hasPyright(page)).toBe(true)
  const started: string[] = []
  page.on('worker', (worker) => started.push(worker.url()))

  await page.getByRole('button', { name: 'Check', exact: true }).first().click()
  await expect(
    page
      .getByRole('status')
      .filter({ hasText: /\d+ failed/ })
      .first(),
  ).toBeVisible(SLOW)
  await expect(sandboxes(page)).toHaveCount(1)
  await expect.poll(() => hasPyright(page), SLOW).toBe(false)
  // [Y31] Without this worker, V8 would keep Pyright's heap.
  await expect.poll(() => started.join(), SLOW).toContain('release-memory.worker')
  await expect(page.getByRole('button', { name: 'Stop the lab' })).toBeVisible()
  await expect(mark).toBeAttached()

  await typeAtStart(page, '\n')
  await expect.poll(() => hasPyright(page), SLOW).toBe(true)

  await page.evaluate(() => (location.hash = '#/progress'))
  await expect(sandboxes(page)).toHaveCount(0, SLOW)
  await expect.poll(() => page.workers().length, SLOW).toBe(0)
})

test('[K31] a larger computer keeps the compiled interpreter for the next lesson, and no worker', async ({ page }) => {
  test.slow()
  await page.addInitScript(() => Object.defineProperty(Navigator.prototype, 'deviceMemory', { get: () => 8 }))
  await openLesson(page, './#/lesson/01-rest-apis/01-first-endpoint')
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
  await servicesReady(page, 'orders')
  await page.evaluate(() => (location.hash = '#/progress'))
  await expect(sandboxes(page)).toHaveCount(0, SLOW)
  const kept = page.frameLocator('iframe[title="compiled interpreter"]').locator('html')
  expect(
    await kept.evaluate(() => (self as { compiled?: unknown[] }).compiled?.[0] instanceof WebAssembly.Module),
  ).toBe(true)
  await expect.poll(() => page.workers().length, SLOW).toBe(0)
})

test('[K31] the page does not keep a lesson that the learner has left', async ({ page }) => {
  test.slow()
  await allowPythonHelp(page)
  await openLesson(page, './#/lesson/01-rest-apis/01-first-endpoint')
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
  await servicesReady(page, 'orders')
  await openFile(page, 'orders/main.py')
  await typeAtStart(page, '\n')
  const editor = await page.evaluateHandle(() => new WeakRef(document.querySelector('[data-testid=editor]')!))

  await page.evaluate(() => (location.hash = '#/lesson/01-rest-apis/02-errors'))
  const isKept = async (): Promise<boolean> => {
    await page.requestGC()
    return editor.evaluate((element) => element.deref() !== undefined)
  }
  await expect.poll(isKept, SLOW).toBe(false)
})
