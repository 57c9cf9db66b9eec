import { UNUSED_MS } from '../../src/page/editor/python/on-demand.ts'
import { allowPythonHelp } from './python-help.ts'
import { expect, test, type Page } from './test.ts'
import { code, codeArea, editorReady, LESSON, openLesson, PHONE, replaceFile, servicesReady, SLOW } from './page.ts'

const MAIN = `from typing import Annotated

import httpx2
from fastapi import Depends, FastAPI
from pydantic import BaseModel

app = FastAPI()


class Order(BaseModel):
    item: str
    quantity: int = 1


def priced(item: str, count: int) -> int:
    return count


@app.get("/orders/{order_id}")
async def show(order_id: str) -> dict:
    return {"item": {}[order_id]}


READY = True
`

const list = (page: Page) => page.locator('.suggest-widget.visible')
const errors = (page: Page) => page.getByTestId('editor').locator('.squiggly-error')

async function knowsPython(page: Page): Promise<void> {
  await expect(page.locator('[data-python="ready"]')).toBeVisible(SLOW)
}

test.beforeEach(({ page }) => allowPythonHelp(page))

test('[Y1] [Y2] completes, explains, checks and formats Python, and leads into a library and back', async ({
  page,
}) => {
  test.slow()
  await openLesson(page)
  await replaceFile(page, MAIN)
  await knowsPython(page)
  for (const [question, answer] of [
    ['Order.model_', 'model_dump'],
    ['Depends(use_', 'use_cache='],
    ['httpx2.AsyncClient(time', 'timeout='],
    ['pric', 'priced'],
  ] as const) {
    await replaceFile(page, `${MAIN}${question}`)
    await page.keyboard.press('Control+Space')
    await expect(list(page).getByText(answer, { exact: true }).first()).toBeVisible(SLOW)
    await page.keyboard.press('Escape')
  }
  await replaceFile(page, `${MAIN}priced('tea',"two")`)
  await expect(page.getByRole('button', { name: '1 problem' })).toBeVisible(SLOW)
  await expect(errors(page)).toHaveCount(1)
  await page.keyboard.press('ArrowLeft')
  await page.keyboard.press('Control+Shift+Space')
  await expect(page.locator('.parameter-hints-widget.visible')).toContainText('count: int', SLOW)
  await page.keyboard.press('Escape')

  await page.keyboard.press('Shift+Alt+F')
  await expect(code(page)).toContainText('priced("tea", "two")', SLOW)
  await page.keyboard.press('ControlOrMeta+Home')
  for (let i = 0; i < 3; i++) await page.keyboard.press('ArrowDown')
  await page.keyboard.press('End')
  await page.keyboard.press('F12')
  await expect(page.getByText('is a library file')).toContainText('fastapi/applications.py', SLOW)
  await expect(code(page)).toContainText('class FastAPI')
  await page.keyboard.press('Alt+ArrowLeft')
  await expect(code(page)).toContainText('from fastapi import Depends, FastAPI')
  // The cursor has not moved.
  await page.keyboard.press('F12')
  await expect(code(page)).toContainText('class FastAPI', SLOW)
})

test('[Y2] [Y7] shows a warning of Ruff’s', async ({ page }) => {
  await openLesson(page)
  await replaceFile(page, 'def add(item, to=[]): return to')
  await expect(page.getByTestId('editor').locator('.squiggly-warning')).toHaveCount(1, SLOW)
  await page.keyboard.press('Alt+F8')
  await expect(page.locator('.marker-widget')).toContainText('mutable data structures')
})

const hasWorker = (page: Page, name: string) => page.workers().some((worker) => worker.url().includes(name))

/** Runs in the page. An event makes the timers of this length due. Playwright's clock would break Monaco's keys. */
function offerToSkipTimers(length: number): void {
  const [set, clear] = [window.setTimeout, window.clearTimeout]
  const waiting = new Map<number, () => void>()
  Object.assign(window, {
    setTimeout(action: () => void, ms?: number, ...given: unknown[]) {
      const id = set(action, ms, ...given)
      if (ms === length) waiting.set(id, action)
      return id
    },
    clearTimeout(id: number) {
      waiting.delete(id)
      clear(id)
    },
  })
  addEventListener('skip-timers', () => {
    for (const [id, action] of waiting) {
      clearTimeout(id)
      action()
    }
  })
}

test('[Y30] [Y31] [Y32] Pyright runs only while it is used, its marks stay, and a completion waits for it', async ({
  page,
}) => {
  test.slow()
  const asked: string[] = []
  page.on('request', (request) => asked.push(request.url()))
  await page.addInitScript(offerToSkipTimers, UNUSED_MS)
  await openLesson(page)
  await page.getByRole('button', { name: 'Run', exact: true }).first().click()
  await servicesReady(page, 'orders')
  await page.getByRole('button', { name: 'Stop the lab' }).click()
  await page.evaluate(() => new Promise((idle) => requestIdleCallback(idle)))
  expect(asked.filter((url) => url.includes('/editor/'))).toEqual([])

  await replaceFile(page, `${MAIN}missing\n`)
  await page.keyboard.type('Order.model_du')
  await expect(list(page).getByText('model_dump', { exact: true })).toBeVisible(SLOW)
  await replaceFile(page, `${MAIN}missing\n`)
  const problems = page.getByRole('button', { name: '1 problem' })
  await expect(problems).toBeVisible(SLOW)

  await expect(async () => {
    await page.evaluate(() => dispatchEvent(new Event('skip-timers')))
    expect(hasWorker(page, 'server.worker') || hasWorker(page, 'ruff')).toBe(false)
  }).toPass(SLOW)
  await expect(errors(page)).toHaveCount(1)
  await expect(problems).toBeVisible()
  await page.keyboard.type('app.include_')
  await expect(list(page).getByText('include_router', { exact: true })).toBeVisible(SLOW)
})

test('[Y4] marks an exception at its line until the line changes', async ({ page }) => {
  await openLesson(page)
  await replaceFile(page, MAIN)
  await page.getByRole('button', { name: 'Run', exact: true }).first().click()
  await servicesReady(page, 'orders')
  await page.getByRole('button', { name: 'Send', exact: true }).click()
  const problems = page.getByRole('button', { name: '1 problem' })
  await expect(problems).toBeVisible(SLOW)
  await problems.click()
  await page.keyboard.press('End')
  await page.keyboard.press('F1')
  await expect(page.locator('.monaco-hover:visible')).toContainText("KeyError: 'o-1'", SLOW)
  await page.keyboard.press('Escape')
  await page.keyboard.type(' ')
  await expect(problems).toHaveCount(0)
})

test('[Y1] a lesson can be left while a completion is asked for', async ({ page }) => {
  const broken: string[] = []
  page.on('pageerror', ({ message }) => broken.push(message))
  await openLesson(page)
  await codeArea(page).click()
  await knowsPython(page)
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.type('\nx = app.')
  await page.goto('./#/')
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
  await openLesson(page)
  expect(broken).toEqual([])
})

test('[Y5] a phone does without', async ({ page }) => {
  const asked: string[] = []
  page.on('request', (request) => {
    if (/\/editor\//.test(request.url())) asked.push(request.url())
  })
  await page.setViewportSize(PHONE)
  await page.goto(LESSON)
  await page.getByRole('button', { name: 'Code' }).click()
  await editorReady(page)
  await page.getByRole('button', { name: 'Run', exact: true }).click()
  await expect(page.getByRole('button', { name: 'Stop' })).toBeEnabled(SLOW)
  expect(asked).toEqual([])
})
