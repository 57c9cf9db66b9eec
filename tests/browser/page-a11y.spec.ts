import { expect, test, type Page } from './test.ts'
import { writeLink } from '../../src/contract/link-encoding.ts'
import { violations } from './axe.ts'
import { withPicker } from './folder-picker.ts'
import { DESKTOP, editorReady, holdSandbox, LESSON, PHONE } from './page.ts'

/** A link to a run that the page has not seen yet. */
const SHARED = writeLink({
  lesson: '04-resilience/01-timeouts',
  start: 'another',
  edits: {},
  seed: 1,
  commands: [],
  until: 2e9,
  moment: { seq: 3, t: 1e9, kind: 'http.response', hash: '0'.repeat(64) },
})

const expectNoViolations = async (page: Page): Promise<void> => expect(await violations(page)).toEqual([])

for (const colorScheme of ['light', 'dark'] as const) {
  for (const [name, viewport] of Object.entries({ desktop: DESKTOP, phone: PHONE })) {
    test.describe(`${colorScheme}, ${name}`, () => {
      test.use({ colorScheme, viewport, reducedMotion: 'reduce' } as object)

      test('the course index', async ({ page }) => {
        await page.goto('./')
        await expect(page.getByRole('heading', { level: 1 })).toBeVisible()
        await expectNoViolations(page)
      })

      test('the pages around the lessons, and search', async ({ page }) => {
        for (const [address, title] of [
          ['glossary', 'Glossary'],
          ['progress', 'Your progress'],
          ['offline', 'Download for offline use'],
          ['part/01-rest-apis', 'REST APIs with FastAPI'],
          ['part/01-rest-apis/review', 'REST APIs with FastAPI'],
          ['record/01-rest-apis', 'REST APIs with FastAPI is not finished yet'],
        ] as const) {
          await page.goto(`./#/${address}`)
          await expect(page.getByRole('heading', { level: 1, name: title })).toBeVisible()
          await expectNoViolations(page)
        }
        await page.goto('./#/progress')
        await page.getByRole('button', { name: /^Search/ }).click()
        await page.keyboard.type('partition')
        await expect(page.getByRole('menuitem').filter({ hasText: /^Text/ }).first()).toBeVisible()
        await expectNoViolations(page)
      })

      test('a lesson', async ({ page }) => {
        await holdSandbox(page)
        await page.goto(LESSON)
        if (name === 'desktop') await editorReady(page)
        else await expect(page.getByRole('button', { name: 'Check', exact: true })).toBeVisible()
        await expectNoViolations(page)
      })

      test('[L3] a shared run that did not come out the same', async ({ page }) => {
        await page.goto(`./#${SHARED}`)
        await expect(page.getByText('The replay differs from the shared run')).toBeVisible({ timeout: 45_000 })
        await expect(page.getByText('The lesson has changed since the link was made.')).toBeVisible()
        await expectNoViolations(page)
      })

      test('a page that is not there', async ({ page }) => {
        await page.goto('./#/lesson/none')
        await expect(page.getByRole('heading', { name: 'This lesson was not found' })).toBeVisible()
        await expectNoViolations(page)
      })

      test('a folder of one’s own, and the way to it', async ({ page }) => {
        await withPicker(page, { 'notes.md': 'No lab yet.' })
        const choose = page.getByRole('button', { name: 'Choose a folder' })
        await expect(choose).toBeVisible()
        await expectNoViolations(page)
        await choose.click()
        await expect(page.getByRole('button', { name: 'Add a first service' })).toBeVisible()
        await expectNoViolations(page)
      })

      test('what opens over a lesson', async ({ page }) => {
        await holdSandbox(page)
        await page.goto(LESSON)
        await expect(page.getByRole('button', { name: 'Check', exact: true })).toBeVisible()
        await page.keyboard.press('ControlOrMeta+k')
        await expect(page.getByRole('menuitem').first()).toBeVisible()
        await expectNoViolations(page)
        await page.keyboard.press('Escape')
        await page.keyboard.press('?')
        await expect(page.getByRole('heading', { name: 'Keyboard shortcuts' })).toBeVisible()
        await expectNoViolations(page)
        await page.keyboard.press('Escape')
        await page.keyboard.press('Alt+s')
        await expect(page.getByRole('alertdialog')).toBeVisible()
        await expectNoViolations(page)
      })

      if (name === 'phone') {
        test('code and lab as sheets', async ({ page }) => {
          await holdSandbox(page)
          await page.goto(LESSON)
          await page.getByRole('button', { name: 'Code' }).click()
          await editorReady(page)
          await expectNoViolations(page)
          await page.getByRole('button', { name: 'Lab', exact: true }).click()
          await expectNoViolations(page)
        })
      }
    })
  }
}
