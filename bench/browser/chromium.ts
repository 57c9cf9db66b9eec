import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import type { BrowserContext, Page } from 'playwright-core'
import { launchWithProfile } from './launch.ts'
import { serveSite } from './site.ts'
import type { Ours } from './entry.ts'

/** A Chromium with its own profile on disk, large enough to cache everything that either side downloads. */
export interface Bed {
  context: BrowserContext
  /** Opens a new page on one of the two sites. */
  open(side: 'ours' | 'peer'): Promise<Page>
  close(): Promise<void>
}

export async function openBed(): Promise<Bed> {
  const server = await serveSite()
  const profile = fs.mkdtempSync(path.join(os.tmpdir(), 'bench-profile-'))
  const context = await launchWithProfile(profile, {}, '--disk-cache-size=2000000000')
  return {
    context,
    async open(side) {
      const page = await context.newPage()
      await page.goto(`${server.url}${side}.html`)
      return page
    },
    async close() {
      await context.close()
      await server.close()
      fs.rmSync(profile, { recursive: true, force: true })
    },
  }
}

export const ourFirstVisit = (page: Page): Promise<number> =>
  page.evaluate(() => (globalThis as unknown as { ours: Ours }).ours.firstVisit())
export const ourFirstAnswer = (page: Page): Promise<number> =>
  page.evaluate(() => (globalThis as unknown as { ours: Ours }).ours.firstAnswer())
export const ourHops = (page: Page, requests: number): Promise<number> =>
  page.evaluate((count) => (globalThis as unknown as { ours: Ours }).ours.hopsPerSecond(count), requests)
export const ourEdits = (page: Page, rounds: number): Promise<number[]> =>
  page.evaluate((count) => (globalThis as unknown as { ours: Ours }).ours.editRounds(count), rounds)
export const peerFirstAnswer = (page: Page): Promise<number> =>
  page.evaluate(() => (globalThis as unknown as { peer: { firstAnswer(): Promise<number> } }).peer.firstAnswer())

/**
 * The engine makes further interpreters while it is idle, and does not report when it is done. So wait this long (ms).
 */
export const SETTLE_MS = 4000

export async function warmed(page: Page, settleMs: number): Promise<Page> {
  await page.evaluate(() => (globalThis as unknown as { ours: Ours }).ours.warm())
  await page.waitForTimeout(settleMs)
  return page
}
