import type { Page } from '@playwright/test'
import { servicesReady } from './page.ts'

/** Programs that each break the service of the first lesson in another way, and the page's message. */
export const COMPOSE = 'compose.yaml'
const MAIN = 'orders/main.py'
const APP = 'from fastapi import FastAPI\n\napp = FastAPI()\n\n\n'
const health = (body: string): string => `${APP}@app.get("/health")\nasync def health():\n${body}`
export const GOOD = health('    return {"status": "ok"}\n')
export const compose = (port: number): string =>
  `name: orders\nservices:\n  orders:\n    build: ./orders\n    command: uvicorn main:app --host 0.0.0.0 --port ${port}\n    ports: ["8001:8001"]\n`

/**
 * `visit`: the problem needs a request to GET /health. `says`: a message in the notices above the code, or in the log.
 */
export interface Trouble {
  name: string
  file: string
  text: string
  visit?: boolean
  says: RegExp
}

export const TROUBLES: Trouble[] = [
  { name: 'an import error', file: MAIN, text: 'import pandas\n', says: /ModuleNotFoundError: .*pandas/ },
  {
    name: 'a service that exits at once',
    file: MAIN,
    text: 'import sys\n\nsys.exit(7)\n',
    says: /orders ended by itself: exit code 7/,
  },
  {
    name: 'another port than compose.yaml says',
    file: COMPOSE,
    text: compose(9000),
    says: /orders listens on port 9000, but compose.yaml says 8001/,
  },
  {
    name: 'while True: pass as it is imported',
    file: MAIN,
    text: 'while True:\n    pass\n',
    says: /orders was ended: ran too long/,
  },
  {
    name: 'an await loop that lets no time pass',
    file: MAIN,
    text: health('    import asyncio\n    while True:\n        await asyncio.sleep(0)\n'),
    visit: true,
    says: /orders was ended: ?keeps itself busy/,
  },
  {
    name: 'endless recursion',
    file: MAIN,
    text: `${APP}def deep():\n    return deep()\n\n\n@app.get("/health")\nasync def health():\n    return deep()\n`,
    visit: true,
    says: /RecursionError/,
  },
  {
    name: 'a memory bomb',
    file: MAIN,
    text: health('    kept = []\n    while True:\n        kept.append(bytearray(10_000_000))\n'),
    visit: true,
    says: /orders was ended: .*reached its memory limit/,
  },
  {
    name: 'a 50 MB log',
    file: MAIN,
    text: health('    for _ in range(500):\n        print("x" * 100_000)\n    return {}\n'),
    visit: true,
    says: /x{100}/,
  },
  {
    name: 'a log of 200,000 lines',
    file: MAIN,
    text: health('    for n in range(200_000):\n        print("line", n)\n    return {}\n'),
    visit: true,
    // However much output precedes it, the end is kept: either the last line, or the reason why the program was
    // stopped.
    says: /line 199999|ran too long/,
  },
]

export const lab = (page: Page) => page.getByRole('group', { name: 'Lab' })
export const askHealth = (page: Page) => page.locator('article a[data-request="Health"]').first().click()

/** Runs a lab with this program until the page shows the problem. */
export async function runTrouble(page: Page, { visit = false, says }: Trouble): Promise<void> {
  await page.keyboard.press('Alt+2')
  await lab(page).getByRole('button', { name: /^Run/ }).click()
  if (visit) {
    await servicesReady(page, 'orders')
    await askHealth(page)
    await page.keyboard.press('Alt+2')
  }
  const told = page
    .getByRole('region', { name: 'Code' })
    .getByRole('alert')
    .or(page.getByRole('log', { name: 'Logs' }))
  await told.filter({ hasText: says }).first().waitFor()
}
