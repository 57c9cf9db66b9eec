// @ts-check
import { spawn } from 'node:child_process'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { killOnExit } from './kill-on-exit.mjs'

export const ROOT = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../../..')

/**
 * Runs a program in this one's terminal until it ends, and returns its exit code. Ctrl-C reaches both; the child
 * decides what to do.
 *
 * @param {string} command
 * @param {string[]} args
 * @param {import('node:child_process').SpawnOptions} [options]
 * @returns {Promise<number>}
 */
export function run(command, args, options = {}) {
  const child = spawn(command, args, { stdio: 'inherit', cwd: ROOT, ...options })
  killOnExit(child)
  const forward = (/** @type {NodeJS.Signals} */ signal) => {
    child.kill(signal)
  }
  const ignore = () => {}
  process.on('SIGTERM', forward)
  // A closed terminal would otherwise end this process, and with it a child that is still shutting down.
  process.on('SIGHUP', forward)
  process.on('SIGINT', ignore)
  const orphaned = endWithNpm(() => {
    child.kill('SIGTERM')
  })
  return new Promise((resolve, reject) => {
    child.on('error', reject)
    child.on('close', (code, signal) => {
      process.off('SIGTERM', forward)
      process.off('SIGHUP', forward)
      process.off('SIGINT', ignore)
      clearInterval(orphaned)
      resolve(code ?? (signal === 'SIGINT' ? 130 : signal === 'SIGTERM' ? 143 : 1))
    })
  })
}

/**
 * Ends this program when npm ends. npm runs a script through a shell, and when it is terminated, it ends only that
 * shell. So a script that npm has started checks whether its parent still exists. Otherwise, a server would keep
 * running unnoticed.
 *
 * @param {() => void} end
 */
function endWithNpm(end) {
  if (process.env['npm_lifecycle_event'] === undefined) return undefined
  const parent = process.ppid
  return setInterval(() => {
    if (process.ppid !== parent) end()
  }, 500).unref()
}

/** Ends this program with a message instead of a stack trace: what happened and what to do. */
export function fail(/** @type {unknown} */ error) {
  console.error(`\n${error instanceof Error ? error.message : String(error)}`)
  if (process.env['DEBUG']) console.error(error)
  process.exit(1)
}
