import { spawn, type ChildProcess } from 'node:child_process'

/**
 * Ends a sandbox with this process, however this process ends. A sandbox notices by itself that its command is gone,
 * but only between two steps, and a program in an endless loop never ends its step. A shell waits for the end of its
 * input, which is this process's end, and then kills the sandbox. (Windows has no such shell.)
 */
export function killOnExit(child: ChildProcess): void {
  if (child.pid === undefined || process.platform === 'win32') return
  // In a group of its own, because Ctrl-C in a terminal would end it with the group.
  const guard = spawn('/bin/sh', ['-c', 'read -r _; kill -9 "$0"', String(child.pid)], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
    cwd: '/',
  })
  guard.on('error', () => {})
  guard.unref()
  ;(guard.stdin as unknown as { unref(): void }).unref()
  // Another process may have the number afterwards.
  child.on('exit', () => guard.kill('SIGKILL'))
}
