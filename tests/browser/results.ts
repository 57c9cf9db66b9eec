import { expect, type Page } from './test.ts'

export const passedLesson = (lessonId: string) => ({ lessonId, passed: ['all'], total: 1, points: 10, pointsMax: 10 })

/** Restores a backup with these results, on the progress page. */
export async function restoreResults(page: Page, lessons: object[]): Promise<void> {
  const buffer = Buffer.from(JSON.stringify({ format: 'faultline-progress', version: 1, lessons }))
  await page.goto('./#/progress')
  await page.getByLabel('Progress file').setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer })
  await expect(page.getByText(/^Loaded the results of/)).toBeVisible()
}
