import { execFileSync, spawn } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { chromium } from 'playwright-core'
import { CHROMIUM_FLAGS, ensureChromium } from '../src/cli/browser/chromium.ts'
import { ROOT } from '../src/node/system/paths.ts'

/**
 * Times `npm start` in a fresh clone with empty caches, until lesson 1 has answered a request in Chromium.
 *
 *     node tools/time-start.ts [REPOSITORY] [--port 4340] [--keep]
 */
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { port: { type: 'string', default: '4340' }, keep: { type: 'boolean' } },
})
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-start-'))
const clone = path.join(folder, 'clone')
execFileSync('git', ['clone', '--quiet', positionals[0] ?? ROOT, clone], { stdio: 'inherit' })

/** Without what npx has added, so that the machine's own Node starts it. */
const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(npm_|NODE$)/.test(name))),
  PATH: process.env['PATH']!.split(path.delimiter)
    .filter((one) => !one.includes('node_modules'))
    .join(path.delimiter),
  npm_config_cache: path.join(folder, 'npm'),
  PIP_CACHE_DIR: path.join(folder, 'pip'),
}

const browser = await chromium.launch({ executablePath: ensureChromium(), args: CHROMIUM_FLAGS })
const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
page.setDefaultTimeout(300_000)

const started = performance.now()
const report = (what: string): void => console.log(`${((performance.now() - started) / 1000).toFixed(1)} s: ${what}`)
const start = spawn('npm', ['start', '--', '--port', values.port], { cwd: clone, env, detached: true })
const stop = (): void => void (start.exitCode === null && process.kill(-start.pid!, 'SIGTERM'))
process.on('exit', stop).on('SIGINT', () => process.exit(130))
try {
  const address = await new Promise<string>((resolve, reject) => {
    const read = (chunk: Buffer): void => {
      for (const line of String(chunk).split('\n').filter(Boolean)) report(line)
      const found = /Faultline is at (\S+)/.exec(String(chunk))
      if (found) resolve(found[1]!)
    }
    for (const stream of [start.stdout, start.stderr]) stream.on('data', read)
    start.on('exit', (code) => reject(new Error(`npm start ended with code ${code}`)))
  })
  await page.goto(`${address}#/lesson/01-rest-apis/01-first-endpoint`)
  await page.locator('.monaco-editor').first().waitFor()
  report('lesson 1 is open')
  await page.getByRole('group', { name: 'Lab' }).getByRole('button', { name: 'Run', exact: true }).click()
  await page.getByRole('button', { name: /^Service orders.*\b(ready|healthy)/ }).waitFor()
  await page.locator('article a[data-request]').first().click()
  await page
    .getByText(/^200 OK/)
    .first()
    .waitFor()
  report('lesson 1 has answered a request')
  await browser.close()
  // This waits for the rest of set-up.
  await new Promise((end) => spawn('npm', ['run', 'setup'], { cwd: clone, env, stdio: 'ignore' }).on('exit', end))
  report('set-up is complete')
} finally {
  await browser.close()
  process.off('exit', stop)
  stop()
  if (values.keep) console.log(clone)
  else fs.rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
}
