import { codeArea, editorReady, openFile, openLesson, servicesReady, SLOW } from './page.ts'
import { allowPythonHelp } from './python-help.ts'
import { expect, test, type Page } from './test.ts'

const clock = (page: Page) => page.getByRole('region', { name: 'Virtual time' }).locator('time')

/** Returns the virtual seconds between the next `count` updates of the clock. */
const clockSteps = (page: Page, count: number): Promise<number[]> =>
  clock(page).evaluate(
    (element, wanted) =>
      new Promise<number[]>((resolve) => {
        const seen: number[] = []
        new MutationObserver((_changes, observer) => {
          seen.push(element.textContent.split(':').reduce((sum, part) => 60 * sum + Number(part), 0))
          if (seen.length <= wanted) return
          observer.disconnect()
          resolve(seen.slice(1).map((seconds, i) => seconds - seen[i]!))
        }).observe(element, { subtree: true, characterData: true, childList: true })
      }),
    count,
  )

async function runLesson(page: Page): Promise<void> {
  await openLesson(page)
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
}

test('[U24] an unattended lab is drawn once a second, and smoothly again after any input', async ({ page }) => {
  test.slow()
  await page.clock.install()
  await runLesson(page)
  await servicesReady(page, 'orders', 'payments')
  await page.clock.fastForward(30_000)
  await clockSteps(page, 1)
  expect(Math.min(...(await clockSteps(page, 2)))).toBeGreaterThan(0.9)
  await expect(page.getByText('Slow: this device is busy')).toHaveCount(0)
  await page.mouse.move(300, 300)
  await expect.poll(async () => Math.min(...(await clockSteps(page, 3))), SLOW).toBeLessThan(0.5)
})

test('[U24] a folded lab is not drawn, and is up to date when it is shown again', async ({ page }) => {
  test.slow()
  await runLesson(page)
  await servicesReady(page, 'orders', 'payments')
  const map = page.getByRole('region', { name: 'Service map', includeHidden: true })
  const lastEvent = async () => (await page.getByRole('slider').getAttribute('aria-valuetext'))!.split(', now: ')[1]
  await page.keyboard.press('Alt+Shift+l')
  await expect(map).toBeHidden()
  const restarts = map.locator('[title^="Started 2 times"]')
  await openFile(page, 'orders/main.py')
  // A restart ends with the same event as the first start, so the new code announces itself.
  await codeArea(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.insertText('import threading; threading.Timer(1, lambda: print("edited", flush=True)).start()')
  await expect.poll(lastEvent, SLOW).toContain('edited')
  await clockSteps(page, 10)
  await expect(restarts).toHaveCount(0)
  await page.getByRole('button', { name: 'Shrink the code' }).click()
  await expect(restarts).toHaveCount(1)
})

test('[Y5] [U24] an unattended drill animates nothing, and loads only what it uses', async ({ page }) => {
  test.slow()
  await allowPythonHelp(page)
  const asked: string[] = []
  page.on('request', (request) => asked.push(request.url()))
  await page.clock.install()
  await page.goto('./#/sitting/08-capstone/01-incident-drill')
  await page.getByLabel(/^Seed/).fill('7')
  await page.getByRole('button', { name: 'Begin' }).press('Enter')
  await editorReady(page)
  await servicesReady(page, 'shop', 'mails')
  await page.clock.fastForward(30_000)
  await clockSteps(page, 2)
  const dots = await page.waitForFunction(() => {
    const found = [...document.querySelectorAll('i[data-kind="request"]')]
    return found.length > 0 && { animated: found.filter((dot) => dot.getAnimations().length > 0).length }
  })
  expect(await dots.jsonValue()).toEqual({ animated: 0 })
  expect(asked.filter((url) => /\/editor\/|database\.bin/.test(url))).toEqual([])
  await codeArea(page).click()
  await expect(page.locator('[data-python="ready"]')).toBeVisible(SLOW)
})
