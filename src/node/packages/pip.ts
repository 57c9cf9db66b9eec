import { spawn, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { findPython } from '../bootstrap/python.mjs'
import { CACHE, ROOT } from '../system/paths.ts'
import { killOnExit } from '../bootstrap/kill-on-exit.mjs'

/** How to run a pip that supports wheels for other platforms (23.2 or later). */
export interface Pip {
  command: string
  args: string[]
  env: NodeJS.ProcessEnv
}

const MINIMUM: [number, number] = [23, 2]
const PRIVATE = path.join(CACHE, 'pip')
const BEST_FILES = path.join(ROOT, 'src/node/packages/best_files.py')
const LIST_FILES = path.join(ROOT, 'src/node/packages/list_files.py')

function versionOf(pip: Pip): [number, number] | null {
  const probe = spawnSync(pip.command, [...pip.args, '--version'], { encoding: 'utf8', env: pip.env })
  const match = /^pip (\d+)\.(\d+)/.exec(probe.stdout ?? '')
  return probe.status === 0 && match ? [Number(match[1]), Number(match[2])] : null
}

const isEnough = (v: [number, number]): boolean => v[0] > MINIMUM[0] || (v[0] === MINIMUM[0] && v[1] >= MINIMUM[1])

/** Returns the machine's pip. If it is too old, it fetches a newer private copy into .cache/pip. */
export async function findPip(): Promise<Pip> {
  const [command = '', ...rest] = findPython()
  const env = { ...process.env, PIP_DISABLE_PIP_VERSION_CHECK: '1', PIP_NO_INPUT: '1', PYTHONUTF8: '1' }
  const machine: Pip = { command, args: [...rest, '-m', 'pip'], env }
  const version = versionOf(machine)
  if (version === null)
    throw new Error(
      `${[command, ...rest].join(' ')} has no pip. Install it (Debian: apt install python3-pip; elsewhere: ${command} -m ensurepip).`,
    )
  if (isEnough(version)) return machine
  const own: Pip = { ...machine, env: { ...env, PYTHONPATH: PRIVATE } }
  const ownVersion = fs.existsSync(PRIVATE) ? versionOf(own) : null
  if (ownVersion !== null && isEnough(ownVersion)) return own
  const lock = path.join(ROOT, 'python', 'requirements-pip.lock')
  const result = await runPip(machine, [
    'install',
    '--quiet',
    '--upgrade',
    '--target',
    PRIVATE,
    '--require-hashes',
    '--no-deps',
    '-r',
    lock,
  ])
  if (result.code !== 0)
    throw new Error(
      `pip ${version.join('.')} is too old (${MINIMUM.join('.')} is needed) and a newer one could not be fetched: ${lastError(result.output)}`,
    )
  return own
}

/** Runs pip until it ends. Never rejects. */
export const runPip = (pip: Pip, args: string[]): Promise<{ code: number; output: string }> =>
  runToItsEnd(pip, [...pip.args, ...args])

/** Runs a script that imports this pip. Never rejects. */
export const runWithPip = (pip: Pip, script: string, args: string[]): Promise<{ code: number; output: string }> =>
  runToItsEnd(pip, [...pip.args.slice(0, -2), script, ...args])

/**
 * Fetches the best file of each package into a folder, without running any of it, and skips those that have none.
 * `options`: those of `pip download`. `wanted`: "name==1.2", and the hash of the file if it has to be a particular one.
 */
export const fetchBest = (
  pip: Pip,
  folder: string,
  options: readonly string[],
  wanted: readonly [requirement: string, sha256: string | null][],
): Promise<{ code: number; output: string }> =>
  runWithPip(pip, BEST_FILES, [folder, JSON.stringify(options), JSON.stringify(wanted)])

/** Prints `FILE name` for each file that the indexes have of a package. */
export const listIndexFiles = (pip: Pip, name: string): Promise<{ code: number; output: string }> =>
  runWithPip(pip, LIST_FILES, [name])

function runToItsEnd({ command, env }: Pip, args: string[]): Promise<{ code: number; output: string }> {
  return new Promise((resolve) => {
    const child = spawn(command, args, { env, stdio: ['ignore', 'pipe', 'pipe'] })
    killOnExit(child)
    let output = ''
    child.stdout.on('data', (chunk) => (output += String(chunk)))
    child.stderr.on('data', (chunk) => (output += String(chunk)))
    child.on('error', (error) => resolve({ code: 1, output: `ERROR: ${error.message}` }))
    child.on('close', (code) => resolve({ code: code ?? 1, output }))
  })
}

const UNREACHABLE = /connection broken by '(.*?)': |(SSLError|ProxyError|timed out)/

/** Whether pip reached no index at all. It then reports that no package exists. */
export const isUnreachable = (output: string): boolean => UNREACHABLE.test(output)

/** Returns pip's last ERROR line, which has the reason. If pip reached no index, only earlier warnings say so. */
export function lastError(output: string): string {
  const lines = output.trim().split('\n')
  const error = (lines.findLast((line) => line.startsWith('ERROR')) ?? lines.at(-1) ?? 'no reason given').trim()
  const unreachable = UNREACHABLE.exec(output)
  return unreachable
    ? `The package index cannot be reached (${(unreachable[1] ?? unreachable[2] ?? '').slice(0, 300)}). ${error}`
    : error
}
