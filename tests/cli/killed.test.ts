import { spawnSync } from 'node:child_process'
import { expect, it, onTestFinished, vi } from 'vitest'
import { folder, start, until } from './faultline.ts'

const children = (pid: number): number[] =>
  spawnSync('pgrep', ['-P', String(pid), '-f', 'sandbox/engine|command/child'], { encoding: 'utf8' })
    .stdout.split('\n')
    .filter(Boolean)
    .map(Number)
/** A process that has ended stays a zombie (Z) until somebody waits for it. */
const isAlive = (pid: number): boolean =>
  /^\s*[^Z\s]/.test(spawnSync('ps', ['-o', 'stat=', '-p', String(pid)], { encoding: 'utf8' }).stdout)

it.skipIf(spawnSync('pgrep', ['-V']).error)(
  'a sandbox in an endless loop ends when its command was killed (needs pgrep)',
  async () => {
    const { dir, remove } = folder({
      'compose.yaml': 'services: {web: {build: ., command: python main.py}}\n',
      Dockerfile: 'FROM python:3.12\nCOPY . .\n',
      'main.py': 'import time\nprint("at work", flush=True)\nwhile True:\n    time.sleep(0.001)\n',
    })
    onTestFinished(remove)
    const command = start(dir, 'run', '.', '--for', '100h')
    onTestFinished(() => {
      command.child.kill('SIGKILL')
    })
    // A sandbox exists a moment before its guard. It gets no work in that moment.
    await until(command, () => command.stdout().includes('at work'))
    const [sandbox] = children(command.child.pid!)
    onTestFinished(() => {
      if (isAlive(sandbox!)) process.kill(sandbox!, 'SIGKILL')
    })
    // A stopped process is as deaf as one in a loop.
    process.kill(sandbox!, 'SIGSTOP')
    expect(isAlive(sandbox!)).toBe(true)
    command.child.kill('SIGKILL')
    await vi.waitUntil(() => !isAlive(sandbox!), { timeout: 10_000 })
  },
  60_000,
)
