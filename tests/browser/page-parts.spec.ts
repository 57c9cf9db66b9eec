import { passedLesson, restoreResults } from './results.ts'
import { expect, test } from './test.ts'

test('[U23] a part says what it is about, and its review lists what it has taught and leads to the daily review', async ({
  page,
}) => {
  await page.goto('./')
  await page.getByRole('link', { name: '1 REST APIs with FastAPI' }).click()
  await expect(page.getByText('teapots, cups and kettles')).toBeVisible()
  await expect(page.getByRole('link', { name: 'Start', exact: true })).toHaveAttribute(
    'href',
    /#\/lesson\/01-rest-apis\/01-first-endpoint$/,
  )
  await page.getByRole('link', { name: 'Review this part' }).click()

  await expect(page.getByRole('region', { name: 'Still to learn' })).toContainText('Write an endpoint')
  await expect(page.getByRole('heading', { name: 'You can now' })).toHaveCount(0)

  await restoreResults(page, [passedLesson('01-rest-apis/01-first-endpoint')])
  await page.goto('./#/part/01-rest-apis/review')
  await expect(page.getByRole('region', { name: 'You can now' })).toContainText('Write an endpoint')
  await expect(page.getByRole('region', { name: 'What comes next' })).toContainText('Part 2, From one service to many')
  await expect(page.getByRole('link', { name: 'Start today’s review' })).toHaveAttribute('href', /#\/review$/)
  await expect(page.getByRole('link', { name: 'Next part', exact: true })).toHaveAttribute('href', /#\/part\/02-/)
})
