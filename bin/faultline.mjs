#!/usr/bin/env node
// @ts-check
import fs from 'node:fs'
import path from 'node:path'
import { bootstrap } from '../src/node/bootstrap/launch.mjs'
import { fail, ROOT, run } from '../src/node/bootstrap/run.mjs'

/**
 * The `faultline` command: sets up what is missing, then runs src/cli/main.ts, or the one file that set-up has made of it
 * and all that it imports (tools/command.ts). That process may not make code from strings, so Python that reaches a
 * JavaScript constructor gets nothing to run there.
 */
const STAMP = path.join(ROOT, '.cache', 'setup-done')
const SOURCES = ['python', 'src/process', 'tools/sandbox', 'package-lock.json']
const BUNDLE = path.join(ROOT, '.cache', 'command')

/** In node_modules, tools/prepare.mjs has replaced this file, unless the package manager did not run it. */
const NOT_BUILT = `Faultline was installed from its source, but has not been built. Only npm builds it, from a git address, and not
with --ignore-scripts. Install it again:

  npm uninstall faultline
  npm install --ignore-scripts=false git+https://HOST/REPOSITORY.git

Or install its package file, which needs no scripts. In a copy of the source, \`npm run package\` makes that file.`

/** When anything under `file` was last written, in ms. */
function newest(/** @type {string} */ file) {
  const stat = fs.statSync(file, { throwIfNoEntry: false })
  if (!stat) return 0
  if (!stat.isDirectory()) return stat.mtimeMs
  return fs
    .readdirSync(file)
    .filter((name) => name !== '__pycache__')
    .reduce((latest, /** @type {string} */ name) => Math.max(latest, newest(path.join(file, name))), stat.mtimeMs)
}

/** Whether nothing of these has been written since the last set-up. */
function isUnchanged(/** @type {string[]} */ sources) {
  const done = fs.statSync(STAMP, { throwIfNoEntry: false })?.mtimeMs ?? 0
  return sources.every((source) => newest(path.join(ROOT, source)) <= done)
}

/** The files that the bundle was made of, or null where there is none. */
function bundled() {
  const list = path.join(BUNDLE, 'sources.json')
  return fs.existsSync(list) ? JSON.parse(fs.readFileSync(list, 'utf8')) : null
}

try {
  if (ROOT.split(path.sep).includes('node_modules')) throw new Error(NOT_BUILT)
  await bootstrap()
  if (!isUnchanged(SOURCES)) {
    // Set-up speaks on stderr: stdout belongs to the command, which may print JSON.
    const code = await run(process.execPath, [path.join(ROOT, 'tools/setup.ts')], { stdio: ['ignore', 2, 2] })
    if (code !== 0) process.exit(code)
  }
  const sources = bundled()
  const main =
    sources !== null && isUnchanged(sources) ? path.join(BUNDLE, 'main.js') : path.join(ROOT, 'src/cli/main.ts')
  const args = ['--disallow-code-generation-from-strings', main, ...process.argv.slice(2)]
  // Node keeps what it makes of the program: else it would load its TypeScript compiler each time.
  const env = { ...process.env, NODE_COMPILE_CACHE: path.join(ROOT, '.cache', 'node') }
  process.exitCode = await run(process.execPath, args, { cwd: process.cwd(), env })
} catch (error) {
  fail(error)
}
