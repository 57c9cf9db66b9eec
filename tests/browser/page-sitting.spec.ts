import fs from 'node:fs'
import path from 'node:path'
import { loadLesson } from '../../src/course/lesson/load.ts'
import { applyHunks } from '../../src/course/diff/apply-diff.ts'
import { planSitting, type Plan, type SittingLesson } from '../../src/course/sitting/plan.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { faultline } from '../cli/faultline.ts'
import { violations } from './axe.ts'
import { killTabs } from './kill-tabs.ts'
import { code, codeArea, editorReady, LAPTOP, openFile, PHONE, replaceFile, typeAtStart } from './page.ts'
import { expect, test, type Page } from './test.ts'

const DRILL = '08-capstone/01-incident-drill'
const PRACTICE = '08-capstone/03-practice-exam'
const EXAM = '08-capstone/04-exam'
/** KILLS=10 kills more tabs. */
const KILLS = Number(process.env['KILLS'] ?? 2)
/** Six interpreters and a database start, or play minutes of a sitting. */
const LONG = { timeout: 300_000 }

test.describe.configure({ timeout: 900_000 })

const lessonOf = async (id: string) => (await loadLesson(path.join(ROOT, 'lessons', id))).lesson as SittingLesson
/** The first sitting whose first task suits a test, so that the test does not depend on what one seed draws. */
const planThatBegins = (lesson: SittingLesson, suits: (task: Plan['tasks'][number]) => boolean): Plan =>
  Array.from({ length: 50 }, (_, seed) => planSitting(lesson, { seed })).find(({ tasks }) => suits(tasks[0]!))!
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const running = (page: Page) => expect(button(page, 'Hand in…')).toBeEnabled(LONG)

async function begin(page: Page, id: string, seed: number): Promise<void> {
  await page.goto(`./#/lesson/${id}`)
  await button(page, id === DRILL ? 'Start the drill…' : 'Start the exam…').click()
  await page.getByLabel(/^Seed/).fill(String(seed))
  await button(page, 'Begin').click()
  await running(page)
}

test('[U61] a drill keeps its help: the platform, the meaning of task=1, and the hints', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  await begin(page, DRILL, 7)
  await page.getByRole('tab', { name: 'Help' }).click()
  const help = page.getByRole('article', { name: 'Help' })
  await expect(help).toContainText('The platform makes three promises')
  await expect(help).toContainText('task=1 marks one who is involved')
  await expect(help).toContainText('Separately, you earn 2 points if at most 40 ordinary customers are let down')
  await help.getByText('I do not know where to start').click()
  await expect(help.getByText(/^Did the customer wait/)).toBeVisible()
  await help.getByRole('link', { name: 'the logs' }).click()
  await expect(page.getByRole('tab', { name: /^Logs/, selected: true })).toBeVisible()
  expect(await violations(page)).toEqual([])
})

async function nextMail(page: Page, { mail }: Plan['tasks'][number]): Promise<void> {
  const subject = page.getByRole('heading', { name: mail.subject, exact: true })
  // On a slow machine the mail may come by itself before the button is pressed.
  if (!(await subject.isVisible()))
    await Promise.any([button(page, 'Next email').click({ timeout: 30_000 }), subject.waitFor(LONG)])
  await expect(subject).toBeVisible(LONG)
  await running(page)
}

async function solve(page: Page, plan: Plan): Promise<void> {
  const { deploy, solution } = plan.tasks[0]!
  const given = applyHunks(plan.platform, deploy)
  const solved = applyHunks(given, solution)
  await editorReady(page)
  for (const file of new Set(solution.map((hunk) => hunk.path))) {
    await openFile(page, file)
    await expect(code(page)).toContainText((given[file] as string).split('\n')[0]!)
    await replaceFile(page, solved[file] as string)
  }
  await button(page, 'Deploy').click()
  await expect(button(page, 'Deploy')).toBeDisabled(LONG)
}

async function handIn(page: Page): Promise<void> {
  await button(page, 'Hand in…').click()
  await button(page, 'Hand in').click()
  await expect(page.getByRole('tab', { name: 'Result' })).toBeVisible(LONG)
}

/** Saves the sitting, and expects that the command line has the same log and the same result as the page. */
async function expectSameWhenGraded(
  page: Page,
  id: string,
): Promise<{ passed: boolean; marks: { id: string; points: number }[] }> {
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save the sitting').click()])
  const file = test.info().outputPath('sitting.json')
  await download.saveAs(file)
  const { stdout, stderr } = await faultline(ROOT, 'test', file, '--lesson', `lessons/${id}`, '--json')
  expect(stderr).toBe('')
  const result = JSON.parse(stdout) as {
    passed: boolean
    reason: string
    isSameLog: boolean
    marks: { id: string; points: number }[]
  }
  expect(result.isSameLog).toBe(true)
  await expect(page.getByText(result.reason)).toBeVisible()
  fs.rmSync(file)
  return result
}

test('[Z4] [Z5] [Z6] a drill: mail, repair, report, result, point of no return, and the same when it is graded', async ({
  page,
}) => {
  const plan = planThatBegins(await lessonOf(DRILL), ({ services }) => services === undefined)
  const task = plan.tasks[0]!
  await begin(page, DRILL, plan.seed)
  await nextMail(page, task)
  await solve(page, plan)
  // Typing had lowered the lab to a strip without the map.
  await expect(page.getByRole('button', { name: /^Enlarge the map/ })).toBeVisible()
  expect(await violations(page)).toEqual([])

  await page.getByRole('tab', { name: 'Report' }).click()
  await page.getByLabel('Which service caused the incident?').selectOption(task.report!.service)
  for (const field of await page.getByRole('tabpanel', { name: 'Report' }).getByRole('textbox').all())
    await field.fill('This is <b>my</b> own sentence.')
  await handIn(page)
  await expect(page.getByText('Passed', { exact: true })).toBeVisible()
  await expect(page.getByText('This is <b>my</b> own sentence.')).toHaveCount(4)
  await expect(
    page.getByText('If you had fixed the problem by this moment, no customer would have been let down.'),
  ).toBeVisible(LONG)
  expect(await violations(page)).toEqual([])
  await page.getByRole('button', { name: /You deployed/ }).click()
  await expect(page.getByRole('tab', { name: /^Events/ })).toHaveAttribute('aria-selected', 'true')
  expect((await expectSameWhenGraded(page, DRILL)).passed).toBe(true)

  await page.goto('./')
  await expect(page.getByRole('link', { name: /Incident drill/ })).toContainText('1 of 1 checks passed')
})

test('[Z5] [Z17] a drill in Kubernetes: kubectl, a repaired Dockerfile, a reload, and the same when it is graded', async ({
  page,
}) => {
  await page.setViewportSize(LAPTOP)
  const plan = planThatBegins(await lessonOf(DRILL), ({ name }) => name === 'swallowed-signal')
  await begin(page, DRILL, plan.seed)
  await nextMail(page, plan.tasks[0]!)
  await page.getByRole('tab', { name: /^Terminal/ }).click()
  const terminal = page.getByRole('tabpanel', { name: /^Terminal/ })
  await terminal.getByRole('textbox').fill('kubectl get pods')
  await page.keyboard.press('Enter')
  await expect(terminal).toContainText(/catalogues-\S+ +1\/1 +Running/)
  await solve(page, plan)
  await expect(page.getByText('Deployed catalogues.', { exact: true })).toBeVisible()

  await page.reload()
  await running(page)
  await page.getByRole('tab', { name: 'Deployments' }).click()
  await expect(page.getByRole('list', { name: /^Deployments/ }).locator('b')).toHaveText(['You deployed catalogues'])
  await handIn(page)
  const { marks } = await expectSameWhenGraded(page, DRILL)
  expect(marks[0]).toMatchObject({ id: 'swallowed-signal', points: 4 })
})

test('[U39] the diffs of a colleague’s deployment and of one’s own are still there after a reload', async ({
  page,
}) => {
  await page.setViewportSize(LAPTOP)
  const plan = planThatBegins(await lessonOf(PRACTICE), ({ deploy }) => deploy.length > 0)
  const file = plan.tasks[0]!.deploy[0]!.path
  await page.goto(`./#/sitting/${PRACTICE}`)
  await expect(page.getByText(/should already know parts 1 to 8/)).toContainText('Resilience')
  await begin(page, PRACTICE, plan.seed)
  await nextMail(page, plan.tasks[0]!)
  await button(page, `Diff of ${file}`).click()
  const dialog = page.getByRole('dialog', { name: /^A colleague deployed/ })
  await expect(dialog.locator('.line-insert').first()).toBeVisible()
  await dialog.getByRole('button', { name: 'Open in the editor' }).click()
  await expect(dialog).toHaveCount(0)
  await expect(page.getByRole('button', { pressed: true }).and(page.getByTitle(file))).toBeVisible()
  await typeAtStart(page, '#mine\n')
  await button(page, 'Deploy').click()
  await expect(button(page, 'Deploy')).toBeDisabled(LONG)

  await page.reload()
  await expect(page.getByText('Fetching your email…')).toBeVisible()
  await running(page)
  await page.getByRole('tab', { name: 'Deployments' }).click()
  const list = page.getByRole('list', { name: /^Deployments/ })
  await expect(list).toContainText(/You deployed.*A colleague deployed/)
  await list.getByRole('button').first().click()
  await expect(page.getByRole('dialog').locator('.editor.modified')).toContainText('#mine')
  await expect(page.getByRole('dialog').locator('.editor.original')).not.toContainText('#mine')
})

async function secondsLeft(page: Page): Promise<number> {
  return (await page.getByRole('timer').innerText()).split(':').reduce((sum, part) => sum * 60 + Number(part), 0)
}

test(`[Z4] [Z15] an exam whose tab is killed ${KILLS} times loses no edit and no deployment, and at most a second`, async ({
  context,
  page: first,
}) => {
  const plan = planThatBegins(await lessonOf(EXAM), ({ kind }) => kind === 'service')
  let page = first
  await begin(page, EXAM, plan.seed)
  await nextMail(page, plan.tasks[0]!)
  await solve(page, plan)
  for (let kill = 1; kill <= KILLS; kill++) {
    await codeArea(page).click()
    await page.keyboard.press('ControlOrMeta+Home')
    await page.keyboard.type(`#kill${kill}\n`)
    await expect(code(page)).toContainText(`#kill${kill}`)
    const left = await secondsLeft(page)
    const crashed = page.waitForEvent('crash')
    await killTabs(context)
    await crashed
    await page.close()

    page = await context.newPage()
    await page.goto(`./#/sitting/${EXAM}`)
    await editorReady(page)
    expect(await secondsLeft(page)).toBeLessThanOrEqual(left + 1)
    await expect(code(page)).toContainText(`#kill${kill}`)
    await running(page)
  }
  await handIn(page)
  const { marks } = await expectSameWhenGraded(page, EXAM)
  expect(marks[0]).toMatchObject({ id: plan.tasks[0]!.name, points: 4 })
})

test('[Z8] the incident of the day on a phone: a pause hides it, and its line has a link that replays it', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.clock.setSystemTime(new Date('2027-03-01T12:00:00Z'))
  await page.setViewportSize(PHONE)
  await page.goto('./')
  await page.getByRole('link', { name: 'Incident of the day' }).click()
  await button(page, 'Begin').click()
  await running(page)
  await button(page, 'Pause').click()
  await expect(page.locator('main')).toBeHidden()
  await button(page, 'Resume').click()
  await nextMail(page, planSitting(await lessonOf(DRILL), { seed: 20270301, day: '2027-03-01' }).tasks[0]!)
  await handIn(page)
  await button(page, 'Copy with a replay').click()
  await expect(page.getByText('Copied.')).toBeVisible(LONG)
  const [line, link] = (await page.evaluate(() => navigator.clipboard.readText())).split('\n')
  expect(line).toMatch(/^Faultline 2027-03-01 [🟩🟨🟥]+ not repaired, \d+ customers affected$/u)
  await page.goto(link!)
  await expect(page.getByText(/This is an exact replay/)).toBeVisible(LONG)
  await page.goto('./#/progress')
  await expect(page.getByRole('region', { name: 'Incident of the day' })).toContainText('1 March 2027 Not passed')
})
