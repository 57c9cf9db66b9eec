import { expect, type Page } from '@playwright/test'
import { openFile, openLesson, replaceFile, servicesReady, SLOW } from './page.ts'

/** One service calls the other in an endless loop, as fast as it can. */
const ASKS = `import asyncio, os
from contextlib import asynccontextmanager
import httpx2
from fastapi import FastAPI


@asynccontextmanager
async def lifespan(app):
    async def play():
        async with httpx2.AsyncClient(base_url=os.environ["PAYMENTS_URL"]) as client:
            await asyncio.sleep(1)
            while True:
                await client.get("/ping")
    task = asyncio.create_task(play())
    yield
    task.cancel()


app = FastAPI(lifespan=lifespan)
`
const ANSWERS = `from fastapi import FastAPI

app = FastAPI()


@app.get("/ping")
async def ping():
    return {"pong": True}
`

/** Opens a lesson with a lab that is as busy as possible, at the speed `max`. */
export async function openBusyLab(page: Page): Promise<void> {
  await openLesson(page)
  await replaceFile(page, ASKS)
  await openFile(page, 'payments/main.py')
  await replaceFile(page, ANSWERS)
  // Opening the panel keeps its tab visible, which shows the number of events.
  await page.keyboard.press('Alt+3')
  await page.keyboard.press('Alt+Shift+3')
}

/** Runs the lab until this many events have arrived. */
export async function runUntilEvents(page: Page, enough: number, patience = SLOW): Promise<void> {
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
  await servicesReady(page, 'payments')
  await eventsAbove(page, enough, patience)
}

export const eventsAbove = (page: Page, count: number, patience = SLOW): Promise<void> =>
  expect.poll(() => eventsTold(page), patience).toBeGreaterThan(count)

/** Returns "Events 4.2k" as a number. */
export async function eventsTold(page: Page): Promise<number> {
  const [, figure = '0', thousand] =
    /([\d.]+)(k?)\s*$/.exec((await page.getByRole('tab', { name: /^Events/ }).textContent()) ?? '') ?? []
  return Number(figure) * (thousand === 'k' ? 1000 : 1)
}
