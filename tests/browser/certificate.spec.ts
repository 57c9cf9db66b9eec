import fs from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { newLessonFiles, OF_EXAMPLE } from '../../src/authoring/skeleton.ts'
import { serve, type RunningServer } from '../../src/publish/site/serve.ts'
import { withFingerprint, type Evidence, type Work } from '../../src/course/certify/self-study/evidence.ts'
import { readCertificate, writeCertificate } from '../../src/course/certify/self-study/file.ts'
import { planSitting } from '../../src/course/sitting/plan.ts'
import { faultline, folder } from '../cli/faultline.ts'
import { quiz, QUIZ } from '../course/sitting/quiz.ts'
import { violations } from './axe.ts'
import { code, editorReady, LAPTOP, openFile, openLesson, PHONE, replaceFile, SLOW } from './page.ts'
import { expect, test, type Page } from './test.ts'

/** A course of one lesson and a short exam. One learner earns its certificates, and others verify them. */
test.describe.configure({ timeout: 400_000 })
test.use({ viewport: LAPTOP })

const HELLO = newLessonFiles('Say hello', OF_EXAMPLE)
const NAME = 'Learner <b>One</b>'
const under = (place: string, files: object): Record<string, string> =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`lessons/01-part/${place}/${name}`, text as string]))

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const verdict = (page: Page, name: string) => page.getByRole('heading', { level: 2, name, exact: true })
const choose = (page: Page, text: string) =>
  page
    .getByLabel('Certificate file')
    .setInputFiles({ name: 'a.html', mimeType: 'text/html', buffer: Buffer.from(text) })

async function save(page: Page): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save the certificate').click()])
  return fs.readFileSync(await download.path(), 'utf8')
}

async function expectOnePage(page: Page): Promise<void> {
  for (const format of ['A4', 'Letter'])
    expect((await page.pdf({ format, landscape: true })).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1)
}

/** What a forger would do who knows the format: change the work, and compute the fingerprint again. */
function forged(file: string, change: (work: Work) => Partial<Work>): string {
  const evidence: Evidence = readCertificate(Buffer.from(file))
  const [first, ...others] = evidence.lessons
  return writeCertificate(withFingerprint({ ...evidence, lessons: [{ ...first!, ...change(first!) }, ...others] }), '')
}

async function passTheLesson(page: Page, site: string): Promise<void> {
  await openLesson(page, `${site}#/lesson/01-part/01-hello`)
  await replaceFile(page, HELLO['solution/orders/main.py']!)
  await expect(code(page)).toContainText('"world"')
  await button(page, 'Check').click()
  await expect(page.getByRole('region', { name: 'You can now' })).toBeVisible(SLOW)
}

async function passTheExam(page: Page, site: string): Promise<void> {
  const { tasks } = planSitting(await quiz(), { seed: 7 })
  const running = () => expect(button(page, 'Hand in…')).toBeEnabled(SLOW)
  await page.goto(`${site}#/sitting/01-part/02-quiz`)
  await page.getByLabel(/^Seed/).fill('7')
  await button(page, 'Begin').click()
  await running()
  await editorReady(page)
  for (const { name, drawn } of tasks) {
    await openFile(page, `shop/${name}.txt`)
    await expect(code(page)).toContainText('nothing')
    await replaceFile(page, drawn['sign']!)
    await expect(code(page)).toHaveText(drawn['sign']!)
  }
  await button(page, 'Deploy').click()
  await expect(button(page, 'Deploy')).toBeDisabled(SLOW)
  for (const { mail } of tasks) {
    const subject = page.getByRole('heading', { name: mail.subject, exact: true })
    // On a slow machine, the mail may come by itself.
    if (!(await subject.isVisible()))
      await Promise.any([button(page, 'Next email').click({ timeout: 30_000 }), subject.waitFor(SLOW)])
    await expect(subject).toBeVisible(SLOW)
    await running()
  }
  await button(page, 'Hand in…').click()
  await button(page, 'Hand in').click()
  await expect(page.getByText('You have earned your certificate of self-study.')).toBeVisible(SLOW)
}

test.describe.serial('in a small course', () => {
  let site: RunningServer
  let made: ReturnType<typeof folder>
  const saved = { course: '', exam: '', link: '' }

  test.beforeAll(async () => {
    test.setTimeout(400_000)
    made = folder({
      'lessons/course.yaml': 'title: Small services\naudience: self-study\n',
      'lessons/01-part/module.yaml': 'title: Part\n',
      ...under('01-hello', HELLO),
      ...under('02-quiz', QUIZ),
    })
    const built = await faultline(made.dir, 'build', '--local')
    expect(built.code, built.stderr).toBe(0)
    site = await serve({ root: path.join(made.dir, 'site'), port: 0 })
  })
  test.afterAll(async () => {
    await site?.close()
    made?.remove()
  })

  test('[A13] [A14] [A17] a learner earns both certificates, and prints and saves them', async ({ page }) => {
    await passTheLesson(page, site.url)
    await expect(page.getByText(/instructor/)).toHaveCount(0)
    await page.goto(`${site.url}#/certificate`)
    await expect(page.getByText('You have 1 lesson to go')).toBeVisible()
    await expect(button(page, 'Save the certificate')).toHaveCount(0)

    await passTheExam(page, site.url)
    await expect(page.getByText(/instructor/)).toHaveCount(0)
    await expect(page.getByRole('link', { name: 'See its record' })).toBeVisible()
    await page.getByRole('link', { name: 'your certificate of self-study' }).click()
    await expect(button(page, 'Save the certificate')).toBeDisabled()
    await page.getByRole('textbox', { name: 'Your name' }).fill(NAME)
    // On a slow machine, a repair may come too late for its extra point, so no test expects an exact score.
    await expect(page.getByRole('img', { name: `${NAME} has passed Small services: Quiz` })).toBeVisible()
    saved.exam = await save(page)
    await button(page, 'Copy a link').click()
    await expect(page.getByText('Link copied.')).toBeVisible()
    saved.link = await page.evaluate(() => navigator.clipboard.readText())
    expect(await violations(page)).toEqual([])
    await expectOnePage(page)

    await page.getByRole('link', { name: 'The course' }).click()
    await expect(page.getByRole('img', { name: /2 lessons, 1[456] of 16 points/ })).toBeVisible()
    saved.course = await save(page)
    const file = path.join(made.dir, 'certificate.html')
    fs.writeFileSync(file, saved.course)
    await page.goto(pathToFileURL(file).href)
    await expect(page.getByRole('main')).toContainText(NAME)
    await expect(page.getByRole('main')).toContainText('Self-study, not supervised')
    // Its script has run, so its policy allows it.
    await expect(page.locator('.text')).toHaveAttribute('style', /--fit/)
    await expectOnePage(page)
  })

  test('[A15] [A16] another browser shows the work, grades it again and confirms it', async ({ page }) => {
    const { fingerprint } = readCertificate(Buffer.from(saved.course))
    await page.goto(`${site.url}#/verify/${fingerprint}`)
    await choose(page, saved.exam)
    await expect(page.getByRole('alert')).toContainText(`the certificate that led you here has ${fingerprint}`)
    await choose(page, saved.course)
    const claims = page.getByRole('region', { name: 'What the certificate claims' })
    await expect(claims).toContainText(NAME)
    await expect(claims).toContainText(fingerprint)
    await page.locator('summary', { hasText: 'Say hello' }).click()
    await expect(page.getByRole('insertion').filter({ hasText: 'return {"hello": "world"}' })).toBeVisible()
    await page.locator('summary', { hasText: 'Quiz' }).click()
    await expect(page.getByRole('heading', { name: /^Deployed at/ })).toBeVisible()

    await button(page, 'Grade the work again').click()
    await button(page, 'Stop').click()
    await expect(verdict(page, 'Not verified yet')).toBeVisible()
    await page.getByRole('button', { name: /^Grade the (work again|rest)/ }).click()
    await expect(verdict(page, 'Confirmed')).toBeVisible(SLOW)
    expect(await violations(page)).toEqual([])
    await page.emulateMedia({ colorScheme: 'dark' })
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark')
    expect(await violations(page, { onlyColours: true })).toEqual([])

    await page.goto(`${site.url}#/progress`)
    await page.reload()
    await expect(page.getByText('2 lessons ahead of you')).toBeVisible()
  })

  test('[A14] [A16] the link verifies the exam, on a phone', async ({ page }) => {
    await page.setViewportSize(PHONE)
    await page.goto(saved.link)
    await button(page, 'Grade the work again').click()
    await expect(verdict(page, 'Confirmed')).toBeVisible(SLOW)
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(PHONE.width)
  })

  test('[A15] [A16] changed files or a changed score are refused, even with a new fingerprint', async ({ page }) => {
    await page.goto(`${site.url}#/verify`)
    await choose(page, saved.exam.replace(/\d+ of 14 points/, '44 of 44 points'))
    await expect(page.getByRole('alert')).toContainText(/Refused.*does not match its evidence/)
    await choose(page, saved.course.replace('\\"world\\"', '\\"moon\\"'))
    await expect(page.getByRole('alert')).toContainText(/Refused.*does not match its fingerprint/)

    const edits = { 'orders/main.py': HELLO['mutants/greets-nobody/orders/main.py']! }
    await choose(
      page,
      forged(saved.course, () => ({ edits })),
    )
    await page.locator('summary', { hasText: 'Say hello' }).click()
    await button(page, 'Grade only this lesson').click()
    await expect(verdict(page, 'Refused')).toBeVisible(SLOW)
    await expect(page.getByText('Say hello: The work does not pass. 0 of 1 check passed.')).toBeVisible()

    await choose(
      page,
      forged(saved.exam, () => ({ points: 44, pointsMax: 44 })),
    )
    await button(page, 'Grade the work again').click()
    await expect(verdict(page, 'Refused')).toBeVisible(SLOW)
    await expect(page.getByText(/^Quiz: The work earns \d+ of 14 points, but the certificate claims 44/)).toBeVisible()
    await expect(page.getByRole('img', { name: /^Certificate/ })).toHaveCount(0)
  })

  test('[A16] the site of another course neither confirms nor refuses it', async ({ page }) => {
    await page.goto('./#/verify')
    await expect(button(page, 'Choose the file…')).toBeVisible()
    expect(await violations(page)).toEqual([])
    const dataTransfer = await page.evaluateHandle((text) => {
      const dropped = new DataTransfer()
      dropped.items.add(new File([text], 'certificate.html'))
      return dropped
    }, saved.course)
    await page.getByRole('main').dispatchEvent('drop', { dataTransfer })
    await expect(verdict(page, 'Could not be repeated')).toBeVisible()
    await expect(page.getByText('The certificate is from another course.')).toBeVisible()
  })
})

test('[A13] [A17] the index leads to a preview, and only a learner in a class reads of an instructor', async ({
  page,
}) => {
  await page.goto('./')
  await expect(page.getByRole('heading', { name: 'What you get' })).toBeVisible()
  await expect(page.getByText(/instructor/)).toHaveCount(0)
  await page.getByRole('link', { name: 'a certificate of self-study' }).click()
  await expect(
    page.getByRole('img', { name: /^Preview: .*has completed the course Python Microservices/ }),
  ).toBeVisible()
  await expect(page.getByText(/instructor/)).toHaveCount(0)
  expect(await violations(page)).toEqual([])
  await page.getByRole('link', { name: 'Progress', exact: true }).click()
  const inClass = page.getByLabel('I am taking this course in a class')
  await expect(inClass).not.toBeChecked()
  await expect(page.getByText(/instructor/)).toHaveCount(0)
  await inClass.check()
  await page.goto('./#/sitting/08-capstone/04-exam')
  await page.reload()
  await expect(page.getByLabel('Seed, if your instructor has given you one')).toBeVisible()
})
