import puppeteer from 'puppeteer-core'
import { findFirefox } from '../../src/cli/browser/firefox.ts'
import { bundleWorker } from '../../src/cli/browser/sandbox-worker.ts'
import type { RunRequest } from '../../src/contract/run.ts'
import { modelLab } from '../process/inference/lab.ts'
import { hashesOfRunsInFreshThread } from '../runtime/hashes.ts'
import { EMPTY_PAGE } from './page.ts'
import { expect, test } from './test.ts'
import { inWebKit } from './webkit.ts'

/** Models return the same bits in Node and in each browser. The log, whose hash is compared, contains all of them. */
const ENTRY = 'tests/runtime/browser-entry.ts'
const FIREFOX = findFirefox()
const REQUESTS = [modelLab()]

interface SandboxTests {
  hashesOf(requests: RunRequest[]): Promise<string[]>
}
const runInPage = (requests: RunRequest[]): Promise<string[]> =>
  (globalThis as unknown as { sandboxTests: SandboxTests }).sandboxTests.hashesOf(requests)

let expected: string[]

test.describe.configure({ mode: 'serial', timeout: 120_000 })

test.beforeAll(async () => {
  test.setTimeout(120_000)
  expected = await hashesOfRunsInFreshThread(REQUESTS)
})

test('[I20] Chromium returns the same bits as Node', async ({ page }) => {
  const fetched: string[] = []
  page.on('request', (request) => {
    if (request.url().includes('optional')) fetched.push(request.url())
  })
  await page.goto(EMPTY_PAGE)
  await page.addScriptTag({ content: await bundleWorker(ENTRY) })
  expect(fetched).toEqual([])
  expect(await page.evaluate(runInPage, REQUESTS)).toEqual(expected)
  expect(fetched.length).toBeGreaterThan(0)
})

test('[I20] Firefox returns the same bits as Node', async ({ baseURL }) => {
  test.skip(FIREFOX === null, 'no Firefox on this machine (Debian: apt-get install firefox-esr)')
  const browser = await puppeteer.launch({
    browser: 'firefox',
    executablePath: FIREFOX!,
    headless: true,
    protocolTimeout: 110_000,
  })
  try {
    const page = await browser.newPage()
    await page.goto(baseURL + EMPTY_PAGE)
    await page.addScriptTag({ content: await bundleWorker(ENTRY) })
    expect(await page.evaluate(runInPage, REQUESTS)).toEqual(expected)
  } finally {
    await browser.close()
  }
})

test('[I20] WebKit returns the same bits as Node', ({ baseURL }) =>
  inWebKit(baseURL + EMPTY_PAGE, async ({ send, evaluate }) => {
    await send('execute/sync', { script: await bundleWorker(ENTRY), args: [] })
    expect(await evaluate(runInPage, REQUESTS)).toEqual(expected)
  }))
