import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import type { Browser, BrowserContext, BrowserContextOptions, Page } from '@playwright/test'
import { getEmbeddedDatabasePath } from '../../src/school/ops/data-folder.ts'
import { MAIN } from '../cli/faultline.ts'
import { cloneDatabase } from '../school/template.ts'
import { LAPTOP } from './page.ts'

export interface RunningSchool {
  origin: string
  ownerLink: string
  /** Stops the school, writes these files into its folder, and starts it at the same address. */
  restart(files: Record<string, string>): Promise<void>
  stop(): Promise<void>
}

/** Their labs would otherwise keep running during later tests. */
const devices: BrowserContext[] = []

interface Start {
  flags?: string[]
  /** These go into its folder, beside lessons/. */
  files?: Record<string, string>
  /** If true, the school makes its own database, as it does for a new user. */
  isFromNothing?: boolean
}

/** Runs `faultline serve` on a course of these built-in lessons. */
export async function startSchool(
  lessons: string[],
  { flags = [], files = {}, isFromNothing = false }: Start = {},
): Promise<RunningSchool> {
  const root = fs.mkdtempSync(path.join(os.tmpdir(), 'school-'))
  if (!isFromNothing) await cloneDatabase(getEmbeddedDatabasePath(path.join(root, 'data')))
  const parts = [{ title: 'First steps', lessons: lessons.map((id) => `faultline/${id}`) }]
  async function serve(written: Record<string, string>, ...more: string[]) {
    for (const [name, text] of Object.entries(written)) {
      fs.mkdirSync(path.dirname(path.join(root, name)), { recursive: true })
      fs.writeFileSync(path.join(root, name), text)
    }
    const command = [MAIN, 'serve', '.', '--data', 'data', '--jobs', '1', ...more]
    const child = spawn(process.execPath, [...command, ...flags], { cwd: root, stdio: ['ignore', 'ignore', 'pipe'] })
    const ended = once(child, 'close')
    return { link: await ownerLinkOf(child.stderr, ended), end: () => (child.kill(), ended) }
  }
  const all = { 'lessons/course.yaml': JSON.stringify({ title: 'Web services', parts }), ...files }
  let server = await serve(all, '--port', '0')
  const { origin, port } = new URL(server.link)
  return {
    origin,
    ownerLink: server.link,
    async restart(changed) {
      await server.end()
      // The link says that it is ready.
      const start = (...more: string[]) => serve(changed, '--port', port, '--owner-link', ...more)
      server = await start().catch((refusal: Error) => {
        const code = /--agree (\w+)/.exec(refusal.message)?.[1]
        if (code === undefined) throw refusal
        return start('--agree', code)
      })
    },
    async stop() {
      await Promise.all(devices.splice(0).map((device) => device.close()))
      await server.end()
      fs.rmSync(root, { recursive: true })
    },
  }
}

/** Waits until a new school has printed the link with which its owner joins. */
export const ownerLinkOf = (stderr: NodeJS.ReadableStream, ended: Promise<unknown>): Promise<string> =>
  new Promise((resolve, reject) => {
    let said = ''
    stderr.on('data', (text: Buffer) => {
      const link = /(http\S+\/join\/\S+)\n/.exec((said += text.toString()))?.[1]
      if (link !== undefined) resolve(link)
    })
    void ended.then(() => reject(new Error(said)))
  })

/** A browser of its own, with an authenticator that accepts every prompt. */
export async function newDevice(browser: Browser, options: BrowserContextOptions = {}): Promise<Page> {
  const page = await (await browser.newContext({ viewport: LAPTOP, ...options })).newPage()
  devices.push(page.context())
  const session = await page.context().newCDPSession(page)
  await session.send('WebAuthn.enable')
  await session.send('WebAuthn.addVirtualAuthenticator', {
    options: {
      protocol: 'ctap2',
      transport: 'internal',
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
    },
  })
  return page
}

/** Follows an invitation and creates an account. Returns its recovery codes. */
export async function join(page: Page, link: string, name: string): Promise<string[]> {
  await page.goto(link)
  await page.getByLabel('Your full name').fill(name)
  await page.getByRole('button', { name: 'Create my account' }).click()
  const codes = (await page.locator('main pre').innerText()).split('\n')
  await page.getByRole('button', { name: 'I have saved them' }).click()
  await page.getByRole('heading', { name, level: 1 }).waitFor()
  return codes
}

/** Sends a request as whoever is signed in on the page, to set up what a test is not about. */
export const asUser = <T>(page: Page, method: string, address: string, body?: unknown): Promise<T> =>
  page.evaluate(
    async (call) => {
      const { token } = JSON.parse(localStorage.getItem('faultline:school-session')!) as { token: string }
      const headers = { authorization: `Bearer ${token}` }
      const response = await fetch(call.address, { method: call.method, headers, body: JSON.stringify(call.body) })
      if (!response.ok) throw new Error(await response.text())
      return (response.status === 204 ? undefined : await response.json()) as T
    },
    { method, address, body },
  )
