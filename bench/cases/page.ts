import { gzipSync } from 'node:zlib'
import type { Browser, Request } from 'playwright-core'
import { DIST } from '../../src/node/system/paths.ts'
import { serve } from '../../src/publish/site/serve.ts'
import { launch, openPage } from '../browser/launch.ts'
import type { Bench } from '../kit/bench.ts'
import { rounded } from '../kit/line.ts'

const BUDGET_KB = 250
/** A page has loaded once it has asked for no script for this long. */
const QUIET_MS = 1500
const SCRIPT = /\/assets\/[^?]*\.m?js$/
/** The lazy chunks of the editor, by the names that the build gives them. */
const EDITOR = /\/(monaco|editor)[.-][^/]*\.js$/

export const bench: Bench = {
  name: 'page',
  measures:
    "gzipped JavaScript that a page of dist/ asks for before the editor, the larger of the index and a lesson (Chromium's network log)",
  against: 'the budget',
  unit: 'kB',
  better: 'less',
  budget: { text: '250 kB', met: (line) => line.ours <= BUDGET_KB },
  rounds: 1,
  full: {},
  short: {},
  browser: true,
  async measure() {
    const server = await serve({ root: DIST, port: 0 })
    const browser = await launch()
    try {
      const index = await visit(browser, server.url, false)
      const [address] = index.lessons
      if (address === undefined) throw new Error('the index page links to no lesson')
      const lesson = await visit(browser, address, true)
      const parts = {
        index_kb: kilobytes(index.before),
        lesson_kb: kilobytes(lesson.before),
        editor_and_after_kb: kilobytes(lesson.after),
      }
      return { ours: [Math.max(parts.index_kb, parts.lesson_kb)], peer: [BUDGET_KB], extra: parts }
    } finally {
      await browser.close()
      await server.close()
    }
  },
}

interface Visit {
  before: Script[]
  after: Script[]
  lessons: string[]
}
interface Script {
  url: string
  gzipped: number
}

/**
 * Opens a page with nothing cached. Separates the scripts loaded before its first request for the editor's from the
 * later ones.
 */
async function visit(browser: Browser, url: string, hasEditor: boolean): Promise<Visit> {
  const page = await openPage(browser)
  const asked: Request[] = []
  page.on('request', (request) => {
    if (SCRIPT.test(request.url())) asked.push(request)
  })
  const editor = hasEditor ? page.waitForResponse((response) => EDITOR.test(response.url())) : null
  await page.goto(url)
  await editor
  // Playwright's "networkidle" may never come once the sandbox's frame is there.
  for (let seen = -1; seen < asked.length; await page.waitForTimeout(QUIET_MS)) seen = asked.length
  const lessons = await page
    .locator('a[href*="lesson/"]')
    .evaluateAll((found) => found.map((one) => (one as HTMLAnchorElement).href))
  const first = asked.findIndex((request) => EDITOR.test(request.url()))
  const scripts = await Promise.all(asked.map(scriptOf))
  await page.close()
  const border = first < 0 ? scripts.length : first
  return { before: scripts.slice(0, border), after: scripts.slice(border), lessons }
}

/** Returns a script's size after gzip -9, whatever encoding this server used. */
async function scriptOf(request: Request): Promise<Script> {
  const response = await request.response()
  if (!response?.ok()) throw new Error(`${request.url()} was answered ${response?.status() ?? 'not at all'}`)
  return { url: request.url(), gzipped: gzipSync(await response.body(), { level: 9 }).length }
}

const kilobytes = (scripts: Script[]): number =>
  rounded(scripts.reduce((total, script) => total + script.gzipped, 0) / 1000)
