import { test, useIndex } from './package-index.ts'
import { code, codeArea, editorReady, LAPTOP, openFile, servicesReady, SLOW, typeAtStart } from './page.ts'
import { expect, type Page } from './test.ts'

test.use({ viewport: LAPTOP })

const button = (page: Pick<Page, 'getByRole'>, name: string) => page.getByRole('button', { name, exact: true })
const region = (page: Page, name: string) => page.getByRole('region', { name, exact: true })
const shot = (page: Page, name: string) => page.screenshot({ path: test.info().outputPath(`${name}.png`) })

async function add(page: Page, name: string): Promise<void> {
  await button(region(page, 'Add'), 'Add a service, database or broker').click()
  await page.getByRole('menuitem', { name: name.replace('Add ', '') }).click()
  await button(page.getByRole('dialog', { name }), 'Add').click()
}

async function build(page: Page): Promise<void> {
  await page.goto('./')
  await page.getByRole('navigation', { name: 'Course' }).getByRole('link', { name: 'Playground' }).click()
  await button(page, 'REST API').click()
  await editorReady(page)
  await add(page, 'Add PostgreSQL')
  await add(page, 'Add Kafka')
  await servicesReady(page, 'api', 'worker')
}

async function usePackage(page: Page): Promise<void> {
  await page.getByRole('combobox', { name: 'Service to add the package to' }).selectOption('api')
  await page.getByRole('textbox', { name: 'Add a package' }).fill('greeter')
  await page.keyboard.press('Enter')
  await button(page, 'Install').click()
  await expect(region(page, 'Packages')).toContainText('greeter 1.0', SLOW)
  await openFile(page, 'api/main.py')
  await codeArea(page).click()
  await page.keyboard.press('ControlOrMeta+End')
  await page.keyboard.insertText('\nfrom greeter import greet; print(greet("playground"))')
  await expectLog(page, 'Hello, playground! (1.0)')
}

async function expectLog(page: Page, text: string | RegExp): Promise<void> {
  await page.keyboard.press('Alt+2')
  await expect(page.getByRole('tabpanel').getByText(text).first()).toBeVisible(SLOW)
}

/** A slow machine may use up a search's time before it has found a failure. */
async function breakIt(page: Page): Promise<void> {
  const checks = region(page, 'Checks')
  const [opened, longer] = [page.getByText(/^An earlier moment/), button(checks, 'Search longer')]
  await button(checks, 'Find what breaks').click()
  await opened.or(longer).first().waitFor()
  while (!(await opened.isVisible()) && (await checks.getByRole('list', { name: 'Failures' }).count()) === 0) {
    await longer.click()
    await opened.or(longer).first().waitFor()
  }
  await opened.waitFor()
}

test('[PG3] [PG4] a newcomer builds a system, breaks it and shares it; a second profile forks it', async ({
  page,
  index,
  browser,
}) => {
  test.setTimeout(900_000)
  await test.step('build an API with PostgreSQL and a Kafka consumer', async () => {
    await build(page)
    await button(region(page, 'Add'), 'Create an item').click()
    await expectLog(page, /handled item \w+: teapot/)
  })
  await test.step('add a package', () => usePackage(page))
  await test.step('break it', () => breakIt(page))
  await shot(page, 'broken')
  await button(page, 'Share').click()
  await expect(page.getByRole('checkbox', { name: /^Replay my requests, faults/ })).toBeChecked()
  const field = page.getByRole('textbox', { name: 'Link', exact: true })
  await expect(field).not.toHaveValue('', SLOW)
  const link = await field.inputValue()
  await page.close()

  const profile = await browser.newContext({ viewport: LAPTOP, serviceWorkers: 'block' })
  try {
    await useIndex(profile, index)
    const other = await profile.newPage()
    await other.goto(link)
    await button(other, 'Install').click(SLOW)
    await expect(other.getByText('This is an exact replay')).toBeVisible({ timeout: 2 * SLOW.timeout })
    await shot(other, 'received')

    await button(other, 'Fork').click()
    await button(other, 'Rename the project').waitFor()
    await other.getByText(/^An earlier moment/).waitFor()
    await editorReady(other)
    await expect(region(other, 'Checks')).toContainText('test_kafka.py')
    await expect(region(other, 'Packages')).toContainText('greeter 1.0')
    await typeAtStart(other, '# forked\n')
    await other.reload()
    await expect(code(other)).toContainText('# forked', SLOW)
    await servicesReady(other, 'api', 'worker')
    await other.getByRole('link', { name: 'Create an item' }).first().click()
    await expectLog(other, /handled item \w+: teapot/)
    await shot(other, 'forked')
  } finally {
    await profile.close()
  }
})
