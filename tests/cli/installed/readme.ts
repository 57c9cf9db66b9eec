import fs from 'node:fs'
import path from 'node:path'
import { zipSync } from 'fflate'
import { chromium, type Browser, type Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { parse, stringify } from 'yaml'
import { CHROMIUM_FLAGS, ensureChromium } from '../../../src/cli/browser/chromium.ts'
import { serve } from '../../../src/publish/site/serve.ts'
import { listFiles } from '../../../src/node/system/files.ts'
import { ROOT } from '../../../src/node/system/paths.ts'
import { faultlineVersion } from '../../../src/node/versions.ts'
import { code, LAPTOP, openFile, openLesson, replaceFile } from '../../browser/page.ts'
import { COMMANDS } from './readme-commands.ts'
import { shellWith } from './user.ts'

const STEPS = ['npm install', 'faultline new', 'faultline build', 'faultline grade'] as const
const commandFor = (step: (typeof STEPS)[number]): string => COMMANDS.find((line) => line.includes(step))!

/** The lesson that has a world.ts. */
const PROVIDER = '02-one-to-many/12-provider'
const FIRST = '01-rest-apis/01-first-endpoint'
export const LONG = { timeout: 1_200_000 }

function filesOf(lesson: string, part: 'start' | 'solution'): [name: string, content: Buffer][] {
  const folder = path.join(ROOT, 'lessons', lesson, part)
  return listFiles(folder).map((name) => [name, fs.readFileSync(path.join(folder, name))])
}

/** Runs the README's first command in a new, empty folder, with `address` in place of the README's. */
export function installAsInReadme(env: NodeJS.ProcessEnv, folder: string, address: string): void {
  fs.mkdirSync(folder)
  const line = commandFor('npm install').replace('git+https://HOST/faultline.git', '"$1"')
  const { status, stderr } = shellWith(env)(folder, 'sh', '-c', line, 'sh', address)
  expect(status, stderr).toBe(0)
}

/** Types a command into a shell, expects it to succeed without warnings, and returns its output. */
function typeIn(env: NodeJS.ProcessEnv, folder: string, line: string): string {
  const { status, stdout, stderr } = shellWith(env)(folder, 'sh', '-c', line)
  expect(status, `${line}\n${stdout}${stderr}`).toBe(0)
  expect(stderr).not.toMatch(/warning/i)
  return stdout
}

/** Makes the README's course, with `all` our lessons or only the `two` that these tests open, which builds sooner. */
export function newCourse(env: NodeJS.ProcessEnv, folder: string, lessons: 'all' | 'two'): void {
  typeIn(env, folder, commandFor('faultline new'))
  if (lessons === 'all') return
  const file = path.join(folder, 'my-course/lessons/course.yaml')
  const parts = [{ title: 'Week 1', lessons: [FIRST, PROVIDER].map((id) => `faultline/${id}`) }]
  fs.writeFileSync(file, stringify({ ...(parse(fs.readFileSync(file, 'utf8')) as object), parts }))
}

/** Defines tests that follow the README's commands for instructors after the first, as they are written there. */
export function followReadme(env: NodeJS.ProcessEnv, folder: string, lessons: 'all' | 'two'): void {
  const type = (line: string): string => typeIn(env, folder, line)

  it('[Z9] has the version of its sources', async () => {
    expect(type('npx faultline --version')).toBe(`${await faultlineVersion()}\n`)
  })

  it(
    `[G11] README: makes a course of ${lessons === 'all' ? 'all' : 'two of'} our lessons, and builds its site`,
    LONG,
    () => {
      expect(COMMANDS, 'each command needs a test here').toEqual(STEPS.map(commandFor))
      newCourse(env, folder, lessons)
      const length = lessons === 'two' ? 2 : fs.globSync('lessons/*/*/lesson.md', { cwd: ROOT }).length
      expect(type(commandFor('faultline build'))).toContain(`REST APIs, ${length} lessons`)
    },
  )

  it('[G11] README: a learner passes a lesson on that site', LONG, async () => {
    const site = await serve({ root: path.join(folder, 'my-site'), port: 0 })
    try {
      await using browser = await launch()
      const page = patient(await browser.newPage({ viewport: LAPTOP }))
      await solveProvider(page, site.url)
      await click(page, 'Check')
      await page.getByText('All checks pass').first().waitFor()
    } finally {
      await site.close()
    }
  })

  it('[G11] README: grades a zip', LONG, () => {
    const work = [
      ['Learner One', PROVIDER, 'solution'],
      ['Learner Two', PROVIDER, 'start'],
      ['Learner One', FIRST, 'solution'],
    ] as const
    const entries = work.flatMap(([learner, lesson, part]) =>
      filesOf(lesson, part).map(([name, content]) => [`${learner}/${path.basename(lesson)}/${name}`, content] as const),
    )
    fs.writeFileSync(path.join(folder, 'submissions.zip'), zipSync(Object.fromEntries(entries)))
    type(commandFor('faultline grade'))
    const results = fs.readFileSync(path.join(folder, 'results/results.csv'), 'utf8')
    for (const row of [`One,${PROVIDER},19,19,`, `Two,${PROVIDER},0,19,`, `One,${FIRST},11,11,`])
      expect(results).toContain(`Learner ${row}`)
  })
}

export const launch = (): Promise<Browser> =>
  chromium.launch({ executablePath: ensureChromium(), args: CHROMIUM_FLAGS })
export const click = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click()

/** The page may wait for a machine that is building a site meanwhile. */
export function patient(page: Page): Page {
  page.setDefaultTimeout(240_000)
  return page
}

export async function solveProvider(page: Page, site: string): Promise<void> {
  await openLesson(page, `${site}#/lesson/${PROVIDER}`)
  for (const [name, content] of filesOf(PROVIDER, 'solution')) {
    await openFile(page, name)
    await page.locator(`.monaco-editor[data-uri$="${name}"]`).waitFor()
    await replaceFile(page, `${content.toString()}# pasted\n`)
    await code(page).getByText('pasted').waitFor()
  }
}
