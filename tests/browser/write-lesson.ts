import { codeArea, editorReady, openFile, openPanel, replaceFile, servicesReady, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'
import { withOwnWords } from '../authoring/own-words.ts'

/** A new instructor's steps in the editor for lessons. */

export const button = (page: Pick<Page, 'getByRole'>, name: string) => page.getByRole('button', { name, exact: true })
export const table = (page: Page) => page.getByRole('region', { name: 'Proof of the lesson' })
export const preview = (page: Page) => page.getByRole('article', { name: 'Lesson text' })
export const shot = (page: Page, name: string) => page.screenshot({ path: test.info().outputPath(`${name}.png`) })

export async function works(page: Page): Promise<void> {
  await expect(table(page).getByRole('status')).not.toHaveText(/^Checking the lesson/, { timeout: 3 * SLOW.timeout })
  await expect(table(page)).toContainText('The lesson works')
}

export const show = (page: Page, version: 'Starter' | 'Solution') =>
  button(page.getByRole('group', { name: 'Version of the services' }), version).click()

/** Returns the whole text of the open file, of which the editor draws only a part. */
export async function textInEditor(page: Page): Promise<string> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await codeArea(page).click()
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('ControlOrMeta+c')
  return page.evaluate(() => navigator.clipboard.readText())
}

export async function change(page: Page, path: string, edit: (text: string) => string): Promise<void> {
  await openFile(page, path)
  await expect(page.getByRole('toolbar', { name: 'Open files' }).getByTitle(path, { exact: true })).toHaveAttribute(
    'aria-pressed',
    'true',
  )
  const text = await textInEditor(page)
  expect(edit(text)).not.toBe(text)
  await replaceFile(page, edit(text))
}

async function run(page: Page): Promise<void> {
  await page.keyboard.press('Alt+r')
  await servicesReady(page, 'api', 'inventory')
}

async function cutOffInventory(page: Page): Promise<void> {
  await openPanel(page, 'Faults')
  const form = page.getByRole('region', { name: 'Custom fault' })
  await form.getByLabel('Fault', { exact: true }).selectOption('down')
  await form.getByLabel('To', { exact: true }).selectOption('inventory')
  await form.getByRole('button', { name: 'Inject' }).click()
}

async function send(page: Page, link: string, status: number): Promise<void> {
  await preview(page).getByRole('link', { name: link, exact: true }).first().click()
  await expect(page.getByRole('tabpanel', { name: /^Requests/ })).toContainText(String(status), SLOW)
}

async function record(page: Page, result: string, fields: Record<string, string>): Promise<void> {
  await button(page, 'Add from the lab').click()
  const dialog = page.getByRole('dialog', { name: 'Add from the lab' })
  await dialog.getByRole('radio', { name: result }).check()
  for (const [label, text] of Object.entries(fields)) await dialog.getByLabel(label).fill(text)
  await shot(page, `record-${result}`)
  await button(dialog, 'Add').click()
  await expect(dialog).toBeHidden({ timeout: 2 * SLOW.timeout })
}

export const TITLE = 'No ghost writes'

/** The starter stores an item before inventory has it, so a request that fails still leaves the item behind. */
export const solve = (starter: string): string =>
  starter.replace('from fastapi import FastAPI', 'import httpx2\nfrom fastapi import FastAPI, HTTPException').replace(
    '    ITEMS[item["id"]] = item\n    await inventory_client.send(item)\n',
    `    try:
        await inventory_client.send(item)
    except httpx2.HTTPError as error:
        raise HTTPException(503, "inventory is unavailable") from error
    ITEMS[item["id"]] = item
`,
  )

/** From the first page to a lesson that works: two services, a fault, an exercise, three checks and a mutant. */
export async function writeLesson(page: Page): Promise<void> {
  await test.step('start from a template, and write the text', async () => {
    await page.getByRole('link', { name: 'Write a lesson' }).click()
    await button(page, 'Two services').waitFor()
    await shot(page, 'home')
    await button(page, 'Two services').click()
    await editorReady(page)
    await expect(table(page)).toContainText('Learners have nothing to do yet', SLOW)
    await shot(page, 'opened')
    await change(page, 'lesson.md', (text) =>
      withOwnWords(text)
        .replace(/title: .*/, `title: ${TITLE} # working title`)
        .replace(
          /Say what the system.*/,
          '[Create an item](request:create-an-item), and [list the items](request:the-items-of-api).',
        ),
    )
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(TITLE)
  })
  await test.step('show the failure on the starter', async () => {
    await run(page)
    await cutOffInventory(page)
    await send(page, 'Create an item', 500)
    await record(page, 'An exercise', { Title: 'See it fail' })
    await expect(preview(page).getByRole('note')).toContainText(/See it fail.*Inject the fault.*expect status 500/s)
  })
  await test.step('write the solution, and record a check on it', async () => {
    await show(page, 'Solution')
    await change(page, 'api/main.py', solve)
    await run(page)
    await cutOffInventory(page)
    await send(page, 'Create an item', 503)
    await send(page, 'list the items', 200)
    await record(page, 'A check', { 'What must be true': 'A refused item is not listed', Hint: 'Store it last.' })
    expect(await textInEditor(page)).toContain('name = draw.word()')
    await works(page)
  })
  await test.step('add a mutant', async () => {
    await button(page, 'Mutants').click()
    await page.getByRole('menuitem', { name: 'New mutant…' }).click()
    await page.getByLabel('The mistake, in a few words').fill('Stores it first')
    await button(page, 'Create').click()
    await change(page, 'api/main.py', (text) => text.replace('    try:', '    ITEMS[item["id"]] = item\n    try:'))
    await expect(table(page).getByRole('listitem', { name: 'Mutant: stores-it-first' })).toContainText(
      'As expected: fails test_a_refused_item_is_not_listed',
      SLOW,
    )
    await works(page)
    await shot(page, 'works')
  })
}
