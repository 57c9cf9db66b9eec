import { serve } from '../../src/publish/site/serve.ts'
import { violations } from './axe.ts'
import { FIXTURE_ROOTS } from './fixture-site/paths.ts'
import { chooseInMenu, editorReady, LAPTOP, openFile, openLesson, openPanel, PHONE, replaceFile, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'

test.use({ viewport: LAPTOP })

const heading = (page: Page, name: string) => page.getByRole('heading', { name, exact: true })
const searchField = (page: Page) => page.getByRole('searchbox', { name: 'Search the manual' })
const explanation = (page: Page) => page.getByRole('region', { name: 'Explanation' })

test('[K23] a reader opens the manual, searches it, and comes back to the results', async ({ page }) => {
  await page.goto('./')
  await page.getByRole('banner').getByRole('link', { name: 'Manual' }).click()
  await page.getByRole('navigation', { name: 'Manual' }).getByRole('link', { name: 'Take the course' }).click()
  await expect(heading(page, 'Take the course')).toBeFocused()
  expect(await violations(page)).toEqual([])

  await searchField(page).pressSequentially('--no-solutions')
  await page.getByRole('link', { name: 'Command reference: faultline build' }).click()
  await expect(heading(page, 'faultline build')).toBeInViewport()
  await page.goBack()
  await expect(searchField(page)).toHaveValue('--no-solutions')

  await searchField(page).fill('gradescope xylophone')
  await expect(page.getByRole('main').getByRole('status')).toContainText('Closest matches')
  await expect(page.getByRole('main').getByRole('link').first()).toHaveText(/^Autograders/)

  await searchField(page).fill('<b>100% #?/')
  await page.keyboard.press('Home')
  await page.keyboard.type('ab')
  await expect(page.getByRole('main').getByRole('status')).toContainText('No results for “ab<b>100% #?/”')
})

test('an address that the manual lacks shows the index', async ({ page }) => {
  await page.goto('./#/manual/teaching/marking/:an-old-heading')
  await expect(page.getByRole('main').getByRole('status')).toContainText('The manual has no such page')
  await page.getByRole('main').getByRole('link', { name: 'Grade a class' }).first().click()
  await expect(heading(page, 'Grade a class')).toBeFocused()
  await expect(page.getByText('The manual has no such page')).toBeHidden()
})

test('the palette hands a search over to the manual', async ({ page }) => {
  await page.goto('./#/glossary')
  await heading(page, 'Glossary').waitFor()
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('searchbox').fill('gradescope')
  await page.getByRole('menuitem', { name: /Search the manual/ }).click()
  await expect(
    page
      .getByRole('main')
      .getByRole('link', { name: /^Autograders/ })
      .first(),
  ).toBeVisible()
})

test('[K39] a pasted error message is explained in a lesson’s palette, without leaving the lesson', async ({
  page,
}) => {
  await openLesson(page)
  await page.keyboard.press('ControlOrMeta+k')
  await page.getByRole('searchbox').fill("RuntimeWarning: coroutine 'find_order' was never awaited")
  await expect(explanation(page)).toContainText(/never awaited.*Usual cause.*missing await.*What to do/)
  await expect(explanation(page)).toBeInViewport({ ratio: 1 })
  await expect(page.getByRole('menuitem', { name: /Search the manual/ })).toBeVisible()
  expect(await violations(page)).toEqual([])
  await page.screenshot({ path: test.info().outputPath('palette.png') })
  await page.setViewportSize(PHONE)
  await page.getByRole('searchbox').fill('How do I undo my changes')
  await expect(explanation(page)).toContainText('Reset this file…')
  await page.screenshot({ path: test.info().outputPath('palette-phone.png') })
})

test('the manual fits a phone, in the dark theme', async ({ page }) => {
  await page.setViewportSize(PHONE)
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.goto('./#/manual')
  await page.getByRole('button', { name: 'Contents' }).click()
  const contents = page.getByRole('navigation', { name: 'Manual' })
  await contents.getByText('For instructors').click()
  await contents.getByRole('link', { name: 'Grade a class' }).click()
  await expect(contents).toBeHidden()
  await expect(page.getByRole('main').getByRole('img')).not.toHaveJSProperty('naturalWidth', 0)
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(PHONE.width)
  expect(await violations(page)).toEqual([])
})

test('[K23] a log line and a problem link to the manual, which opens beside the lab', async ({ page }) => {
  test.slow()
  await openLesson(page)
  await chooseInMenu(page, 'Open a copy in the playground')
  await page.getByRole('button', { name: 'Rename the project' }).waitFor()
  await editorReady(page)
  await replaceFile(page, 'print("Convert it (docs/projects/MODELS.md).")\n')
  await openPanel(page, 'Logs')
  const inLog = page.getByTestId('log-entry').getByTitle('Open in the manual').first()
  await expect(inLog).toHaveAttribute('href', '/#/manual/projects/models', SLOW)

  await openFile(page, 'compose.yaml')
  await replaceFile(page, 'services:\n  load:\n    image: grafana/k6\n    command: run load.js\n')
  const [manual] = await Promise.all([
    page.waitForEvent('popup'),
    page.getByRole('link', { name: 'docs/projects/SERVERS.md, Load tests' }).click(),
  ])
  await expect(heading(manual, 'Load tests')).toBeInViewport()
})

test('[K24] the first page links to the licence notices of everything in the site', async ({ page }) => {
  await page.goto('./')
  const address = await page.getByRole('contentinfo').getByRole('link', { name: 'Licences' }).getAttribute('href')
  const notices = await (await page.request.get(address!)).text()
  const ofPage = [
    'react-dom',
    'react-aria',
    'monaco-editor',
    '@fontsource-variable/inter',
    '@fontsource-variable/jetbrains-mono',
  ]
  const ofWorkers = ['re2js', '@prometheus-io/lezer-promql', 'Ruff, basedpyright and typeshed']
  const ofLabs = ['Pyodide', 'CPython', 'fastapi', 'numpy', 'PostgreSQL', 'ONNX Runtime', 'ReDoc', 'swagger-ui-dist']
  expect([...ofPage, ...ofWorkers, ...ofLabs].filter((name) => !notices.includes(`=\n${name}`))).toEqual([])
  expect(notices).toContain('SIL OPEN FONT LICENSE')
})

test.describe('offline', () => {
  test.use({ serviceWorkers: 'allow' })

  test('[K23] the manual can be searched, although it was never opened before', async ({ page }) => {
    test.slow()
    const server = await serve({ root: FIXTURE_ROOTS, port: 0 })
    await page.goto(server.url)
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null).finally(() => server.close())
    await page.reload()
    await page.getByRole('contentinfo').getByRole('link', { name: 'Manual' }).click()
    await searchField(page).fill('load tests')
    await page
      .getByRole('link', { name: /: Load tests$/ })
      .first()
      .click()
    await expect(heading(page, 'Load tests')).toBeInViewport()
  })

  test('[K39] the course’s search and the manual’s explain an error message', async ({ page }) => {
    test.slow()
    const server = await serve({ root: FIXTURE_ROOTS, port: 0 })
    await page.goto(server.url)
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null).finally(() => server.close())
    await page.reload()
    await page.getByRole('button', { name: /^Search/ }).click()
    await page.getByRole('searchbox').fill("AttributeError: 'NoneType' object has no attribute 'seats'")
    await expect(explanation(page)).toContainText('A value is None')
    await page.getByRole('menuitem', { name: /Search the manual/ }).click()
    await expect(page.getByRole('main').getByRole('status')).toContainText('An explanation for')
    await searchField(page).fill('sqlite3.IntegrityError: UNIQUE constraint failed: ticket.seat')
    await expect(explanation(page)).toContainText('session.rollback()')
    expect(await violations(page)).toEqual([])
    await page.screenshot({ path: test.info().outputPath('manual.png') })
    await page.setViewportSize(PHONE)
    await page.emulateMedia({ colorScheme: 'dark' })
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(PHONE.width)
    await page.screenshot({ path: test.info().outputPath('manual-phone.png') })
  })
})
