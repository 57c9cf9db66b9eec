import { spawn } from 'node:child_process'
import { once } from 'node:events'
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
import { code, openFile, openLesson, replaceFile } from '../../browser/page.ts'
import { join, newDevice, ownerLinkOf } from '../../browser/school-fixture.ts'
import { COMMANDS } from './readme-commands.ts'
import { shellWith } from './user.ts'

// Each lesson has jobs of its own, and a release installs the package that it makes.
// @ignores lessons/ docs/ README.md CONTRIBUTING.md SECURITY.md

const STEPS = ['npm install', 'faultline new', 'faultline build', 'faultline grade', 'faultline serve'] as const
const commandFor = (step: (typeof STEPS)[number]): string => COMMANDS.find((line) => line.includes(step))!

/** The lesson that has a world.ts. */
const PROVIDER = '02-one-to-many/12-provider'
const FIRST = '01-rest-apis/01-first-endpoint'
const LONG = { timeout: 1_200_000 }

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

/** Deletes the other lessons from a course's list, as `faultline new course` suggests. */
function keepOnly(course: string, lessons: string[]): void {
  const file = path.join(course, 'lessons/course.yaml')
  const parts = [{ title: 'Week 1', lessons: lessons.map((id) => `faultline/${id}`) }]
  fs.writeFileSync(file, stringify({ ...(parse(fs.readFileSync(file, 'utf8')) as object), parts }))
}

/**
 * Defines tests that follow the rest of the README's commands for instructors, as they are written there. The course has
 * `all` our lessons, or only the `two` that these tests open, which builds sooner.
 */
export function followReadme(env: NodeJS.ProcessEnv, folder: string, lessons: 'all' | 'two'): void {
  function type(line: string): string {
    const { status, stdout, stderr } = shellWith(env)(folder, 'sh', '-c', line)
    expect(status, `${line}\n${stdout}${stderr}`).toBe(0)
    expect(stderr).not.toMatch(/warning/i)
    return stdout
  }

  it('[Z9] has the version of its sources', async () => {
    expect(type('npx faultline --version')).toBe(`${await faultlineVersion()}\n`)
  })

  it(
    `[G11] README: makes a course of ${lessons === 'all' ? 'all' : 'two of'} our lessons, and builds its site`,
    LONG,
    () => {
      expect(COMMANDS, 'each command needs a test here').toEqual(STEPS.map(commandFor))
      type(commandFor('faultline new'))
      if (lessons === 'two') keepOnly(path.join(folder, 'my-course'), [FIRST, PROVIDER])
      const length = lessons === 'two' ? 2 : fs.globSync('lessons/*/*/lesson.md', { cwd: ROOT }).length
      expect(type(commandFor('faultline build'))).toContain(`REST APIs, ${length} lessons`)
    },
  )

  it('[G11] README: a learner passes a lesson on that site', LONG, async () => {
    const site = await serve({ root: path.join(folder, 'my-site'), port: 0 })
    try {
      await using browser = await launch()
      const page = await device(browser)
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
    for (const row of [`One,${PROVIDER},18,18,`, `Two,${PROVIDER},0,18,`, `One,${FIRST},11,11,`])
      expect(results).toContain(`Learner ${row}`)
  })

  it('[SC50] README: runs a school, which grades a hand-in', LONG, async () => {
    await using school = await startSchool(env, folder)
    await using browser = await launch()
    const owner = await device(browser)
    await join(owner, school.ownerLink, 'The Owner')
    await owner.getByLabel('Name of a new class').fill('Autumn')
    await click(owner, 'Create the class')
    await owner.getByRole('link', { name: 'Invite them', exact: true }).click()
    await click(owner, 'Invite learners')

    const learner = await device(browser)
    await join(learner, await owner.locator('main code').innerText(), 'Learner One')
    await solveProvider(learner, new URL('/', school.ownerLink).href)
    await click(learner, 'Hand in')
    await click(learner, 'Hand in my files')
    await learner.getByRole('dialog').getByText('Passed', { exact: true }).waitFor()
    expect(await learner.getByRole('dialog').innerText()).toContain('18 of 18')
  })
}

const launch = (): Promise<Browser> => chromium.launch({ executablePath: ensureChromium(), args: CHROMIUM_FLAGS })
const click = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click()

async function device(browser: Browser): Promise<Page> {
  const page = await newDevice(browser)
  page.setDefaultTimeout(240_000)
  return page
}

async function solveProvider(page: Page, site: string): Promise<void> {
  await openLesson(page, `${site}#/lesson/${PROVIDER}`)
  for (const [name, content] of filesOf(PROVIDER, 'solution')) {
    await openFile(page, name)
    await page.locator(`.monaco-editor[data-uri$="${name}"]`).waitFor()
    await replaceFile(page, `${content.toString()}# pasted\n`)
    await code(page).getByText('pasted').waitFor()
  }
}

async function startSchool(env: NodeJS.ProcessEnv, cwd: string): Promise<{ ownerLink: string } & AsyncDisposable> {
  // The default port may be in use on this machine.
  const line = commandFor('faultline serve').replace(/\s*(#.*)?$/, ' --port 0')
  const child = spawn('sh', ['-c', line], { cwd, env, stdio: ['ignore', 'ignore', 'pipe'], detached: true })
  const ended = once(child, 'close')
  return {
    ownerLink: await ownerLinkOf(child.stderr, ended),
    async [Symbol.asyncDispose]() {
      process.kill(-child.pid!, 'SIGTERM')
      await ended
    },
  }
}
