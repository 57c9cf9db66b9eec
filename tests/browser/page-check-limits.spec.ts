import { withPicker } from './folder-picker.ts'
import { editorReady, LAPTOP, openFile, openLesson, PHONE, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'
import { shot } from './write-lesson.ts'

test.describe.configure({ timeout: 240_000 })

async function showOnPhone(page: Page, sheet: string): Promise<void> {
  await page.setViewportSize(PHONE)
  await page
    .getByRole('button', { name: new RegExp(`^${sheet}`) })
    .last()
    .click()
}

test('[G82] a locked file says so above its code, before anything is typed', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  await openLesson(page)
  const notice = page.getByText('Locked: edits here do not count')
  await openFile(page, 'orders/Dockerfile')
  await expect(page.getByRole('button', { name: 'Dockerfile', pressed: true })).toBeVisible()
  await expect(notice).toHaveCount(0)
  await openFile(page, 'payments/main.py')
  await expect(notice).toBeInViewport({ ratio: 1 })
  await shot(page, 'locked')
  await showOnPhone(page, 'Code')
  await expect(notice).toBeInViewport({ ratio: 1 })
  await shot(page, 'locked-phone')
})

test('[G87] an undecided check says so, and why', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  await withPicker(page, {
    'compose.yaml': 'services:\n  api: {build: api, command: "uvicorn main:app --host 0.0.0.0", expose: [8000]}\n',
    'api/main.py': 'from fastapi import FastAPI\napp = FastAPI()\n',
    'checks/test_api.py': `def test_survives_a_crash(lab):
    for point in lab.crash_points("api"):
        with point:
            pass
`,
  })
  await page.getByRole('button', { name: 'Choose a folder' }).click()
  await editorReady(page)
  await page.getByRole('button', { name: 'Check', exact: true }).click()
  const result = page.getByTestId('check-result')
  await expect(result).toContainText('undecided', SLOW)
  await expect(result).toContainText('no crash was tried')
  await expect(page.getByText('0 of 1 check pass').first()).toBeVisible()
  await shot(page, 'undecided')
  await showOnPhone(page, 'Lab')
  await shot(page, 'undecided-phone')
})
