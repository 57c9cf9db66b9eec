import path from 'node:path'
import { listFiles } from '../../src/node/system/files.ts'
import { DIST } from '../../src/node/system/paths.ts'
import { sizeOfFolder } from '../../src/publish/site/finish-site.ts'
import { REFLOWED, reflowProblems, spacingProblems } from './audit.ts'
import { violations } from './axe.ts'
import { unpublished } from './static-hosts/mock-host.ts'
import { HOSTS } from './static-hosts/rules.ts'
import { expect, test } from './test.ts'

/** What only dist/ can show, because it has every lesson and every file. */

test('[K13] dist/ has no file of the sandbox twice, and is smaller than 145 MB', () => {
  const names = listFiles(path.join(DIST, 'sandbox')).filter((name) => !name.startsWith('worker.js'))
  expect(new Set(names.map((name) => name.replace(/\.(gz|xz|br|\d)$/, ''))).size).toBe(names.length)
  expect(sizeOfFolder(DIST)).toBeLessThan(145e6)
})

for (const rules of HOSTS)
  test(`[K21] ${rules.name} publishes every file of our whole course`, () => {
    expect(unpublished(rules, DIST)).toEqual([])
  })

test('[PG17] the built site has a setting for its index', async ({ request }) => {
  expect(Object.keys(await (await request.get('packages/index.json')).json())).toEqual(['url'])
})

test('[U43] the index of the whole course is accessible, and fits a narrow window', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.goto('./', { waitUntil: 'networkidle' })
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
  expect.soft(await violations(page)).toEqual([])
  await page.setViewportSize(REFLOWED)
  expect.soft(await spacingProblems(page)).toEqual([])
  expect.soft(await reflowProblems(page)).toEqual([])
})
