import { DIST } from '../../src/node/system/paths.ts'
import { serve } from '../../src/publish/site/serve.ts'
import { servicesReady } from './page.ts'
import { allowPythonHelp } from './python-help.ts'
import { expect, test, type Page } from './test.ts'

/** Collects all errors in a page, and all requests to other hosts. */
function troublesOf(page: Page, origin: string): string[] {
  const troubles: string[] = []
  page.on('pageerror', (error) => troubles.push(`error: ${error.message}`))
  page.on('console', (message) => {
    if (message.type() === 'error') troubles.push(`console: ${message.text()}`)
  })
  page.on('response', (response) => {
    if (response.status() >= 400) troubles.push(`${response.status()}: ${response.url()}`)
  })
  page.on('request', (request) => {
    if (!request.url().startsWith(origin) && !/^(data|blob):/.test(request.url()))
      troubles.push(`elsewhere: ${request.url()}`)
  })
  return troubles
}

test('the build works under a sub-path of any host, a lab in it too, and asks nothing of another', async ({ page }) => {
  test.setTimeout(150_000)
  await allowPythonHelp(page)
  const server = await serve({ root: DIST, port: 4373, base: '/some/sub/path/' })
  try {
    const troubles = troublesOf(page, server.url)
    await page.goto(server.url)
    await page
      .getByRole('link', { name: /Your first endpoint/ })
      .first()
      .click()
    await expect(page.locator('.monaco-editor').first()).toBeVisible()
    await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
    await servicesReady(page, 'orders')
    expect(troubles).toEqual([])
  } finally {
    await server.close()
  }
})

test('the course index does not fetch the editor or the sandbox', async ({ page }) => {
  const requested: string[] = []
  page.on('request', (request) => requested.push(new URL(request.url()).pathname))
  await page.goto('/')
  await expect(page.getByRole('link', { name: /Your first endpoint/ }).first()).toBeVisible()
  expect(requested.filter((path) => /monaco|\/sandbox\//.test(path))).toEqual([])
})
