import { chooseInMenu, openLesson } from './page.ts'
import { expect, test, type Locator, type Page } from './test.ts'

const LESSON = './#/lesson/01-rest-apis/02-errors'
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).filter({ visible: true })

/** The second click of a double click, wherever the first has landed. The page has had time to change meanwhile. */
async function clickAgain(target: Locator): Promise<void> {
  await target.hover()
  await target.page().mouse.down({ clickCount: 2 })
  await target.page().mouse.up({ clickCount: 2 })
}

test('[U105] the second click of a double click does not answer the question that the first has opened', async ({
  page,
}) => {
  await openLesson(page, LESSON)
  await button(page, 'Solution').click()
  await clickAgain(button(page, 'Show the solution'))
  await button(page, 'Not yet').click()
  await expect(page.getByRole('alertdialog')).toHaveCount(0)
  await button(page, 'Show me how').first().click()
  await expect(page.getByRole('alertdialog')).toContainText('Your record and certificate will say')
})

test('[U105] nor does it choose from a list that the first has opened, or close it', async ({ page }) => {
  await page.clock.install()
  await openLesson(page, LESSON)
  await button(page, 'Commands').click()
  const entry = page.getByRole('menuitem').first()
  await clickAgain(entry)
  await page.mouse.move(2, 700)
  await page.mouse.down({ clickCount: 2 })
  await page.mouse.up({ clickCount: 2 })
  // React Aria finishes a press by itself if no click follows it.
  await page.clock.runFor(1000)
  await expect(entry).toBeVisible()
  await entry.click()
  await expect(page.getByRole('searchbox')).toHaveCount(0)
})

test('[U105] quick clicks on one button all count', async ({ page }) => {
  await openLesson(page, LESSON)
  const toggle = button(page, 'File tree')
  const before = await toggle.getAttribute('aria-expanded')
  await toggle.dblclick()
  await expect(toggle).toHaveAttribute('aria-expanded', before!)
})

test('[U109] a project is deleted only once that is confirmed', async ({ page }) => {
  await openLesson(page, LESSON)
  await chooseInMenu(page, 'Open a copy in the playground')
  await page.getByRole('link', { name: 'Playground' }).click()
  const remove = page.getByRole('button', { name: /^Delete ./ })
  await remove.click()
  await clickAgain(button(page, 'Delete'))
  await button(page, 'Keep it').click()
  await page.reload()
  await remove.click()
  await button(page, 'Delete').click()
  await expect(button(page, 'Undo')).toBeFocused()
  await expect(remove).toHaveCount(0)
})
