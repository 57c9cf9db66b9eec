import fs from 'node:fs'
import { chargeBattery } from './battery.ts'
import { LAPTOP, openFile, openLesson, replaceFile, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'

test.describe.configure({ timeout: 240_000 })
test.use({ viewport: LAPTOP })

const FILE = 'orders/main.py'
const read = (folder: string): string =>
  fs.readFileSync(`tests/browser/fixture-site/lessons/04-resilience/01-timeouts/${folder}/${FILE}`, 'utf8')
/** Ten checks on two seeds. */
const RUNS = 20

/** Counts what the page tells the sandboxes since the last call: checks to run, and judges to dismiss. */
async function watchMessages(page: Page): Promise<() => Promise<{ next: number; cancel: number }>> {
  await page.addInitScript(() => {
    const sent = { next: 0, cancel: 0 }
    Object.assign(window, { sent })
    MessagePort.prototype.postMessage = new Proxy(Reflect.get(MessagePort.prototype, 'postMessage'), {
      apply(post, port, args: [{ type?: string } | null]) {
        const type = args[0]?.type
        if (type === 'next' || type === 'cancel') sent[type]++
        return Reflect.apply(post, port, args) as void
      },
    })
  })
  return () => page.evaluate(() => ({ ...(window as unknown as { sent: { next: number; cancel: number } }).sent }))
}

test('[G4] checks run during a pause, an edit interrupts them, and nothing shows until Check', async ({ page }) => {
  await chargeBattery(page)
  const sent = await watchMessages(page)
  await openLesson(page)
  await openFile(page, FILE)
  await replaceFile(page, `${read('start')}\n# not solved\n`)
  await expect.poll(async () => (await sent()).next, SLOW).toBeGreaterThan(2)
  await expect(page.getByText(/\d+\sfail(ed|ing)/).or(page.locator('li[data-outcome]'))).toHaveCount(0)

  await replaceFile(page, read('solution'))
  const before = await sent()
  expect(before.cancel).toBeGreaterThan(0)
  await expect.poll(async () => (await sent()).cancel, SLOW).toBeGreaterThan(before.cancel)
  const { next } = await sent()
  expect(next - before.next).toBe(RUNS)

  await page.getByRole('button', { name: 'Check', exact: true }).click()
  await expect(page.getByText('All passed, 20 of 20 points')).toBeVisible()
  expect((await sent()).next).toBe(next)
})

test('[G4] the palette turns it off, and a failure is counted before the verdict', async ({ page }, info) => {
  await chargeBattery(page)
  await openLesson(page)
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('checks in the background')
  await page.getByText('Do not run checks in the background').click()
  await expect
    .poll(() => page.evaluate(() => localStorage.getItem('faultline:settings')))
    .toContain('"checksAhead":false')
  await page.getByRole('button', { name: 'Check', exact: true }).click()
  await expect(page.getByText(/runs done \(\d+\sfailing\)/)).toBeVisible(SLOW)
  await expect(page.getByRole('region', { name: 'First failure' }).getByTestId('check-message')).toBeVisible()
  await page.screenshot({ path: info.outputPath('failing-so-far.png') })
})

test('[G4] an edit stops a Check, and its failures stay', async ({ page }, info) => {
  await openLesson(page)
  await openFile(page, FILE)
  // Only four checks get their turn, so the edit comes before the verdict on any machine.
  await page.evaluate(() => {
    let turns = 0
    MessagePort.prototype.postMessage = new Proxy(Reflect.get(MessagePort.prototype, 'postMessage'), {
      apply(post, port, args: [{ type?: string } | null]) {
        if (args[0]?.type === 'cancel') turns = -Infinity
        if (args[0]?.type !== 'next' || ++turns <= 4) Reflect.apply(post, port, args)
      },
    })
  })
  await page.getByRole('button', { name: 'Check', exact: true }).click()
  await expect(page.getByRole('region', { name: 'First failure' })).toBeVisible(SLOW)
  await replaceFile(page, read('solution'))
  const panel = page.getByRole('tabpanel', { name: /^Checks/ })
  await expect(panel).toContainText('Your edit stopped the checks.')
  await expect(panel.getByTestId('check-message').first()).toBeVisible()
  await page.screenshot({ path: info.outputPath('interrupted.png') })
  await panel.getByRole('button', { name: 'Check again' }).click()
  await expect(page.getByText('All passed, 20 of 20 points')).toBeVisible(SLOW)
})

test('[G4] a browser that does not report its memory runs checks ahead in its only sandbox', async ({ page }) => {
  await chargeBattery(page)
  await page.addInitScript(() => Object.defineProperty(Navigator.prototype, 'deviceMemory', { get: () => undefined }))
  const sent = await watchMessages(page)
  await openLesson(page)
  await openFile(page, FILE)
  await replaceFile(page, read('solution'))
  await expect.poll(async () => (await sent()).next, SLOW).toBe(RUNS)
  await expect(page.locator('iframe[title=sandbox]')).toHaveCount(1)
})
