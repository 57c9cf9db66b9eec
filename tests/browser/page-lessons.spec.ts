import fs from 'node:fs'
import path from 'node:path'
import { violations } from './axe.ts'
import { cutOff } from './cut-off.ts'
import { goToLesson, test } from './one-tab.ts'
import { chooseLayout, DESKTOP, editorReady, PHONE } from './page.ts'
import { expect, type Page } from './test.ts'

const LESSONS = fs
  .globSync('lessons/*/*/lesson.md')
  .map((file) => path.relative('lessons', path.dirname(file)).split(path.sep).join('/'))
  .sort()
const SMALL = { width: 1024, height: 768 }

test.describe.configure({ timeout: 120_000 })
test.use({ reducedMotion: 'reduce' } as object)

/** Opens hints and answers, and shows all tabs of the text. */
async function unfold(page: Page): Promise<void> {
  await page.evaluate(() => {
    for (const hint of document.querySelectorAll<HTMLDetailsElement>('article details')) hint.open = true
  })
  await page.addStyleTag({ content: 'article .tabs > .tab { display: block !important }' })
}

/** Soft assertions let one run report all findings. */
const look = expect.configure({ soft: true })

async function expectWhole(page: Page, where: string): Promise<void> {
  await look.poll(() => cutOff(page), { message: where, timeout: 3000 }).toEqual([])
}

async function expectAccessible(page: Page, where: string): Promise<void> {
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme)
    look(await violations(page, { onlyColours: colorScheme === 'dark' }), `${where}, ${colorScheme}`).toEqual([])
  }
}

for (const lesson of LESSONS) {
  test(`[U17] ${lesson} is seen whole at 1440, 1024 and 390 px, and is accessible in both themes`, async ({ page }) => {
    // The sandbox never finishes loading, so no lab starts. The map needs its list of packages.
    await page.route('**/sandbox/**', (route) => {
      if (route.request().url().endsWith('manifest.json')) void route.continue()
    })
    await page.setViewportSize(DESKTOP)
    await page.emulateMedia({ colorScheme: 'light' })
    await goToLesson(page, lesson)
    await editorReady(page)
    await expect(page.getByRole('button', { name: /^(Service|Function|Deployment) / }).first()).toBeVisible()
    await unfold(page)
    await expectWhole(page, `${lesson}, 1440 px`)
    await expectAccessible(page, `${lesson}, 1440 px`)

    await page.setViewportSize(SMALL)
    await expectWhole(page, `${lesson}, 1024 px`)
    await chooseLayout(page, 'Watch')
    await expectWhole(page, `${lesson}, 1024 px, Watch`)

    await page.setViewportSize(PHONE)
    for (const sheet of ['Code', 'Lab', 'Lesson']) {
      await page.getByRole('navigation').getByRole('button', { name: sheet, exact: true }).click()
      if (sheet === 'Code') await editorReady(page)
      await expectWhole(page, `${lesson}, 390 px, ${sheet}`)
    }
    await expectAccessible(page, `${lesson}, 390 px`)
  })
}
