import type { Files } from '../../src/contract/files.ts'
import { wheel } from '../cli/wheels.ts'
import { violations } from './axe.ts'
import { withPicker } from './folder-picker.ts'
import { greeter, test, useIndex } from './package-index.ts'
import {
  chooseInMenu,
  code,
  editorReady,
  LAPTOP,
  openFile,
  openLesson,
  openPanel,
  PHONE,
  replaceFile,
  servicesReady,
  SLOW,
} from './page.ts'
import { allowPythonHelp } from './python-help.ts'
import { expect, type Page } from './test.ts'

test.use({ viewport: LAPTOP })
test.describe.configure({ timeout: 300_000 })

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const section = (page: Page) => page.getByRole('region', { name: 'Packages', exact: true })
const notices = (page: Page) => page.locator('[data-notices]')

async function addPackage(page: Page, text: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Add a package' }).fill(text)
  await page.keyboard.press('Enter')
}

async function expectLog(page: Page, text: string): Promise<void> {
  await openPanel(page, 'Logs')
  await expect(page.getByRole('tabpanel').getByText(text).first()).toBeVisible(SLOW)
}

async function openFolder(page: Page, files: Files = {}): Promise<void> {
  await withPicker(page, {
    'compose.yaml': 'services: {shop: {build: ., command: python main.py}}\n',
    'requirements.txt': 'fastapi\ngreeter\n',
    'main.py': 'from greeter import greet\nprint(greet("folder"))\n',
    ...files,
  })
  await button(page, 'Choose a folder').click()
  await editorReady(page)
}

const MAIN = `from fastapi import FastAPI
from greeter import greet

app = FastAPI()
print(greet("Ada"))


def mistaken() -> str:
    return greet(1) + greet(2)
`

test('[PG14] [PG16] a project installs a package, keeps it, and shares the same version', async ({
  page,
  index,
  browser,
}) => {
  await allowPythonHelp(page)
  await openLesson(page)
  await chooseInMenu(page, 'Open a copy in the playground')
  await section(page).waitFor()
  await servicesReady(page, 'orders')
  await addPackage(page, 'greeter')
  await expect(notices(page)).toContainText(`Install greeter from ${index.host}?`)
  await expect(code(page)).toContainText('"greeter"')
  await expect(button(page, 'Install')).toBeFocused()
  expect(await violations(page)).toEqual([])
  await button(page, 'Not now').click()

  // The question returns to explain the error.
  await openFile(page, 'orders/main.py')
  await replaceFile(page, MAIN)
  await expect(notices(page)).toContainText('Until then, importing it fails with “No module named”', SLOW)
  expect(index.requests).toEqual([])
  index.errors.push({ status: 429, retryAfter: '1' })
  await button(page, 'Install').click()
  await expect(section(page)).toContainText('greeter 1.0')
  await expectLog(page, 'Hello, Ada! (1.0)')
  // Pyright finds the two wrong calls, and no longer flags the import.
  await expect(page.getByTestId('editor').locator('.squiggly-error')).toHaveCount(2, SLOW)
  expect(index.identified).toEqual([])

  index.uploads.push(greeter('2.0'))
  index.requests.length = 0
  await page.reload()
  await expectLog(page, 'Hello, Ada! (1.0)')
  expect(index.requests).toEqual([])
  await button(page, 'Share').click()
  const field = page.getByRole('textbox', { name: 'Link', exact: true })
  await expect(field).not.toHaveValue('')
  const link = await field.inputValue()
  await page.close()

  const profile = await browser.newContext({ viewport: PHONE, serviceWorkers: 'block' })
  try {
    await useIndex(profile, index)
    const receiver = await profile.newPage()
    await receiver.goto(link)
    await expect(button(receiver, 'Run without installing')).toBeVisible(SLOW)
    expect(index.requests).toEqual([])
    await button(receiver, 'Install').click()
    await expect(receiver.getByText('Installed greeter 1.0 and marks 1.2.')).toBeVisible()
    await receiver.setViewportSize(LAPTOP)
    await servicesReady(receiver, 'orders')
    await expectLog(receiver, 'Hello, Ada! (1.0)')
  } finally {
    await profile.close()
  }
})

test('[PG16] [P10] a folder is told why installing fails, and gets a lock when it works', async ({
  page,
  context,
  index,
}) => {
  Object.assign(index, { format: 'html', cors: false })
  index.uploads.push(wheel('native', '1.0', '', [], 'cp314-cp314-win_amd64'))
  await openFolder(page, { 'requirements.txt': 'fastapi\ngreeter\nnative\nreqeusts\n' })
  await button(page, 'Install').click()
  await expect(notices(page)).toContainText('sent no CORS header')

  await context.setOffline(true)
  await button(page, 'Try again').click()
  await expect(notices(page)).toContainText('You are offline')
  await context.setOffline(false)
  await button(page, 'Show available packages').click()
  await page.getByRole('searchbox', { name: 'Search packages' }).fill('Tenac')
  await expect(page.getByRole('dialog').getByRole('listitem')).toHaveText([/^tenacity \d/])
  expect(await violations(page)).toEqual([])
  await button(page, 'Close').click()

  index.cors = true
  await button(page, 'Try again').click()
  await expect(notices(page).getByRole('listitem')).toHaveText([
    /^requirements.txt:3native cannot run here: it is compiled/,
    /^requirements.txt:4reqeusts is not on the package index.*you may mean requests/,
  ])
  await page.emulateMedia({ colorScheme: 'dark' })
  await expect.poll(() => violations(page)).toEqual([])
  const lock = () =>
    page.evaluate(async () => {
      const folder = await (await navigator.storage.getDirectory()).getDirectoryHandle('shop')
      return (await (await folder.getFileHandle('faultline.lock')).getFile()).text()
    })
  await expect.poll(() => lock().catch(String)).toMatch(/^greeter==1.0 --hash=sha256:/m)
  await page.keyboard.press('ControlOrMeta+s')
  await expectLog(page, 'Hello, folder! (1.0)')
})

test('[PG17] a site’s index can be switched off', async ({ page, context }) => {
  await useIndex(context, null)
  await openFolder(page)
  await expect(notices(page)).toContainText('greeter cannot be installed, because this site has no package index')
  await expect(button(page, 'Install')).toBeHidden()
})

test('[PG14] a lesson installs nothing, and points to the playground', async ({ page, index }) => {
  await openLesson(page)
  await openFile(page, 'orders/pyproject.toml')
  await replaceFile(page, '[project]\ndependencies = ["fastapi", "greeter"]\n')
  await page.keyboard.press('ControlOrMeta+s')
  await expect(notices(page)).toContainText('orders/pyproject.toml:2: greeter is not part of this course', SLOW)
  await expect(notices(page)).toContainText('The playground can install it.')
  expect(index.requests).toEqual([])
})
