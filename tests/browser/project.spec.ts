import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import { violations } from './axe.ts'
import { code, LAPTOP, openFile, openLesson, replaceFile, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'

test.describe.configure({ timeout: 300_000 })
test.use({ viewport: LAPTOP })

const origin = (page: Page) => page.getByRole('region', { name: 'Your project’s files' })

/** Pastes the files of a folder over those of the project. */
async function pasteFolder(page: Page, folder: string): Promise<void> {
  for (const file of fs.globSync([`${folder}/**/*.*`, `${folder}/.github/**/*.yml`])) {
    const name = path.relative(folder, file).replaceAll(path.sep, '/')
    await openFile(page, name)
    await page.locator(`[aria-label="Open files"] [aria-pressed="true"][title="${name}"]`).waitFor()
    await replaceFile(page, fs.readFileSync(file, 'utf8'))
  }
}

test('[D17] a learner’s own files carry over to the next milestone, and can be swapped for the model’s', async ({
  page,
}) => {
  await page.route('**/sandbox/**', () => {})
  await openLesson(page, './#/lesson/01-rest-apis/20-project-1')
  await expect(page.getByRole('tree')).toBeVisible()
  await openFile(page, 'README.md')
  await replaceFile(page, '# My box office\n')
  await expect(code(page)).toContainText('My box office')

  await page.goto('./#/lesson/02-one-to-many/20-project-2')
  await expect(origin(page)).toContainText('You are starting with your files from “Project 1')
  expect(await violations(page)).toEqual([])
  await openFile(page, 'README.md')
  await expect(code(page)).toContainText('My box office')

  await origin(page).getByRole('button', { name: 'Start from the model solution' }).click()
  await expect(code(page)).not.toContainText('My box office')
  await replaceFile(page, '# Built on the model\n')
  await page.reload()
  await expect(code(page)).toContainText('Built on the model')
  await origin(page).getByRole('button', { name: 'Copy my earlier files' }).click()
  await page.getByRole('alertdialog').getByRole('button', { name: 'Replace' }).click()
  await expect(code(page)).toContainText('My box office')
})

test('[D18] the project is downloaded as a repository, with a diagram of its own traffic', async ({ page }) => {
  await openLesson(page, './#/lesson/05-observability/20-project-5')
  await expect(origin(page)).toContainText('You are starting with the model solution of “Project 4')
  const download = page.waitForEvent('download', { timeout: 2 * SLOW.timeout })
  await page.keyboard.press('Alt+Shift+S')
  const files = unzipSync(fs.readFileSync(await (await download).path()))
  const names = Object.keys(files).map((name) => name.replace('20-project-5/', ''))
  expect(names).toEqual(
    expect.arrayContaining(['README.md', 'AGENTS.md', '.gitignore', 'compose.yaml', 'compose.override.yaml']),
  )
  const diagram = strFromU8(files['20-project-5/ARCHITECTURE.md']!)
  expect(diagram).toMatch(/-->\|"POST \/charges/)
  expect(diagram.match(/-\.->/g)!.length).toBeGreaterThanOrEqual(2)
})

test('[D18] the last milestone is downloaded as a repository in which the commands for faults pass', async ({
  page,
}) => {
  test.setTimeout(600_000)
  await openLesson(page, './#/lesson/09-ship-it/20-project-6')
  await pasteFolder(page, 'lessons/09-ship-it/20-project-6/solution')
  const download = page.waitForEvent('download', { timeout: 2 * SLOW.timeout })
  await page.keyboard.press('Alt+Shift+S')
  const files = unzipSync(fs.readFileSync(await (await download).path()))
  // A warning would have appeared together with the download.
  expect(await page.getByText(/Downloaded without|has no diagram/).count()).toBe(0)
  await page.close()

  for (const [name, bytes] of Object.entries(files)) {
    const file = test.info().outputPath(name)
    fs.mkdirSync(path.dirname(file), { recursive: true })
    fs.writeFileSync(file, bytes)
  }
  const cwd = test.info().outputPath('20-project-6')
  const read = (name: string): string => fs.readFileSync(path.join(cwd, name), 'utf8')
  expect(read('faultline.cluster')).toMatch(/^k8s$/m)
  expect(read('FAULTLINE.md')).toContain('kubectl apply -f faultline/additions.yaml -f k8s')
  const diagram = read('ARCHITECTURE.md')
  expect(
    diagram
      .match(/^ {2}n\d+[[(].*/gm)!
      .map((node) => /"(.*)"/.exec(node)![1])
      .sort(),
  ).toEqual(['api', 'client', 'db', 'delivery', 'kafka', 'mail', 'payments', 'sales', 'tracing'])
  expect(diagram).toMatch(/-->\|"POST \/emails/)

  // tests/lab/repository.test.ts runs the workflow's own commands.
  expect(read('services/uv.lock')).toContain('name = "tickets"')
  const commands = [...read('FAULTLINE.md').matchAll(/^faultline (.*)/gm)].map(([, words]) => words!)
  expect(commands).toHaveLength(2)
  for (const command of commands) {
    const words = command.replace('1..20', '1..2').split(' ')
    const { status, stdout, stderr } = spawnSync(process.execPath, [path.resolve('src/cli/main.ts'), ...words], {
      cwd,
      encoding: 'utf8',
    })
    expect(status, stdout + stderr).toBe(0)
  }
})
