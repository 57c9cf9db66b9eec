import { bundleWorker } from '../../src/cli/browser/sandbox-worker.ts'
import { conformance } from '../runtime/conformance.ts'
import { hostile, reaching } from '../runtime/hostile.ts'
import { returning } from '../runtime/returning.ts'
import { EMPTY_PAGE } from './page.ts'
import { expect, test, type Page } from './test.ts'

/** Runs the sandbox port's conformance suite in the page: an opaque frame, a classic worker, the real engine. */
interface SandboxTests {
  run(name: string): Promise<void>
}

let page: Page

test.describe.configure({ mode: 'serial' })

test.beforeAll(async ({ browser }) => {
  page = await browser.newPage()
  await page.goto(EMPTY_PAGE)
  await page.addScriptTag({ content: await bundleWorker('tests/runtime/browser-entry.ts') })
})

test.afterAll(() => page.close())

/** Runs a case in the page. Returns the longest time for which its main thread was blocked. */
async function runCase(name: string): Promise<{ error: string; longestHold: number }> {
  return page.evaluate(async (wanted) => {
    const { sandboxTests } = globalThis as unknown as { sandboxTests: SandboxTests }
    let last = performance.now()
    let longestHold = 0
    const beat = new MessageChannel()
    beat.port1.onmessage = () => {
      const now = performance.now()
      longestHold = Math.max(longestHold, now - last)
      last = now
      setTimeout(() => {
        last = performance.now()
        beat.port2.postMessage(null)
      }, 4)
    }
    beat.port2.postMessage(null)
    const error = await sandboxTests.run(wanted).then(
      () => '',
      (reason: unknown) => String((reason as Error).stack ?? reason),
    )
    beat.port1.close()
    return { error, longestHold }
  }, name)
}

for (const { name } of [...conformance, ...hostile, reaching, ...returning]) {
  test(name, async () => {
    const { error, longestHold } = await runCase(name)
    test.info().annotations.push({ type: 'main thread held at most', description: `${longestHold.toFixed(0)} ms` })
    expect(error).toBe('')
  })
}
