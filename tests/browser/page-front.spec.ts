import { readCourse } from '../../src/course/lesson/course.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { PHONE, SLOW } from './page.ts'
import { expect, slowDown, test } from './test.ts'

/** The first page and the progress page, on a laptop. */
test.use({ viewport: { width: 1280, height: 720 } })

test('[U41] the first screen has every part, time travel and the incident of the day', async ({ page }) => {
  await page.goto('./')
  const parts = page.getByRole('list', { name: 'The course at a glance' })
  await expect(parts.getByRole('listitem')).toHaveCount(9)
  await expect(parts).toContainText(/Kafka.*AWS Lambda.*Model serving.*The exam/)
  const incident = page.getByRole('banner').getByRole('link', { name: 'Incident of the day' })
  for (const shown of [parts, page.getByRole('slider'), incident]) await expect(shown).toBeInViewport({ ratio: 1 })
  await expect(page.getByRole('region', { name: 'The incident of the day' })).toHaveCount(0)
  await page.keyboard.press('ControlOrMeta+k')
  await page.keyboard.type('incident of the day')
  await page.getByRole('menuitem', { name: /Incident of the day$/ }).click()
  await expect(page.getByRole('button', { name: 'Begin' })).toBeVisible()
})

test('[K1] the recorded run is never shown without its map', async ({ page }) => {
  await page.addInitScript(() => {
    new MutationObserver((_, observer) => {
      const run = document.querySelector('[aria-label="A recorded run of a lab"]')
      if (run === null) return
      observer.disconnect()
      document.documentElement.dataset['firstSeen'] = run.textContent
    }).observe(document, { childList: true, subtree: true })
  })
  await page.goto('./')
  await expect(page.locator('html')).toHaveAttribute('data-first-seen', /orders +ready.*payments +ready/)
})

test('the whole first page appears on a slow machine, while the recorded run plays', async ({ page, context }) => {
  await slowDown(context, page, 4)
  await page.goto('./')
  await expect(page.getByRole('contentinfo')).toBeAttached(SLOW)
  await expect(page.getByRole('link', { name: /timeout for every call/ })).toBeAttached()
})

test('the first page says so if its list of lessons cannot be downloaded, and Start still works', async ({ page }) => {
  await page.route('**/course-list-*.js', (route) => route.abort())
  await page.goto('./')
  await expect(page.getByText('The list of lessons could not be downloaded')).toBeVisible()
  await page.getByRole('button', { name: 'Start', exact: true }).click()
  await expect(page.getByRole('dialog').getByRole('link')).toHaveCount(4)
})

test('[K1] the handle goes to any moment of the recorded run, and back', async ({ page }) => {
  await page.goto('./')
  const run = page.getByRole('region', { name: 'A recorded run of a lab' })
  const handle = run.getByRole('slider')
  const { x, y, width, height } = (await handle.boundingBox())!
  await page.mouse.move(x + 0.7 * width, y + height / 2)
  await page.mouse.down()
  await expect(run).toContainText(/200 \{.*"payment":"unknown"/)
  await page.mouse.move(x + 0.4 * width, y + height / 2, { steps: 4 })
  await page.mouse.up()
  await expect(run).toContainText('500 Internal Server Error')
  await expect(run.getByRole('button', { name: 'Play the recorded run' })).toBeVisible()
  await page.keyboard.press('Home')
  await expect(run).toContainText('No response yet')
  for (let i = 0; i < 3; i++) await page.keyboard.press('ArrowRight')
  await expect(handle).toHaveAttribute('aria-valuetext', '1.5 seconds. Healthy')
  await expect(run).toContainText(/200 \{.*"payment":"paid"/)
})

test('[U42] progress shows how far the learner is and what comes next, and no zeros', async ({ page }) => {
  await page.goto('./#/progress')
  const main = page.getByRole('main')
  await expect(main.getByRole('heading', { name: 'Next: Your first endpoint' })).toBeInViewport()
  await expect(main).not.toContainText(/\b0 of/)
  const passed = { passed: ['all'], total: 1, points: 5, pointsMax: 11 }
  const lessons = [
    { ...passed, lessonId: '01-rest-apis/01-first-endpoint' },
    { ...passed, lessonId: '01-rest-apis/02-errors', total: 4 },
    { ...passed, lessonId: '08-capstone/01-incident-drill' },
  ]
  const buffer = Buffer.from(JSON.stringify({ format: 'faultline-progress', version: 1, lessons }))
  await page.getByLabel('Progress file').setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer })
  await expect(main.getByText(/^2 of \d+ lessons finished/)).toBeVisible()
  await expect(main.getByRole('region', { name: 'Drills and exams' })).toContainText('Incident drill Passed')
  await main.getByText('Results of 2 lessons').click()
  await expect(main.getByText('1 of 4 checks passed')).toBeVisible()
  await main
    .getByRole('region', { name: 'Next: Validation and errors' })
    .getByRole('link', { name: 'Continue' })
    .click()
  await expect(page).toHaveURL(/02-errors$/)
})

test('[K4] a tab catches up with the progress of another when the learner returns to it', async ({ page, context }) => {
  await page.goto('./#/progress')
  await expect(page.getByRole('heading', { name: 'Next: Your first endpoint' })).toBeVisible()
  const other = await context.newPage()
  await other.goto('./#/progress')
  const lessons = [{ lessonId: '01-rest-apis/01-first-endpoint', passed: ['all'], total: 1, points: 5, pointsMax: 11 }]
  const buffer = Buffer.from(JSON.stringify({ format: 'faultline-progress', version: 1, lessons }))
  await other.getByLabel('Progress file').setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer })
  await expect(other.getByText(/^1 of \d+ lessons finished/)).toBeVisible()
  // Under Playwright, every page believes that it has the focus.
  await expect(async () => {
    await page.evaluate(() => dispatchEvent(new Event('focus')))
    await expect(page.getByText(/^1 of \d+ lessons finished/)).toBeVisible({ timeout: 1000 })
  }).toPass({ timeout: 15_000 })
})

test('[U45] the core path hides further study, and is remembered', async ({ page }) => {
  await page.goto('./')
  const further = page.getByRole('link', { name: /Test with dependencies Further study/ })
  await expect(further).toBeVisible()
  await page.getByRole('radio', { name: /^The core path .*about 29 hours/ }).check()
  await page.reload()
  await expect(page.getByRole('link', { name: /Authentication with JWTs/ })).toBeVisible()
  await expect(further).toHaveCount(0)
})

test('[U45] [D26] a lesson counts along the chosen path, and says how to test out', async ({ page }) => {
  await page.clock.install()
  await page.goto('./')
  await page.getByRole('radio', { name: 'The core path' }).check()
  const part = page.getByRole('region', { name: /REST APIs with FastAPI/ })
  await part.getByRole('link', { name: 'Test out' }).click()
  const notice = page.getByRole('alert').filter({ hasText: 'To test out of “REST APIs with FastAPI”' })
  await expect(notice).toBeVisible()
  await page.clock.fastForward(10_000)
  await expect(notice).toBeVisible()
  const { lessons, further } = readCourse(ROOT)
  // The first is the optional primer.
  const count = lessons.filter(({ id }) => id.startsWith('01-') && !further.has(id)).length - 1
  await expect(page.getByText(`Lesson ${count} of ${count}`)).toBeVisible()
  await page.goto('./#/lesson/01-rest-apis/01-first-endpoint')
  await expect(page.getByText(`Lesson 1 of ${count}`)).toBeVisible()
  await expect(page.getByRole('button', { name: 'Check', exact: true })).toBeVisible()
  await expect(notice).toHaveCount(0)
})

test('a phone has the daily review in the one row of its navigation', async ({ page }) => {
  await page.setViewportSize(PHONE)
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.goto('./')
  const links = page.getByRole('navigation', { name: 'Course' }).getByRole('link')
  await expect(links).toHaveText(['Playground', 'Incident of the day', 'Daily review', 'Progress', 'Glossary'])
  await page.locator('samp').waitFor()
  await page.screenshot({ path: test.info().outputPath('phone.png') })
  const tops = await links.evaluateAll((all) => all.map((link) => link.getBoundingClientRect().top))
  expect(new Set(tops).size).toBe(1)
})

test('[D26] [A19] testing out of every part ends the core path, with a certificate that says so', async ({ page }) => {
  const tests = [...readCourse(ROOT).testOut]
  await page.goto('./')
  await page.getByRole('radio', { name: 'The core path' }).check()
  const part = page.getByRole('region', { name: /REST APIs with FastAPI/ })
  await expect(part.getByRole('link', { name: 'Test out' })).toHaveAttribute('href', /20-project-1$/)

  await page.goto('./#/progress')
  const work = { edits: {}, version: '', sandbox: '', checks: [] }
  const passed = { passed: ['all'], total: 1, points: 10, pointsMax: 10, edition: '9999-01-01', work }
  const lessons = tests.map((lessonId) => ({ ...passed, lessonId }))
  const buffer = Buffer.from(JSON.stringify({ format: 'faultline-progress', version: 1, lessons }))
  await page.getByLabel('Progress file').setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer })
  await expect(page.getByRole('heading', { name: 'You have finished the core path' })).toBeVisible()
  await expect(page.getByRole('list', { name: 'Parts' }).getByText('Tested out').first()).toBeVisible()
  await expect(
    page.getByText(/^You have tested out of parts 1, 2, .* and 9, so your path skips \d+ lessons/),
  ).toBeVisible()
  await page.goto('./')
  await expect(page.getByText(/^You have tested out of parts 1, 2/)).toBeInViewport()
  await expect(page.getByRole('region', { name: 'The incident of the day' })).toBeInViewport()
  await page.getByRole('region', { name: 'Finished' }).getByRole('link', { name: 'Your certificate' }).click()
  await expect(page.getByRole('heading', { name: 'You have earned this certificate' })).toBeVisible()
  const says =
    /the core path of Python Microservices: .* an estimated \d+ hours.*tested out of “REST APIs with FastAPI”/
  await expect(page.getByRole('img', { name: says })).toBeVisible()
})

test('[A18] a part that was finished before it grew keeps its record', async ({ page }) => {
  await page.goto('./#/progress')
  const first = [
    'first-endpoint',
    'errors',
    'idempotent-methods',
    'settings',
    'pagination',
    'tokens',
    'versions',
    'tests',
  ]
  const passed = { passed: ['all'], total: 1, points: 10, pointsMax: 10 }
  const lessons = first.map((name, i) => ({ ...passed, lessonId: `01-rest-apis/0${i + 1}-${name}` }))
  const buffer = Buffer.from(JSON.stringify({ format: 'faultline-progress', version: 1, lessons }))
  await page.getByLabel('Progress file').setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer })
  await page.getByRole('link', { name: 'Your record' }).click()
  await expect(page.getByRole('main')).toContainText(/passed all checks of these 8 lessons.*The part has since gained/s)
})
