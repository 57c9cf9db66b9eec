import path from 'node:path'
import { ROOT } from '../../src/node/system/paths.ts'
import { renderManual } from '../../tools/manual/render.ts'
import { REFLOWED, reflowProblems, spacingProblems } from './audit.ts'
import { violations } from './axe.ts'
import { LAPTOP, PHONE } from './page.ts'
import { expect, test } from './test.ts'

/** Pages of docs/ in the fixture site. Keep this short: it runs after every edit to the manual. */
test.use({ viewport: LAPTOP })

test.beforeEach(async ({ page }) => {
  const manual = renderManual((file) => `of-manual/${file}`)
  await page.addInitScript(`globalThis.manualOfTest = ${JSON.stringify(manual)}`)
  await page.route('**/of-manual/**', (route) =>
    route.fulfill({ path: path.join(ROOT, route.request().url().split('/of-manual/')[1]!) }),
  )
})

test('[U43] the report has all 55 criteria, is accessible, and fits a narrow window', async ({ page }) => {
  await page.goto('./#/accessibility')
  await expect(page.getByRole('cell', { name: /^\d\.\d\.\d+ / })).toHaveCount(55)
  expect.soft(await violations(page)).toEqual([])
  await page.setViewportSize(REFLOWED)
  expect.soft(await spacingProblems(page)).toEqual([])
  expect.soft(await reflowProblems(page)).toEqual([])
})

test('[K23] the guide for learners is accessible, and the one to grading fits a phone', async ({ page }) => {
  await page.goto('./#/manual/learning/course')
  await expect(page.getByRole('heading', { level: 1, name: 'Take the course' })).toBeVisible()
  expect(await violations(page)).toEqual([])

  await page.setViewportSize(PHONE)
  await page.emulateMedia({ colorScheme: 'dark' })
  await page.goto('./#/manual/teaching/grading')
  await expect(page.getByRole('heading', { level: 1, name: 'Grade a class' })).toBeVisible()
  await expect(page.getByRole('main').getByRole('img')).not.toHaveJSProperty('naturalWidth', 0)
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(PHONE.width)
  expect(await violations(page)).toEqual([])
})
