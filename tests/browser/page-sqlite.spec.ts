import fs from 'node:fs'
import { axeOn } from './axe.ts'
import { LAPTOP, openLesson, openPanel, PHONE, replaceFile, servicesReady, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'

const FOLDER = '03-event-driven/04-outbox'
const run = (page: Page) => page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run' }).click()
const follow = (page: Page, link: string) => page.locator('article').getByText(link, { exact: true }).first().click()
const withTableIn = (database: string) => `import sqlite3
from fastapi import FastAPI
app = FastAPI()
sqlite3.connect("${database}").execute("create table if not exists notes as select 'teapot'")
`

test('[J45] in the outbox lesson, rows pile up while Kafka is cut, and go afterwards', async ({ page }) => {
  test.setTimeout(240_000)
  await page.setViewportSize(LAPTOP)
  await openLesson(page, `./#/lesson/${FOLDER}`)
  await replaceFile(page, fs.readFileSync(`lessons/${FOLDER}/solution/orders/main.py`, 'utf8'))
  await run(page)
  await servicesReady(page, 'orders', 'shipping')
  await openPanel(page, 'Database')
  await page.getByRole('treeitem', { name: 'Table outbox, 0 rows' }).click(SLOW)
  await expect(page.getByText('outbox is empty.')).toBeVisible()
  await expect(page.getByRole('button', { name: /^(Query|Waiting \d|Slowest)$/ })).toHaveCount(0)

  const rows = page.getByTestId('database-row')
  await follow(page, 'Cut the link to Kafka')
  for (const [i, link] of ['Place o-1', 'place o-2'].entries()) {
    await follow(page, link)
    await expect(page.getByTestId('response-status')).toContainText('201', SLOW)
    await openPanel(page, 'Database')
    await expect(rows).toHaveCount(i + 1)
  }
  await expect(rows).toHaveText([/^new2o-2/, /^1o-1/])
  await expect(rows.last()).toBeInViewport()
  await page.screenshot({ path: test.info().outputPath('laptop.png') })
  expect((await (await axeOn(page)).include('[role=tabpanel]').analyze()).violations).toEqual([])

  await follow(page, 'Cut the link to Kafka')
  await openPanel(page, 'Database')
  await expect(rows).toHaveCount(0, SLOW)
  await expect(page.getByRole('treeitem', { name: 'Table outbox, 0 rows' })).toBeVisible()

  await page.getByRole('treeitem', { name: 'Table order, 2 rows' }).click()
  await page.setViewportSize(PHONE)
  await page.getByRole('navigation', { name: 'Lesson, code, lab' }).getByRole('button', { name: 'Lab' }).click()
  await expect(rows.last()).toBeInViewport()
  await page.screenshot({ path: test.info().outputPath('phone.png') })
})

test('[J45] the tab appears once a service uses SQLite, and says that memory cannot be shown', async ({ page }) => {
  await page.setViewportSize({ width: 2400, height: 900 })
  await openLesson(page)
  await expect(page.getByRole('tab', { name: /^Terminal/ })).toBeVisible()
  await expect(page.getByRole('tab', { name: 'Database' })).toHaveCount(0)
  await replaceFile(page, withTableIn(':memory:'))
  await run(page)
  await openPanel(page, 'Database')
  await expect(page.getByText('A database in memory, such as :memory:, cannot be shown.')).toBeVisible(SLOW)
})

test("[J45] beside PostgreSQL, a service's file has only its rows", async ({ page }) => {
  test.setTimeout(180_000)
  await page.setViewportSize(LAPTOP)
  await openLesson(page, './#/lesson/02-one-to-many/06-database')
  await replaceFile(page, withTableIn('cache.db'))
  await run(page)
  await openPanel(page, 'Database')
  const query = page.getByRole('button', { name: 'Query', exact: true })
  await query.click(SLOW)
  const ofReplicas = page.getByRole('treeitem', { name: 'Database /app/cache.db' })
  await expect(ofReplicas).toHaveCount(2, SLOW)
  await ofReplicas.last().click()
  await expect(page.getByTestId('database-row')).toHaveText(['teapot'])
  await expect(query).toHaveCount(0)
  await page.screenshot({ path: test.info().outputPath('beside.png') })
  await page.getByRole('treeitem', { name: /^Server / }).click()
  await expect(page.getByLabel('SQL', { exact: true })).toBeVisible()
})
