import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { course, lesson, SOLUTION, START } from '../cli/course.ts'
import { folder, start, type Started } from '../cli/faultline.ts'
import { code, editorReady, openFile, servicesReady, SLOW, typeAtStart } from './page.ts'
import { expect, test, type Page } from './test.ts'
import { button, change, preview, show, table, works } from './write-lesson.ts'

const DIR = 'lessons/01-part/01-hello'
const COURSE = '# My notes.\ntitle: Mine\n'
const MAIN = 'greeter/main.py'

let made: ReturnType<typeof folder>
let started: Started
const at = (name: string): string => path.join(made.dir, DIR, name)
const onDisk = (name: string): string | null => (existsSync(at(name)) ? readFileSync(at(name), 'utf8') : null)

async function serve(port = '0'): Promise<string> {
  started = start(made.dir, 'author', DIR, '--no-browser', '--jobs', '1', '--port', port)
  await expect.poll(() => started.stdout(), { timeout: 240_000 }).toContain('#/write/folder')
  return /http:\S+/.exec(started.stdout())![0]
}

async function stop(): Promise<void> {
  started.child.kill('SIGTERM')
  await started.ended
}

async function open(page: Page, files = lesson()): Promise<void> {
  test.setTimeout(480_000)
  made = folder({ ...course(files), 'lessons/course.yaml': COURSE })
  await page.goto(await serve())
  await editorReady(page)
}

test.afterEach(async () => {
  await stop()
  made.remove()
})

test('[AU23] [AU24] edits go both ways, and are checked', async ({ page }) => {
  await open(page)
  await works(page)
  await table(page).getByText('What a learner with the starter reads').click()
  await expect(table(page).getByText('Hint: Say hello to the world.')).toBeVisible()

  await test.step('another program’s mistake is shown, and stays until the author edits here', async () => {
    const text = onDisk('lesson.md')!.replace('points: 3', 'points: 7')
    writeFileSync(at('lesson.md'), `${text}\nWritten elsewhere.\n`)
    await expect(preview(page)).toContainText('Written elsewhere.')
    await expect(table(page)).toContainText('points: 7, but its checks are worth 3', SLOW)
    expect(onDisk('lesson.md')).toContain('points: 7')
    await show(page, 'Solution')
    await typeAtStart(page, '# mine\n')
    await expect.poll(() => onDisk(`solution/${MAIN}`)).toBe(`# mine\n${SOLUTION}`)
    await expect.poll(() => onDisk('lesson.md'), SLOW).toContain('points: 3')
    expect(onDisk(`start/${MAIN}`)).toBe(START)
  })
  await test.step('a new mutant follows its results, and leaves nothing behind', async () => {
    await button(page, 'Mutants').click()
    await page.getByRole('menuitem', { name: 'New mutant…' }).click()
    await page.getByLabel('The mistake, in a few words').fill('Accepted')
    await button(page, 'Create').click()
    await change(page, MAIN, (text) => text.replace('"/hello"', '"/hello", status_code=202'))
    await expect.poll(() => onDisk('mutants/accepted/mutant.yaml'), SLOW).toContain('fails: [test_status]')
    await works(page)
    await button(page, 'Delete this mutant').click()
    await expect.poll(() => existsSync(at('mutants/accepted'))).toBe(false)
  })
  await test.step('a mistake in the text is listed like the others', async () => {
    const text = onDisk('lesson.md')!
    const step = '::: exercise Crash\nwhen: service greeter crashes\n\nPress **Run**.\n:::\n'
    writeFileSync(at('lesson.md'), `${text}\n${step}`)
    await expect(table(page).getByRole('listitem', { name: /^Text: / })).toContainText(/To fix: .*lesson\.md:\d+/, SLOW)
    await expect.poll(() => started.stdout()).toMatch(/text exercises: \S+lesson\.md:\d+/)
    writeFileSync(at('lesson.md'), text)
    await expect(preview(page)).not.toContainText('Crash')
  })
  await test.step('the learner’s page follows each save', async () => {
    await works(page)
    const [learner] = await Promise.all([page.waitForEvent('popup'), button(page, 'Try it as a learner').click()])
    await expect(preview(learner)).toContainText('Written elsewhere.')
    writeFileSync(at('lesson.md'), onDisk('lesson.md')!.replace('elsewhere', 'again'))
    await expect(preview(learner)).toContainText('Written again.')
  })
  expect(onDisk('../../course.yaml')).toBe(COURSE)
})

test('[AU25] [O2] [O3] a conflict loses neither side', async ({ page }) => {
  await open(page)
  await openFile(page, MAIN)
  await stop()
  await typeAtStart(page, '# mine\n')
  await expect(page.getByText('has stopped. Start it again')).toBeVisible()
  await expect(table(page)).toContainText('Not checked until your edits are saved')
  writeFileSync(at(`start/${MAIN}`), `# theirs\n${START}`)
  await serve(new URL(page.url()).port)
  await page.reload()

  await button(page, 'Compare').click()
  await expect(page.getByRole('dialog')).toContainText('# theirs')
  await expect(page.getByRole('dialog')).toContainText('# mine')
  await page.keyboard.press('Escape')
  expect(onDisk(`start/${MAIN}`)).toBe(`# theirs\n${START}`)
  await button(page, 'Keep these').click()
  await expect.poll(() => onDisk(`start/${MAIN}`)).toBe(`# mine\n${START}`)

  await button(page, 'History of this draft').click()
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Restore/ })
    .click()
  await expect.poll(() => onDisk(`start/${MAIN}`)).toBe(`# theirs\n${START}`)
  await openFile(page, MAIN)
  await expect(code(page)).toContainText('# theirs')
})

test('[AU23] the lab has the lesson’s own world, and a package that is added meanwhile', async ({ page }) => {
  const world = (word: string): string => `import { http, HttpResponse } from 'faultline/world'
export const handlers = [http.get('http://words.example/', () => HttpResponse.text('${word}'))]
`
  const request = 'requests:\n  - {name: Greet, url: "http://greeter:8001/hello"}\nsources:'
  const text = `${lesson()['lesson.md']!.replace('sources:', request)}\n[Greet](request:greet)\n`
  await open(page, lesson({ 'lesson.md': text, 'world.ts': world('earth') }))
  await works(page)
  const program = START.replace('{}', '{"hello": f"{urlopen(WORDS).read().decode()} by {vine.promise.__name__}"}')
  writeFileSync(at('world.ts'), world('moon'))
  writeFileSync(at('start/greeter/requirements.txt'), 'fastapi\nuvicorn\nvine==5.1.0\n')
  writeFileSync(
    at(`start/${MAIN}`),
    `import vine\nfrom urllib.request import urlopen\nWORDS = "http://words.example/"\n${program}`,
  )
  await table(page).getByText('What a learner with the starter reads').click()
  await expect(table(page)).toContainText('moon by promise', SLOW)
  await page.keyboard.press('Alt+r')
  await servicesReady(page, 'greeter')
  await preview(page).getByRole('link', { name: 'Greet', exact: true }).click()
  await expect(page.getByRole('tabpanel', { name: /^Requests/ })).toContainText('moon by promise', SLOW)
})
