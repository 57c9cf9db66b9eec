import fs from 'node:fs'
import type { Challenge } from '../../src/contract/defence.ts'
import type { Action } from '../../src/contract/review.ts'
import type { SavedDefence } from '../../src/page/practice/defence/stores/saved-defence.ts'
import { fixSeed } from './fix-seed.ts'
import { frozen } from './fixture-site/paths.ts'
import { look } from './look.ts'
import { LAPTOP, openLesson, replaceFile, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'

const LESSON = '01-rest-apis/02-errors'
const OWN = `# My own work\n${fs.readFileSync(frozen(LESSON, 'solution/orders/main.py'), 'utf8')}`
const TESTS = `def test_missing(lab):\n    assert lab.get("http://orders:8001/orders/none").status == 404\n`

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const press = (page: Page, name: string) => button(page, name).press('Enter', SLOW)
const region = (page: Page, name: string | RegExp) => page.getByRole('region', { name })

/** Nobody supervises this defence, so the browser knows the answers. */
const readDefence = (page: Page): Promise<SavedDefence> =>
  page.evaluate((id) => JSON.parse(localStorage.getItem(`faultline:sitting:defence:${id}`)!).defence, LESSON)

async function send(page: Page, action: Action): Promise<void> {
  if (action.do !== 'send') throw new Error(`A proof in this lesson should need no “${action.do}”.`)
  const { method, url, body, times = 1 } = action.request
  const proof = region(page, /^Prove it/)
  await proof.getByLabel('Method').selectOption(method)
  await proof.getByLabel('Body').fill(body)
  await proof.getByLabel('Times', { exact: true }).fill(`${times}`)
  await proof.getByLabel('URL').fill(url)
  await page.keyboard.press('Enter')
}

async function proveAndDebug(page: Page, { question, bug }: Challenge): Promise<void> {
  const radios = page.getByRole('radio')
  await radios.first().press('Space')
  const place = question.kind === 'review' ? question.options.indexOf(bug!.symptom) : 0
  for (let i = 0; i <= place; i++) await page.keyboard.press('ArrowDown')
  await look(page, 'review')
  await press(page, 'Lock this prediction')
  await expect(region(page, /^Prove it/)).toBeFocused()
  await page.getByText('Write your own request').press('Enter')
  for (const action of bug!.proof) await send(page, action)
  await expect(button(page, 'Submit the proof')).toBeVisible(SLOW)

  await page.reload()
  await expect(button(page, 'Submit the proof')).toBeVisible(SLOW)
  await expect(radios).toHaveCount(0)
  await look(page, 'proof')
  await press(page, 'Submit the proof')
  await expect(region(page, 'One point')).toBeFocused(SLOW)
  await expect(region(page, 'The lab’s proof')).toContainText('Proved: the outcomes differ.', SLOW)
  await look(page, 'mark')

  await press(page, 'Open in the debugger')
  await expect(page.getByTestId('debug-place')).toContainText(`orders/main.py:${bug!.line} `, SLOW)
  await page.screenshot({ path: test.info().outputPath('debugger.png') })
  await press(page, 'Back to the challenge')
  await expect(button(page, 'Open in the debugger')).toBeFocused()
}

async function writeTests(page: Page): Promise<void> {
  const write = async (text: string) => {
    await page.getByRole('textbox', { name: 'Your tests' }).press('ControlOrMeta+a')
    await page.evaluate((source) => navigator.clipboard.writeText(source), text)
    await page.keyboard.press('ControlOrMeta+v')
  }
  await expect(page.getByRole('textbox', { name: 'Your tests' })).toBeAttached()
  await page.getByText('What a test can do').press('Enter')
  await look(page, 'catch')
  await write(TESTS.replace('404', '200'))
  await press(page, 'Submit the tests')
  await expect(page.getByText('Your tests were not submitted')).toBeVisible(SLOW)
  await look(page, 'failing')
  await write(TESTS)
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByText('1 of 1 test passed on your code.')).toBeVisible(SLOW)
  await press(page, 'Submit the tests')
  await expect(region(page, /point$/)).toContainText(/You caught the bug|pass with the bug too/, SLOW)
  await look(page, 'caught')
}

test.use({ viewport: LAPTOP, permissions: ['clipboard-read', 'clipboard-write'] })

test('[DF10] [DF12] [DF13] [DF14] [DF16] [DF17] a learner passes, defends their code by keyboard, and meets it in the daily review', async ({
  page,
}) => {
  test.setTimeout(test.info().timeout * 6)
  await fixSeed(page)
  await page.goto(`./#/defend/${LESSON}`)
  await expect(page.getByText('this browser has no such files')).toBeVisible()
  await openLesson(page, `./#/lesson/${LESSON}`)
  await replaceFile(page, OWN)
  await page.keyboard.press('ControlOrMeta+Enter')
  await expect(page.getByRole('link', { name: 'Defend your code' })).toBeVisible(SLOW)
  await page.getByRole('link', { name: 'Defend your code' }).press('Enter')
  await expect(button(page, 'Begin the defence')).toBeVisible()
  await page.reload()
  await expect(button(page, 'Begin the defence')).toBeVisible()
  await look(page, 'introduction')
  await press(page, 'Begin the defence')

  const met = new Set<string>()
  for (let at = 0; at < 5; at++) {
    await expect(page.getByText(`Challenge ${at + 1} of 5`)).toBeVisible()
    await expect(region(page, /^(Review|Catch) it/)).toBeFocused(SLOW)
    const challenge = (await readDefence(page)).challenges[at]!
    const kind =
      challenge.question.kind === 'catch' ? 'catch' : challenge.bug && !met.has('proof') ? 'proof' : 'approval'
    met.add(kind)
    if (kind === 'catch') await writeTests(page)
    else if (kind === 'proof') await proveAndDebug(page, challenge)
    else {
      await page.getByRole('radio', { name: /^No difference/ }).press('Space')
      await press(page, 'Approve')
      await expect(region(page, challenge.bug ? 'This costs a point' : 'One point')).toBeFocused()
    }
    if (at < 4) await press(page, 'Next challenge')
  }
  expect(met.size).toBe(3)
  const points = (await readDefence(page)).marks.reduce((sum, mark) => sum + mark.points, 0)
  const score = `${Math.max(0, points)} of 5`
  await press(page, 'See your score')
  await expect(region(page, `You scored ${score}`)).toContainText('it can be done with help')
  await look(page, 'ending')
  await press(page, 'Defend it again')
  await expect(region(page, 'Your earlier defences').getByRole('listitem')).toHaveText([new RegExp(`^${score}, on`)])

  await page.getByRole('link', { name: 'Daily review' }).press('Enter')
  await expect(region(page, 'Review it')).toBeFocused(SLOW)
  await look(page, 'daily')
  await press(page, 'Skip this challenge')
  await press(page, 'Finish')
  await expect(page.getByRole('list', { name: 'Worth another look' })).toContainText('A challenge on your code')

  await openLesson(page, `./#/lesson/${LESSON}`)
  await expect(page.getByRole('heading', { name: 'You have passed this lesson' })).toBeVisible()
})
