// @ts-check
import { spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { GROUPS, lockOf } from './package-groups.mjs'
import { ROOT, run } from './run.mjs'
import { killOnExit } from './kill-on-exit.mjs'

/** @typedef {import('./package-groups.d.mts').Group} Group */

const LOCK = path.join(ROOT, 'package-lock.json')
const MODULES = path.join(ROOT, 'node_modules')
/** npm's record of what it has installed. */
const RECORD = '.package-lock.json'
const OPTIONS = ['--no-audit', '--no-fund', '--loglevel=error', '--include=optional', '--include=dev']
const NOT_INSTALLED =
  'npm could not install the packages (see above). Check the network; behind a proxy set HTTPS_PROXY or `npm config set proxy`. Then run the same command again.'

const lockHash = () => createHash('sha256').update(fs.readFileSync(LOCK)).digest('hex')

/** @returns {import('./package-groups.d.mts').Locked} */
const packagesIn = (/** @type {string} */ file) => JSON.parse(fs.readFileSync(file, 'utf8')).packages

/** This file has the hash of the lock from which a group was installed. */
export const stampOf = (/** @type {Group} */ group) => path.join(MODULES, `.faultline-${group}`)

export const isInstalled = (/** @type {Group} */ group) =>
  fs.existsSync(stampOf(group)) && fs.readFileSync(stampOf(group), 'utf8') === lockHash()

/** Whether npm's record of the installed packages matches the lock. If it does, nothing needs to be installed. */
function matchesInstalled() {
  if (!fs.existsSync(path.join(MODULES, RECORD))) return false
  const have = packagesIn(path.join(MODULES, RECORD))
  return Object.entries(packagesIn(LOCK)).every(
    ([name, entry]) => name === '' || entry.optional || have[name]?.integrity === entry.integrity,
  )
}

/** Installs the locked packages if they are missing or differ from the lock. A fresh clone gets only the first group. */
export async function ensurePackages() {
  if (isInstalled('set-up')) return
  const isComplete = matchesInstalled()
  if (!isComplete) console.error('  npm packages ...')
  if (!fs.existsSync(MODULES)) return installGroup('set-up')
  if (!isComplete && (await run(...npm(['ci', ...OPTIONS]))) !== 0) throw new Error(NOT_INSTALLED)
  for (const group of GROUPS) fs.writeFileSync(stampOf(group), lockHash())
}

/**
 * Adds a group to node_modules, unless it is there. npm installs it in a folder of its own, so the packages that are
 * in use stay untouched.
 *
 * @param {Group} group
 */
export async function installGroup(group) {
  if (isInstalled(group)) return
  if (!matchesInstalled()) {
    const folder = path.join(ROOT, '.cache', `npm-${group}`)
    const registry = (await askNpm(['config', 'get', 'registry'], ROOT)).output.trim()
    // A registry may keep its archives at other addresses, for which npm must ask.
    const problem = (await installIn(folder, group, registry)) && (await installIn(folder, group))
    if (problem !== null) throw new Error(`${problem}\n${NOT_INSTALLED}`)
    fs.rmSync(path.join(folder, 'node_modules', RECORD), { force: true })
    moveInto(path.join(folder, 'node_modules'), MODULES)
    fs.rmSync(folder, { recursive: true, force: true })
  }
  fs.writeFileSync(stampOf(group), lockHash())
  if (GROUPS.every(isInstalled) && !matchesInstalled()) writeRecord()
}

/**
 * Returns null, or what went wrong.
 *
 * @param {string} folder
 * @param {Group} group
 * @param {string} [registry]
 */
async function installIn(folder, group, registry) {
  const packages = lockOf(packagesIn(LOCK), group, registry)
  fs.rmSync(folder, { recursive: true, force: true })
  fs.mkdirSync(folder, { recursive: true })
  fs.writeFileSync(path.join(folder, 'package.json'), JSON.stringify(packages['']))
  fs.writeFileSync(path.join(folder, 'package-lock.json'), JSON.stringify({ lockfileVersion: 3, packages }))
  if (fs.existsSync(path.join(ROOT, '.npmrc'))) fs.copyFileSync(path.join(ROOT, '.npmrc'), path.join(folder, '.npmrc'))
  const retries = registry === undefined ? [] : ['--fetch-retries=0']
  const { code, errors } = await askNpm(['ci', '--ignore-scripts', ...retries, ...OPTIONS], folder)
  if (code !== 0) return errors.trim() || `npm ended with code ${code}.`
  // npm leaves out an optional package that it cannot fetch, such as a bundler's native part, and says nothing.
  const lost = Object.entries(packages).find(
    ([place, { os, cpu, libc }]) =>
      `${os} ${cpu}` === `${process.platform} ${process.arch}` && !libc && !fs.existsSync(path.join(folder, place)),
  )
  return lost && registry !== undefined ? `${lost[0]} is missing.` : null
}

/** Merges one node_modules into another. A package that an interrupted run has left there is replaced. */
export function moveInto(/** @type {string} */ from, /** @type {string} */ to) {
  if (/^(node_modules|\.bin|@.+)$/.test(path.basename(to))) {
    fs.mkdirSync(to, { recursive: true })
    for (const name of fs.readdirSync(from)) moveInto(path.join(from, name), path.join(to, name))
    return
  }
  fs.rmSync(to, { recursive: true, force: true })
  try {
    fs.renameSync(from, to)
  } catch {
    // node_modules may be on another disk, and Windows refuses to move a folder that a virus scanner is reading.
    fs.cpSync(from, to, { recursive: true, verbatimSymlinks: true })
  }
}

/** Without its record, a later `npm install` would fetch every package again. */
function writeRecord() {
  const present = Object.entries(packagesIn(LOCK)).filter(([place]) => place && fs.existsSync(path.join(ROOT, place)))
  fs.writeFileSync(
    path.join(MODULES, RECORD),
    JSON.stringify({ lockfileVersion: 3, requires: true, packages: Object.fromEntries(present) }),
  )
}

/**
 * Runs npm until it ends, and returns what it has printed.
 *
 * @param {string[]} args
 * @param {string} cwd
 * @returns {Promise<{ code: number, output: string, errors: string }>}
 */
export function askNpm(args, cwd) {
  const [command, all, options] = npm(args)
  // With Node's usual heap for new objects, npm spends much of an installation on collecting garbage.
  const env = { ...process.env, NODE_OPTIONS: `${process.env['NODE_OPTIONS'] ?? ''} --max-semi-space-size=64` }
  const child = spawn(command, all, { ...options, cwd, env, stdio: ['ignore', 'pipe', 'pipe'] })
  let [output, errors] = ['', '']
  child.stdout.on('data', (chunk) => (output += String(chunk)))
  child.stderr.on('data', (chunk) => (errors += String(chunk)))
  endWithThisProcess(child)
  return new Promise((resolve, reject) => {
    child.on('error', reject)
    child.on('close', (code) => resolve({ code: code ?? 1, output, errors }))
  })
}

/**
 * After Ctrl-C, npm goes on for half a minute, and would delete what the next attempt installs in the same folder.
 *
 * @param {import('node:child_process').ChildProcess} child
 */
function endWithThisProcess(child) {
  killOnExit(child)
  for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM'])) {
    const end = () => {
      child.kill('SIGKILL')
      // A listener replaces the signal's usual effect.
      if (process.listenerCount(signal) === 0) process.kill(process.pid, signal)
    }
    process.once(signal, end)
    child.on('close', () => process.off(signal, end))
  }
}

/**
 * Returns how to call npm: with the Node that runs this, if npm says where it is installed (npm start does). On Windows
 * it is npm.cmd, which only a shell can run.
 *
 * @param {string[]} args
 * @returns {[string, string[], import('node:child_process').SpawnOptions]}
 */
export function npm(args) {
  const cli = process.env['npm_execpath']
  if (cli && /\.c?js$/.test(cli)) return [process.execPath, [cli, ...args], {}]
  if (process.platform !== 'win32') return ['npm', args, {}]
  return [`npm.cmd ${args.map((arg) => `"${arg}"`).join(' ')}`, [], { shell: true }]
}
