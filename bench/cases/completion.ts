import type { Page } from 'playwright-core'
import { DIST } from '../../src/node/system/paths.ts'
import { serve } from '../../src/publish/site/serve.ts'
import { launch, openPage } from '../browser/launch.ts'
import type { Bench } from '../kit/bench.ts'
import { now } from '../kit/clock.ts'
import { byTurns } from '../kit/rounds.ts'
import { startPyrightServer, type LanguageServer } from '../peers/pyright.ts'
import { benchPython } from '../peers/python.ts'

/** The learner is about to access a field of the order. */
const PROGRAM = `from typing import Annotated

import httpx2
from fastapi import Depends, FastAPI
from pydantic import BaseModel

app = FastAPI()


class Order(BaseModel):
    item: str
    quantity: int = 1


async def client():
    async with httpx2.AsyncClient(timeout=1) as client:
        yield client


@app.post("/orders")
async def create(order: Order, client: Annotated[httpx2.AsyncClient, Depends(client)]) -> dict:
    order`

export const bench: Bench = {
  name: 'completion',
  measures: 'Chromium, a lesson: from the key . behind a name until the list of its members is on the screen',
  against: 'pyright-langserver for Node, the same file: from the same edit to its answer, without an editor',
  unit: 'ms',
  better: 'less',
  budget: { text: '150 ms', met: (line) => line.ours < 150 },
  rounds: 15,
  full: {},
  short: {},
  browser: true,
  startsPeer: true,
  async measure(plan) {
    const python = plan.withPeer ? await benchPython() : undefined
    const site = await serve({ root: DIST, port: 0 })
    const browser = await launch()
    const server = python && (await startPyrightServer({ 'main.py': PROGRAM }, python))
    try {
      const page = await openEditor(await openPage(browser), site.url)
      return await byTurns(plan, () => listAfterDot(page), server && (await answerAfterDot(server)))
    } finally {
      server?.stop()
      await browser.close()
      await site.close()
    }
  },
}

async function openEditor(page: Page, url: string): Promise<Page> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.goto(`${url}#/lesson/04-resilience/01-timeouts`)
  await page.getByTestId('editor').locator('.view-line').first().click()
  await page.evaluate((text) => navigator.clipboard.writeText(text), PROGRAM)
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('ControlOrMeta+v')
  await page.locator('[data-python="ready"]').waitFor()
  return page
}

const ROW = '.suggest-widget .monaco-list-row'

/**
 * Returns the time until the list is usable, which is when one of its rows can be clicked. Monaco adds the class
 * `visible` 100 ms later, but that changes nothing visible.
 */
async function listAfterDot(page: Page): Promise<number> {
  await page.evaluate((name) => {
    const isSeen = () => {
      const row = document.querySelector(name)
      if (!row?.checkVisibility({ visibilityProperty: true, opacityProperty: true })) return false
      const { x, y, height } = row.getBoundingClientRect()
      return row.contains(document.elementFromPoint(x + height / 2, y + height / 2))
    }
    const shown = new Promise<number>((resolve) => {
      window.addEventListener(
        'keydown',
        ({ timeStamp }) => {
          const look = () => (isSeen() ? resolve(performance.now() - timeStamp) : requestAnimationFrame(look))
          look()
        },
        { capture: true, once: true },
      )
    })
    Object.assign(window, { shown })
  }, ROW)
  await page.keyboard.press('.')
  const took = await page.evaluate(() => (window as unknown as { shown: Promise<number> }).shown)
  await page.locator('.suggest-widget.visible').waitFor()
  await page.keyboard.press('Escape')
  await page.locator(ROW).first().waitFor({ state: 'hidden' })
  await page.keyboard.press('Backspace')
  return took
}

async function answerAfterDot(server: LanguageServer): Promise<() => Promise<number>> {
  const uri = server.address('main.py')
  const lines = PROGRAM.split('\n')
  const position = { line: lines.length - 1, character: lines.at(-1)!.length + 1 }
  let version = 1
  const change = (text: string) =>
    server.tell('textDocument/didChange', { textDocument: { uri, version: ++version }, contentChanges: [{ text }] })
  const checked = server.heard('textDocument/publishDiagnostics')
  server.tell('textDocument/didOpen', { textDocument: { uri, languageId: 'python', version, text: PROGRAM } })
  await checked
  return async () => {
    const begun = now()
    change(`${PROGRAM}.`)
    await server.ask('textDocument/completion', {
      textDocument: { uri },
      position,
      context: { triggerKind: 2, triggerCharacter: '.' },
    })
    const took = now() - begun
    change(PROGRAM)
    return took
  }
}
