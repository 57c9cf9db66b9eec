import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { violations } from './axe.ts'
import { chooseInMenu, code, editorReady, LAPTOP, openLesson, servicesReady, SLOW, typeAtStart } from './page.ts'
import { expect, test, type Page } from './test.ts'

test.use({ viewport: LAPTOP })
test.describe.configure({ timeout: 240_000 })

const TITLE = 'A timeout for every call'

async function copyLesson(page: Page): Promise<void> {
  await openLesson(page)
  await typeAtStart(page, '# from the lesson\n')
  await chooseInMenu(page, 'Open a copy in the playground')
  await page.getByRole('button', { name: 'Rename the project' }).waitFor()
  await editorReady(page)
}

async function shared(page: Page, field: string): Promise<string> {
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  const input = page.getByRole('textbox', { name: field, exact: true })
  await expect(input).not.toHaveValue('')
  return input.inputValue()
}

test('[PG1] [PG2] a copy of a lesson runs, is checked, and is kept under its name', async ({ page }) => {
  await copyLesson(page)
  await expect(code(page)).toContainText('# from the lesson')
  await servicesReady(page, 'orders', 'payments')
  await typeAtStart(page, '# from the playground\n')
  await page.getByRole('button', { name: 'Rename the project' }).click()
  await page.getByRole('textbox', { name: 'Name' }).fill('My <shop>')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('My <shop>')
  await page.getByRole('button', { name: 'Check', exact: true }).click()
  await expect(page.getByTestId('check-result').first()).toBeVisible(SLOW)

  await page.getByRole('link', { name: 'Playground' }).click()
  await page.getByRole('button', { name: 'Delete My <shop>' }).click()
  await page.getByRole('button', { name: 'Delete', exact: true }).click()
  await expect(page.getByRole('link', { name: /^My <shop>/ })).toBeHidden()
  await page.getByRole('button', { name: 'Undo' }).click()
  await page.getByRole('link', { name: /^My <shop>/ }).waitFor()
  await page.reload()
  await page.getByRole('link', { name: /^My <shop>/ }).waitFor()
  expect(await violations(page)).toEqual([])
  await page.getByRole('link', { name: /^My <shop>/ }).click()
  await expect(code(page)).toContainText('# from the playground', SLOW)

  await openLesson(page)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(TITLE)
  await expect(code(page)).toContainText('# from the lesson')
  await expect(code(page)).not.toContainText('# from the playground')
})

test('[PG5] a blog post on another site shows the lab, and loads Python only on a click', async ({ page, browser }) => {
  await copyLesson(page)
  const html = await shared(page, 'HTML for a blog post')
  expect(await violations(page)).toEqual([])
  await page.close()

  const blog = createServer((_request, response) => {
    response.setHeader('content-type', 'text/html; charset=utf-8')
    response.end(`<!doctype html><title>A post</title><main style="max-width: 720px; margin: auto">${html}</main>`)
  }).listen(0, '127.0.0.1')
  await once(blog, 'listening')
  const context = await browser.newContext({ viewport: LAPTOP })
  try {
    const reader = await context.newPage()
    const fetched: string[] = []
    reader.on('request', (request) => fetched.push(request.url()))
    await reader.goto(`http://127.0.0.1:${(blog.address() as AddressInfo).port}/`)
    const lab = reader.frameLocator(`iframe[title="${TITLE}"]`)
    await expect(lab.getByTestId('map-node').filter({ hasText: 'payments' })).toBeVisible(SLOW)
    expect(fetched.filter((url) => /\/sandbox\/(?!manifest)/.test(url))).toEqual([])

    await lab.getByRole('button', { name: 'Run this lab' }).click()
    await lab.getByRole('button', { name: 'Send', exact: true }).click(SLOW)
    await expect(lab.getByTestId('response-status')).toContainText('200', SLOW)
    await lab.getByRole('button', { name: 'Code', exact: true }).click()
    await expect(lab.getByTestId('editor')).toContainText('# from the lesson', SLOW)
    await expect(lab.getByRole('link', { name: 'Open in Faultline' })).toHaveAttribute('href', /#\/run\/1\./)
  } finally {
    await context.close()
    blog.close()
  }
})
