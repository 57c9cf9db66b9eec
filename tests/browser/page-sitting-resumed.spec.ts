import type { BrowserContext } from '@playwright/test'
import { SECOND } from '../../src/lib/time.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { faultline } from '../cli/faultline.ts'
import { storedCheckpoint } from './stored-checkpoint.ts'
import { expect, test, type Page } from './test.ts'

const DRILL = '08-capstone/01-incident-drill'
/** Six interpreters and a database start, or play minutes of a sitting. */
const LONG = { timeout: 300_000 }

test.describe.configure({ timeout: 900_000 })

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const running = (page: Page) => expect(button(page, 'Hand in…')).toBeEnabled(LONG)

/** Lets each page note how its sandbox has answered a checkpoint, and the first event that it has sent. */
const listenToSandbox = (context: BrowserContext) =>
  context.addInitScript(() => {
    const { set } = Object.getOwnPropertyDescriptor(MessagePort.prototype, 'onmessage')!
    const heard: Record<string, unknown> = {}
    Object.assign(globalThis, { heard })
    Object.defineProperty(MessagePort.prototype, 'onmessage', {
      set(this: MessagePort, handler: unknown) {
        this.addEventListener('message', ({ data }) => {
          if (data?.type === 'resumed') heard['refusal'] = data.refusal
          if (data?.type === 'events') heard['first'] ??= data.events[0].seq
        })
        set!.call(this, handler)
      },
    })
  })
const heard = (page: Page) =>
  page.evaluate(() => (globalThis as unknown as { heard: { refusal?: string | null; first: number } }).heard)

test('[Z13] a reloaded drill continues from its checkpoint, and grading replays it to the same log', async ({
  page,
  context,
}) => {
  await listenToSandbox(context)
  await page.goto(`./#/sitting/${DRILL}`)
  await page.getByLabel(/^Seed/).fill('7')
  await button(page, 'Begin').click()
  await running(page)
  await button(page, 'Next email').click()
  await expect.poll(async () => (await storedCheckpoint(page, DRILL))?.now ?? 0, LONG).toBeGreaterThan(10 * SECOND)

  await page.reload()
  await running(page)
  await expect.poll(async () => (await heard(page)).first, LONG).toBeGreaterThan(0)
  expect((await heard(page)).refusal).toBeNull()

  await button(page, 'Hand in…').click()
  await button(page, 'Hand in').click()
  await expect(page.getByRole('tab', { name: 'Result' })).toBeVisible(LONG)
  await expect.poll(() => storedCheckpoint(page, DRILL)).toBeNull()
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save the sitting').click()])
  const file = test.info().outputPath('sitting.json')
  await download.saveAs(file)
  const { stdout } = await faultline(ROOT, 'test', file, '--lesson', `lessons/${DRILL}`, '--json')
  const graded = JSON.parse(stdout) as { isSameLog: boolean; reason: string }
  expect(graded.isSameLog).toBe(true)
  await expect(page.getByText(graded.reason)).toBeVisible()
})
