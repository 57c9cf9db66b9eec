// @ts-check
import { spawn } from 'node:child_process'

/**
 * [CM4] Ends a child with this process, however this process ends. The child cannot be relied on to notice, because it
 * may be in an endless loop. A shell waits for the end of its input, which is this process's end, and then kills the
 * child. On Windows, Node puts its children into a job object, which does the same.
 *
 * @param {import('node:child_process').ChildProcess} child
 */
export function killOnExit(child) {
  if (child.pid === undefined || process.platform === 'win32') return
  // In a group of its own, because Ctrl-C in a terminal would end it with the group.
  const guard = spawn('/bin/sh', ['-c', 'read -r _; kill -9 "$0"', String(child.pid)], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
    cwd: '/',
  })
  guard.on('error', () => {})
  guard.unref()
  const input = /** @type {import('node:net').Socket} */ (guard.stdin)
  input.unref()
  // Another process may have the number afterwards.
  child.on('exit', () => guard.kill('SIGKILL'))
}
