import { violations } from './axe.ts'
import { expect, test } from './test.ts'

test('axe sees a change that is made after it has been loaded', async ({ page }) => {
  await page.setContent('<!doctype html><html lang="en"><title>Orders</title><main><h1>Orders</h1></main>')
  expect(await violations(page)).toEqual([])
  await page.locator('main').evaluate((main) => main.append(document.createElement('input')))
  expect(await violations(page)).toEqual([expect.stringMatching(/^label: /)])
})
