import type { Page } from 'playwright-core'
import { readExported } from '../../src/cli/commands/export.ts'
import { editorReady, openFile, openLesson, replaceFile } from '../../tests/browser/page.ts'
import { DIST, ROOT } from '../../src/node/system/paths.ts'
import { serve } from '../../src/publish/site/serve.ts'
import { launch, openPage } from '../browser/launch.ts'
import type { Bench, Turns } from '../kit/bench.ts'
import { median, rounded } from '../kit/line.ts'
import { checkNatively, QUICKEST } from '../peers/checks.ts'

const LESSON = '04-resilience/01-timeouts'
const FILE = 'orders/main.py'
const BUDGET_MS = 3000
/** How many times as long as a later check the first one may take. */
const FIRST_TIMES = 2

interface Sizes {
  /** Learners read for at least this long before they act. */
  readingMs: number
  /** Learners look up from the keyboard before they press Check. */
  pauseMs: number
  nativeChecks: string
}

interface Shown {
  first: number
  whole: number
}

interface Checks {
  /** The first check of a new visitor, who reads and edits but does not press Run. */
  first: Shown
  /** One after each further edit. */
  later: Shown[]
  /** The first check after returning to the solved lesson, without an edit. */
  reopened: Shown
  /** The same, but pressed as soon as the editor appears, while the sandbox is still loading. */
  atOnce: Shown
}

export const bench: Bench<Sizes> = {
  name: 'verdict',
  measures:
    'the timeouts lesson (two services, 20 runs) in Chromium: from the click on Check, 4 s after an edit, to the whole verdict',
  against: 'its ten checks, once each, natively: CPython, uvicorn, toxiproxy and pytest in real time',
  unit: 'ms',
  better: 'less',
  budget: {
    text: '3 s; the first at most twice a later one',
    met: (line) => line.ours <= BUDGET_MS && Number(line['first_times']) <= FIRST_TIMES,
  },
  rounds: 5,
  full: { readingMs: 15_000, pauseMs: 4000, nativeChecks: '' },
  short: { readingMs: 0, pauseMs: 0, nativeChecks: QUICKEST },
  browser: true,
  startsPeer: true,
  async measure(plan) {
    const lesson = await readExported(`${ROOT}/lessons/${LESSON}`, true)
    const peer = plan.withPeer ? [await checkNatively(lesson, plan.nativeChecks)] : []
    const { first, later, reopened, atOnce } = await inPage(lesson.files[FILE] as string, plan)
    const ours = later.map(({ whole }) => whole)
    return {
      ours,
      peer,
      extra: {
        first_result_ms: rounded(median(later.map((shown) => shown.first))),
        first_check_ms: rounded(first.whole),
        reopened_ms: rounded(reopened.whole),
        first_times: rounded(Math.max(first.whole, reopened.whole) / median(ours)),
        at_once_ms: rounded(atOnce.whole),
      },
    }
  },
}

async function inPage(solution: string, { rounds, readingMs, pauseMs }: Turns & Sizes): Promise<Checks> {
  const server = await serve({ root: DIST, port: 0 })
  const browser = await launch()
  try {
    const page = await openPage(browser, { baseURL: server.url })
    // This measures the checks themselves. In `lessons`, they may run during the pause.
    await page.addInitScript(() => localStorage.setItem('faultline:settings', '{"checksAhead":false}'))
    const editAndCheck = async (name: string): Promise<Shown> => {
      await replaceFile(page, `${solution}\n# ${name}\n`)
      await page.waitForTimeout(pauseMs)
      return check(page, name)
    }
    const reopenAndCheck = async (name: string, afterMs: number): Promise<Shown> => {
      await page.reload()
      await editorReady(page)
      await page.waitForTimeout(afterMs)
      return check(page, name)
    }
    await openLesson(page, `./#/lesson/${LESSON}`)
    await page.waitForTimeout(readingMs)
    await openFile(page, FILE)
    const first = await editAndCheck('first')
    const later: Shown[] = []
    for (let round = 1; round <= rounds; round++) later.push(await editAndCheck(`round ${round}`))
    const reopened = await reopenAndCheck('reopened', readingMs)
    return { first, later, reopened, atOnce: await reopenAndCheck('at once', 0) }
  } finally {
    await browser.close()
    await server.close()
  }
}

/** Returns the times by the page's own clock, from the click until the first result and the verdict are visible. */
async function check(page: Page, name: string): Promise<Shown> {
  const button = page.getByRole('button', { name: 'Check', exact: true }).first()
  const watching = await button.evaluateHandle((element) => ({
    shown: new Promise<Shown>((resolve) => {
      element.addEventListener(
        'click',
        () => {
          const begun = performance.now()
          let first = 0
          const observer = new MutationObserver(() => {
            const said = [...document.querySelectorAll('[role=status]')].map((one) => one.textContent).join('\n')
            if (first === 0 && /\b[1-9]\d* of \d+ runs done/.test(said)) first = performance.now() - begun
            if (first === 0 || !/All passed, /.test(said)) return
            observer.disconnect()
            resolve({ first, whole: performance.now() - begun })
          })
          observer.observe(document.body, { subtree: true, childList: true, characterData: true })
        },
        { once: true, capture: true },
      )
    }),
  }))
  await button.click()
  const times = await watching.evaluate(({ shown }) => shown)
  process.stderr.write(`  ${name}: first result ${times.first.toFixed(0)} ms, verdict ${times.whole.toFixed(0)} ms\n`)
  return times
}
