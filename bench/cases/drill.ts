import type { BrowserContext } from 'playwright-core'
import { editorReady } from '../../tests/browser/page.ts'
import { running, usageOf, withSite } from '../browser/sitting.ts'
import type { Bench } from '../kit/bench.ts'
import { now } from '../kit/clock.ts'
import { rounded } from '../kit/line.ts'

const DRILL = '08-capstone/01-incident-drill'

interface Sizes {
  /** How long the unattended drill is watched. A whole minute includes everything that a sitting does periodically. */
  minutes: number
  /** Milliseconds until the incident has begun and the page counts as unattended. */
  settleMs: number
  /** How long (ms) the drill is then watched in use. That is too short for the page to count as unattended again. */
  inUseMs: number
}

export const bench: Bench<Sizes> = {
  name: 'drill',
  measures: 'memory of the whole tab in Chromium, and its processor time, in an unattended incident drill',
  against: 'nothing',
  unit: 'MB',
  better: 'less',
  budget: { text: '650 MB, 10 % of a core', met: (line) => line.ours <= 650 && Number(line['percent_of_core']) <= 10 },
  rounds: 1,
  full: { minutes: 1, settleMs: 45_000, inUseMs: 25_000 },
  short: { minutes: 0.01, settleMs: 0, inUseMs: 500 },
  browser: true,
  measure: ({ minutes, settleMs, inUseMs }) =>
    withSite(async (context, url) => {
      const page = context.pages()[0]!
      await page.addInitScript(downloadAsBlobs)
      await page.goto(`${url}#/sitting/${DRILL}`)
      await page.getByLabel(/^Seed/).fill('7')
      await page.getByRole('button', { name: 'Begin' }).click()
      const begun = now()
      await running(page)
      const start = now() - begun
      process.stderr.write('  the drill is running\n')
      await page.waitForTimeout(settleMs)
      const before = await usageOf(context)
      await page.waitForTimeout(minutes * 60_000)
      const after = await usageOf(context)
      const percent = (part: keyof typeof after): number =>
        (100 * (after[part].seconds - before[part].seconds)) / (minutes * 60)
      const inUse = await withEditorInUse(context, settleMs, inUseMs)
      return {
        ours: [after.sandbox.mb + after.page.mb],
        peer: [],
        extra: {
          percent_of_core: rounded(percent('sandbox') + percent('page')),
          sandbox_mb: rounded(after.sandbox.mb),
          page_mb: rounded(after.page.mb),
          lab_percent_of_core: rounded(percent('sandbox')),
          page_percent_of_core: rounded(percent('page')),
          start_s: rounded(start / 1000),
          ...inUse,
        },
      }
    }),
}

/** Measures the same drill once the candidate has turned to the code, which loads Pyright and Ruff. */
async function withEditorInUse(
  context: BrowserContext,
  settleMs: number,
  inUseMs: number,
): Promise<Record<string, number>> {
  const page = context.pages()[0]!
  // Until then, the editor would not notice the click.
  await editorReady(page)
  await page.getByTestId('editor').click()
  await page.locator('[data-python="ready"]').waitFor()
  await page.waitForTimeout(settleMs)
  await page.mouse.move(0, 0)
  const before = await usageOf(context)
  await page.waitForTimeout(inUseMs)
  const after = await usageOf(context)
  const seconds = after.sandbox.seconds + after.page.seconds - before.sandbox.seconds - before.page.seconds
  return {
    in_use_mb: rounded(after.sandbox.mb + after.page.mb),
    in_use_percent_of_core: rounded((100_000 * seconds) / inUseMs),
  }
}

/**
 * Under Playwright, the page's process keeps a copy of each response that it reads as a stream: 60 MB that a
 * candidate's browser does not keep. It keeps none of a response that is read as a blob.
 */
function downloadAsBlobs(): void {
  const { fetch } = globalThis
  globalThis.fetch = async (address, options) => {
    const response = await fetch(address, options)
    return response.ok && response.url.includes('.gz?') ? new Response(await response.blob()) : response
  }
}
