import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import jsQR from 'jsqr'
import { loadLessons } from '../../src/course/lesson/load.ts'
import { AT, LOGO, PASSPHRASE, row, school, type School } from '../grading/certify/school.ts'
import { faultline } from '../cli/faultline.ts'
import { axeOn } from './axe.ts'
import { expect, test, type Page } from './test.ts'

const ROOT = path.join(import.meta.dirname, '../..')
const ISSUER = 'A </script> school of the Faculty of Electrical Engineering, Mathematics and Computer Science'
const LONG = 'Learner María de los Ángeles Twenty-Seventh von und zu Langername-Doppelname of <img src=x> the Third'

let made: School
const run = async (...args: string[]): Promise<void> =>
  expect(await faultline(made.dir, ...args)).toMatchObject({ code: 0 })
const open = (page: Page, file: string) => page.goto(pathToFileURL(file).href)

test.beforeAll(async () => {
  test.setTimeout(180_000)
  process.env['FAULTLINE_PASSPHRASE'] = PASSPHRASE
  made = school({ 'logo.svg': LOGO })
  const lessons = (await loadLessons(ROOT)).map(({ lesson }) => lesson)
  const sitting = { passed: true, needed: 1, skills: [{ name: 'Resilience', points: 18, pointsMax: 20 }] }
  const finished = (learner: string, name: string, part: string) =>
    lessons
      .filter(({ id }) => id.startsWith(part))
      .map(({ id, sitting: rules }) =>
        row(learner, {
          lesson: id,
          person: { name, email: `${learner}@school.example` },
          best: { grade: rules ? { sitting } : {} },
        }),
      )
  made.graded([
    ...finished('long', LONG, ''),
    ...finished('scripts', '学习者 Ученик المتعلم', '03'),
    ...finished('gone', 'Learner Six', '03'),
  ])
  await run(
    'issuer',
    'new',
    'new',
    '--name',
    ISSUER,
    '--url',
    AT,
    '--logo',
    'logo.svg',
    '--colour',
    '#ffd200',
    '--signatory',
    'Instructor One',
    '--signatory-title',
    'Head of Department',
    '--signature',
    'logo.svg',
  )
  await run('certify', 'results', '--issuer', 'new', '--course', ROOT, '--out', 'out')
  await run('issuer', 'revoke', 'new', 'Learner Six', '--reason', 'Issued by mistake')
})
test.afterAll(() => made.remove())

/** A static host: it serves the files of public/, and nothing else. */
test.beforeEach(({ page }) =>
  page.route(/^https:/, (route) => {
    const file = made.at(route.request().url().replace(AT, 'new/public').replace(/\/$/, '/index.html'))
    return route.fulfill(existsSync(file) ? { path: file } : { status: 404, body: 'Not found' })
  }),
)

for (const format of ['A4', 'Letter']) {
  test(`[A7] a certificate is one page of ${format}, with nothing cut off`, async ({ page }) => {
    const files = [
      ['long', 'course'],
      ['long', '01-rest-apis'],
      ['long', '08-capstone-04-exam'],
      ['scripts', '03-event-driven'],
    ]
    for (const [learner, name] of files) {
      await page.emulateMedia({ media: null })
      await open(page, made.badge(learner!, `${name}.html`))
      expect((await page.pdf({ format, landscape: true })).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1)
      // The paper without its margins, in CSS pixels.
      await page.setViewportSize(format === 'A4' ? { width: 1062, height: 733 } : { width: 995, height: 755 })
      await page.emulateMedia({ media: 'print' })
      const [sheet, last] = [
        (await page.locator('main').boundingBox())!,
        (await page.locator('.conditions').boundingBox())!,
      ]
      expect(last.y + last.height).toBeLessThan(sheet.y + sheet.height * 0.96)
    }
  })
}

test('[A7] the QR code on paper leads to this badge, and so does the PDF itself', async ({ page }) => {
  test.skip(spawnSync('pdftoppm', ['-v']).error !== undefined, 'It needs pdftoppm, from Poppler.')
  await open(page, made.badge('long', 'course.html'))
  await page.pdf({ path: made.at('paper.pdf'), preferCSSPageSize: true })
  spawnSync('pdftoppm', ['-r', '120', '-gray', '-singlefile', made.at('paper.pdf'), made.at('paper')])
  const scan = readFileSync(made.at('paper.pgm'))
  const [width = 0, height = 0] = scan.toString('latin1', 3, 20).split(/\s/).map(Number)
  expect(width).toBeGreaterThan(height)
  const grey = scan.subarray(-width * height)
  const pixels = Uint8ClampedArray.from({ length: grey.length * 4 }, (_, i) => grey[i >> 2]!)
  await page.goto(jsQR(pixels, width, height)!.data)
  await expect(page.getByRole('status').first()).toContainText(`genuine.`)
  await expect(page.locator('.summary')).toContainText(`${LONG}has completed the coursePython Microservices`)
  await page.goto(`${AT}/`)
  await page.getByLabel('Or choose').setInputFiles(made.at('paper.pdf'))
  await expect(page.getByText(LONG)).toBeVisible()
})

test('[A7] [A8] the printed number verifies a badge, and LinkedIn gets its address', async ({ page }) => {
  await open(page, made.badge('scripts', '03-event-driven.html'))
  const number = await page.locator('.verify b').innerText()
  const link = new URL((await page.getByRole('link', { name: 'Add to LinkedIn' }).getAttribute('href'))!)
  expect(link.origin + link.pathname).toBe('https://www.linkedin.com/profile/add')
  expect(Object.fromEntries(link.searchParams)).toEqual({
    startTask: 'CERTIFICATION_NAME',
    name: 'Python Microservices: Event-driven architecture',
    organizationName: ISSUER,
    issueYear: expect.stringMatching(/^\d{4}$/),
    issueMonth: expect.stringMatching(/^[1-9]\d?$/),
    certUrl: `${AT}/verify.html#${number}`,
    certId: number,
  })
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto(`${AT}/`)
  await expect(page.getByRole('heading', { name: ISSUER })).toBeVisible()
  const enter = async (label: string, text: string): Promise<void> => {
    await page.getByLabel(label).fill(text)
    await page.getByLabel(label).press('Enter')
  }
  await enter('Certificate number', '00000-00000-00000-00000')
  await expect(page.getByText('No certificate has the number')).toBeVisible()
  await enter('Certificate number', number.toLowerCase().replaceAll('-', ' '))
  await expect(page.getByText('This certificate is genuine.')).toBeVisible()
  await enter('Check an email address', 'other@school.example')
  await expect(page.getByText('was not issued to other@school.example')).toBeVisible()
  await enter('Check an email address', 'Scripts@school.example')
  await expect(page.getByText('was issued to scripts@school.example')).toBeVisible()
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme })
    expect((await (await axeOn(page)).withTags(['wcag2a', 'wcag2aa']).analyze()).violations).toEqual([])
  }
})

test('[A10] the address of a revoked badge says that it is revoked', async ({ page }) => {
  await open(page, made.badge('gone', '03-event-driven.html'))
  await page.getByRole('link', { name: 'Verify online' }).click()
  await expect(page.getByText('This certificate is not valid.')).toBeVisible()
  await expect(page.getByText('The issuer has revoked this badge: Issued by mistake')).toBeVisible()
})

test('[A1] [A3] the page verifies files from a disk, also those of the first release', async ({ page }) => {
  await run('issuer', 'publish', 'school')
  await open(page, made.at('school/public/verify.html'))
  const old = made.at('badges/learner-one-d6762a/01-part')
  await page.getByLabel('Or choose').setInputFiles(`${old}.png`)
  await expect(page.getByText('This certificate is genuine.')).toBeVisible()
  await expect(page.getByText('Learner One')).toBeVisible()
  writeFileSync(made.at('cut.svg'), made.read(`${old}.svg`).slice(0, 1500))
  await page.getByLabel('Or choose').setInputFiles(made.at('cut.svg'))
  await expect(page.getByText('The badge is damaged')).toBeVisible()
  await page.getByLabel('Certificate number').fill(`${made.read(`${old}.jwt`).slice(0, -8)}AAAAAAAA`)
  await page.getByRole('button', { name: 'Verify' }).click()
  await expect(page.getByText('The signature is invalid')).toBeVisible()
})
