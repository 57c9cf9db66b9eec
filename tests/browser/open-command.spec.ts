import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { folder, start, type Started } from '../cli/faultline.ts'
import { PAIR } from '../runtime/labs.ts'
import { code, editorReady, PHONE, typeAtStart } from './page.ts'
import { expect, test } from './test.ts'

const MAIN = 'orders/main.py'

test.describe('a folder that faultline open serves', () => {
  let dir: string
  let remove: () => void
  let started: Started
  test.beforeEach(() => {
    ;({ dir, remove } = folder(PAIR))
    started = start(dir, 'open', '.', '--no-browser', '--port', '4310')
  })
  test.afterEach(async () => {
    started.child.kill('SIGTERM')
    await started.ended
    remove()
  })
  const address = async (): Promise<string> => {
    await expect.poll(() => started.stdout(), { timeout: 120_000 }).toContain('#/folder')
    return /http:\S+/.exec(started.stdout())![0]
  }
  const onDisk = (name: string): string => readFileSync(path.join(dir, name), 'utf8')

  test('[O1] [O3] goes both ways, and outlives its server', async ({ page }) => {
    test.setTimeout(180_000)
    await page.goto(await address())
    await editorReady(page)
    await typeAtStart(page, '# mine\n')
    await expect.poll(() => onDisk(MAIN)).toContain('# mine\n')
    writeFileSync(path.join(dir, MAIN), '# by another program\n')
    await expect(code(page)).toContainText('# by another program')
    await expect(code(page)).not.toContainText('# mine')

    // After the server has stopped, the page keeps the text and says so.
    started.child.kill('SIGTERM')
    await started.ended
    await typeAtStart(page, '# later\n')
    await expect(
      page.getByText('`faultline open` has stopped').or(page.getByText('faultline open has stopped')),
    ).toBeVisible()
    expect(onDisk(MAIN)).toBe('# by another program\n')
    started = start(dir, 'open', '.', '--no-browser', '--port', '4310')
    await address()
    // The open page continues to work.
    await expect.poll(() => onDisk(MAIN), { timeout: 30_000 }).toBe('# later\n# by another program\n')
    await expect(page.getByText(`Saved in ${path.basename(dir)}`)).toBeVisible()
  })

  test('[O5] is not for whoever has not the token', async ({ page }) => {
    await page.goto((await address()).replace(/folder=\w+/, 'folder=guessed'))
    await expect(page.getByRole('heading', { name: 'The folder could not be opened' })).toBeVisible()
    await expect(page.getByText('access token is missing or wrong')).toBeVisible()
    expect(existsSync(path.join(dir, MAIN))).toBe(true)
  })

  test('has room on a phone', async ({ page }) => {
    await page.setViewportSize(PHONE)
    await page.goto(await address())
    await expect(page.getByRole('button', { name: 'Folder' })).toBeVisible()
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(PHONE.width)
  })
})
