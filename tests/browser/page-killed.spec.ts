import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { chromium } from '@playwright/test'
import { mulberry32 } from '../views/reducers/generate.ts'
import { expect, test, type Page } from './test.ts'
import { killTabs } from './kill-tabs.ts'
import { code, codeArea, openLesson } from './page.ts'

/** The number of tabs to kill, and the seed of the moments at which they are killed: KILLS=100 SEED=7. */
const KILLS = Number(process.env['KILLS'] ?? 4)
const SEED = Number(process.env['SEED'] ?? 1)
/** The longest time (ms) that a lesson is open before its tab is killed. */
const MAX_OPEN_MS = 5000

interface Key {
  letter: string
  at: number
}

/** Types, runs and checks until the tab is gone. Returns the letters that the page has received. */
async function work(page: Page, random: () => number): Promise<Key[]> {
  const keys: Key[] = []
  const press = async (key: string): Promise<boolean> =>
    page.keyboard.press(key).then(
      () => true,
      () => false,
    )
  for (;;) {
    const act = random()
    if (act < 0.02 && !(await press('ControlOrMeta+s'))) return keys
    if (act > 0.98 && !(await press('ControlOrMeta+Enter'))) return keys
    const letter = String.fromCharCode(97 + Math.floor(random() * 26))
    const at = performance.now()
    if (!(await press(letter))) return keys
    keys.push({ letter, at })
  }
}

/** Returns how long before the tab's end the first lost letter was typed; 0 if none was lost. */
function lostOf(typed: readonly Key[], kept: string, endedAt: number): number {
  const text = typed.map(({ letter }) => letter).join('')
  // The page may have received one more letter before it could be recorded.
  expect(text.startsWith(kept.slice(0, text.length)), `“${kept}” is the beginning of “${text}”`).toBe(true)
  const first = typed[kept.length]
  return first === undefined ? 0 : endedAt - first.at
}

test(`[U6] a tab killed at ${KILLS} random moments opens again with all but the last second of typing`, async ({
  baseURL,
  viewport,
}) => {
  test.setTimeout(60_000 + KILLS * 30_000)
  const profile = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-killed-'))
  const { launchOptions } = test.info().project.use
  const context = await chromium.launchPersistentContext(profile, { ...launchOptions, baseURL: baseURL!, viewport })
  const random = mulberry32(SEED)
  const lost: number[] = []
  try {
    let page = await context.newPage()
    await openLesson(page)
    for (let kill = 1; kill <= KILLS; kill++) {
      await codeArea(page).click()
      for (const key of ['ControlOrMeta+Home', 'Enter', 'ArrowUp', '#']) await page.keyboard.press(key)
      const crashed = page.waitForEvent('crash')
      const ended = new Promise<number>((resolve) => {
        setTimeout(() => resolve(killTabs(context)), random() * MAX_OPEN_MS)
      })
      const typed = await work(page, mulberry32(SEED + kill))
      const [endedAt] = await Promise.all([ended, crashed])
      await page.close()

      page = await context.newPage()
      await openLesson(page)
      const kept = /^#([a-z]*)$/m.exec(await code(page).innerText())?.[1] ?? ''
      lost.push(lostOf(typed, kept, endedAt))
      expect(lost.at(-1), `ms of typing lost with tab ${kill}`).toBeLessThan(1000)
    }
  } finally {
    await context.close()
    fs.rmSync(profile, { recursive: true, force: true })
    console.log(`${lost.length} tabs killed, seed ${SEED}: ${Math.round(Math.max(...lost))} ms of typing lost at most`)
  }
})
