import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { SchoolProcess } from '../../../tools/school/process.ts'
import { join, newDevice, ownerLinkOf } from '../../browser/school-fixture.ts'
import { bareMachine, packageFile } from './package-file.ts'
import { click, installAsInReadme, launch, LONG, newCourse, patient, solveProvider } from './readme.ts'
import { SERVE } from './serve-command.ts'
import { shellWith } from './user.ts'

const temp = mkdtempSync(path.join(tmpdir(), 'faultline-installed-school-'))
const folder = path.join(temp, 'from-package')
const env = bareMachine(temp)
const run = shellWith(env)

beforeAll(async () => installAsInReadme(env, folder, await packageFile(temp)), 600_000)
afterAll(() => rmSync(temp, { recursive: true, force: true }))

async function startSchool(): Promise<{ ownerLink: string } & AsyncDisposable> {
  // The default port may be in use on this machine.
  const line = `${SERVE} --port 0`
  const child = spawn('sh', ['-c', line], { cwd: folder, env, stdio: ['ignore', 'ignore', 'pipe'], detached: true })
  const ended = once(child, 'close')
  return {
    ownerLink: await ownerLinkOf(child.stderr, ended),
    async [Symbol.asyncDispose]() {
      process.kill(-child.pid!, 'SIGTERM')
      await ended
    },
  }
}

it('[SC50] runs a school', { timeout: 240_000 }, async () => {
  const made = run(folder, 'npx', 'faultline', 'new', 'course', 'taught', 'Taught')
  expect(made.status).toBe(0)
  const main = path.join(folder, 'node_modules/faultline/dist/main.js')
  const school = new SchoolProcess(main, ['serve', 'taught', '--data', 'school', '--port', '0'], folder, env)
  try {
    const origin = await school.origin()
    expect((await fetch(`${origin}/healthz`)).status).toBe(200)
    expect((await fetch(`${origin}/api/account`)).status).toBe(401)
    expect(await (await fetch(origin)).text()).toContain('faultline-school')
  } finally {
    expect(await school.stop()).toBe(0)
  }
  expect(school.output).not.toMatch(/warning/i)
  expect(run(folder, 'npx', 'faultline', 'backup', 'saved', '--data', 'school')).toMatchObject({
    status: 0,
    stderr: '',
  })
})

it('[SC50] README: runs a school, which grades a hand-in', LONG, async () => {
  newCourse(env, folder, 'two')
  await using school = await startSchool()
  await using browser = await launch()
  const owner = patient(await newDevice(browser))
  await join(owner, school.ownerLink, 'The Owner')
  await owner.getByLabel('Name of a new class').fill('Autumn')
  await click(owner, 'Create the class')
  await owner.getByRole('link', { name: 'Invite them', exact: true }).click()
  await click(owner, 'Invite learners')

  const learner = patient(await newDevice(browser))
  await join(learner, await owner.locator('main code').innerText(), 'Learner One')
  await solveProvider(learner, new URL('/', school.ownerLink).href)
  await click(learner, 'Hand in')
  await click(learner, 'Hand in my files')
  await learner.getByRole('dialog').getByText('Passed', { exact: true }).waitFor()
  expect(await learner.getByRole('dialog').innerText()).toContain('19 of 19')
})
