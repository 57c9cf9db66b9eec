import { EXAM } from '../school/tiny-exam.ts'
import { code, editorReady, openFile, replaceFile } from './page.ts'
import { expect, type Page } from './test.ts'

export { examCourse } from '../school/tiny-exam.ts'

/** The steps of sitting the tiny exam in a school. Each takes the page of a member who is signed in. */

/** Two interpreters start, or a sitting is graded. */
const LONG = { timeout: 180_000 }

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
export const examRunning = (page: Page) => expect(button(page, 'Hand in…')).toBeEnabled(LONG)
export const openExam = (page: Page) => page.goto(new URL(`/#/sitting/${EXAM}`, page.url()).href)

export async function beginExam(page: Page): Promise<void> {
  if (!page.url().includes(`/sitting/${EXAM}`)) await openExam(page)
  await button(page, 'Begin').click()
  await examRunning(page)
}

/** Skips to the mail of task 1 or 2. Returns the file that it is about, and the word that belongs there. */
export async function readTask(page: Page, number: number): Promise<{ file: string; word: string }> {
  const mail = page.getByRole('listitem').filter({ hasText: `task ${number} ·` })
  await examRunning(page)
  // On a slow machine the mail may come by itself before the button is pressed.
  if (!(await mail.isVisible())) await Promise.any([button(page, 'Next email').click(), mail.waitFor(LONG)])
  await mail.waitFor(LONG)
  await examRunning(page)
  const [, word, file] = /Write (\w+) into (\S+), please/.exec(await mail.innerText())!
  return { file: file!, word: word! }
}

export async function repair(page: Page, { file, word }: { file: string; word: string }): Promise<void> {
  await editorReady(page)
  await openFile(page, file)
  await expect(code(page)).toContainText('nothing')
  await replaceFile(page, `${word}\n`)
  await button(page, 'Deploy').click()
  await expect(button(page, 'Deploy')).toBeDisabled(LONG)
}

/** Hands in, and returns the section with the official result once it has a verdict. */
export async function handInExam(page: Page) {
  await examRunning(page)
  await button(page, 'Hand in…').click()
  await button(page, 'Hand in').click()
  const result = page.getByRole('region', { name: 'Official result' })
  await expect(result).toContainText(/\d+ of 14 points/, LONG)
  return result
}

/** Sits the whole exam, and earns all of its 14 points. */
export async function passExam(page: Page): Promise<void> {
  await beginExam(page)
  for (const number of [1, 2]) await repair(page, await readTask(page, number))
  await expect(await handInExam(page)).toContainText('14 of 14 points')
}
