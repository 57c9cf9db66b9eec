// @ts-check
import { spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { checkNode } from './node.mjs'
import { GROUPS } from './package-groups.mjs'
import { ensurePackages, isInstalled } from './packages.mjs'
import { findPython } from './python.mjs'
import { fail, ROOT, run } from './run.mjs'
import { ensureShim } from './shim.mjs'
import { killOnExit } from './kill-on-exit.mjs'

const WHEELS = path.join(ROOT, '.cache', 'wheels')

/** Checks what a new machine needs. Python is needed only until the sandbox's packages have been fetched. */
function checkMachine() {
  checkNode()
  if (!fs.existsSync(WHEELS)) findPython()
}

/** Fetches the sandbox's packages while npm works. Set-up fetches any that are left, and explains what it cannot. */
function fetchWheelsAhead() {
  if (fs.existsSync(WHEELS) || isInstalled('set-up')) return undefined
  const [command = '', ...args] = findPython()
  const script = ['tools/sandbox/named_files.py', WHEELS, 'python/requirements.lock']
  const env = { ...process.env, PIP_NO_INPUT: '1', PYTHONUTF8: '1' }
  const child = spawn(command, [...args, ...script], { cwd: ROOT, env, stdio: 'ignore' })
  killOnExit(child)
  return new Promise((resolve) => child.on('error', resolve).on('close', resolve))
}

/** These start with the first group of packages, and install the others while they work. */
const INSTALLING = ['setup.ts', 'build.ts', 'start.ts']

/** Makes the packages ready. */
export async function bootstrap({ isFirstGroupEnough = false } = {}) {
  checkMachine()
  const fetching = fetchWheelsAhead()
  await ensurePackages().finally(() => fetching)
  ensureShim()
  if (!isFirstGroupEnough && !GROUPS.every(isInstalled)) {
    // It explains its own failures.
    const code = await run(process.execPath, [path.join(ROOT, 'tools/setup.ts'), '--npm'], { stdio: ['ignore', 2, 2] })
    if (code !== 0) process.exit(code)
  }
}

/**
 * The entry point of `npm start`, `npm test` and `npm run build`. It runs with nothing installed, installs the
 * packages, and then starts a TypeScript file.
 *
 * @param {string} entry path below tools/
 * @param {string[]} args
 */
export async function launch(entry, args = process.argv.slice(2)) {
  try {
    await bootstrap({ isFirstGroupEnough: INSTALLING.includes(entry) })
    process.exitCode = await run(process.execPath, [path.join(ROOT, 'tools', entry), ...args])
  } catch (error) {
    fail(error)
  }
}
