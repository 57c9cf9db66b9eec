import type { BrowserContext, Page } from 'playwright-core'
import { editorReady, typeAtStart } from '../../tests/browser/page.ts'
import { usageOf, withSite } from '../browser/sitting.ts'
import type { Bench } from '../kit/bench.ts'
import { now } from '../kit/clock.ts'
import { median, rounded } from '../kit/line.ts'

/** Milliseconds between two looks at the memory. */
const EVERY = 200

export const bench: Bench = {
  name: 'rollout',
  measures: 'peak memory of the whole tab in Chromium during a rollout of three replicas under load, and its check',
  against: 'nothing',
  unit: 'MB',
  better: 'less',
  budget: { text: '800 MB, a check 5 s', met: (line) => line.ours <= 800 && Number(line['check_s']) <= 5 },
  rounds: 3,
  full: {},
  short: {},
  browser: true,
  measure: ({ rounds }) =>
    withSite(async (context, url) => {
      const page = context.pages()[0]!
      await page.goto(`${url}#/playground`)
      await page.getByRole('button', { name: 'Kubernetes cluster' }).click()
      await editorReady(page)
      await rolledOut(page, 1)
      const before = await tabMb(context)
      const peaks: number[] = []
      for (let round = 0; round < rounds; round++) {
        await page.getByRole('link', { name: 'Replace the pods' }).click()
        peaks.push(await peakDuring(context, rolledOut(page, round + 2)))
      }
      const after = await usageOf(context)
      await loadPythonHelp(page)
      await page.getByRole('link', { name: 'Replace the pods' }).click()
      const withHelp = await peakDuring(context, rolledOut(page, rounds + 2))
      await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: /^Stop/ }).click()
      const checks: number[] = []
      for (let round = 0; round <= rounds; round++) checks.push(await check(page, round))
      return {
        ours: peaks,
        peer: [],
        extra: {
          before_mb: rounded(before),
          highest_mb: rounded(Math.max(...peaks)),
          sandbox_mb: rounded(after.sandbox.mb),
          page_mb: rounded(after.page.mb),
          with_pyright_mb: rounded(withHelp),
          first_check_s: rounded(checks[0]!),
          check_s: rounded(median(checks.slice(1))),
        },
      }
    }),
}

/** Waits until the Deployment has three pods, all ready and of this revision. */
async function rolledOut(page: Page, revision: number): Promise<void> {
  await page
    .getByRole('button', { name: /^Deployment api.*3\/3 ready/ })
    .filter({ hasText: new RegExp(`ready${String(revision).repeat(3)}$`) })
    .waitFor()
}

/** Turns to the Python code, and waits until Pyright has marked an error in it. */
async function loadPythonHelp(page: Page): Promise<void> {
  await typeAtStart(page, 'def unused(): return undefined_name\n')
  await page.locator('.squiggly-error').first().waitFor()
}

async function tabMb(context: BrowserContext): Promise<number> {
  const { sandbox, page } = await usageOf(context)
  return sandbox.mb + page.mb
}

async function peakDuring(context: BrowserContext, work: Promise<void>): Promise<number> {
  const done = work.then(() => true)
  let peak = 0
  do peak = Math.max(peak, await tabMb(context))
  while (!(await Promise.race([done, context.pages()[0]!.waitForTimeout(EVERY)])))
  return peak
}

/** Edits the service, so that none of its steps is cached. Returns the seconds from the click to the verdict. */
async function check(page: Page, round: number): Promise<number> {
  await typeAtStart(page, `# ${round}\n`)
  const passed = page.getByRole('status').filter({ hasText: 'All passed' }).first()
  const begun = now()
  await page.getByRole('button', { name: 'Check', exact: true }).first().click()
  await passed.waitFor({ state: 'hidden' })
  await passed.waitFor()
  return (now() - begun) / 1000
}
