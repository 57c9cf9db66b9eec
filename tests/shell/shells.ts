import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect } from 'vitest'
import { newMachine } from '../../src/shell/execute.ts'
import { Disk } from '../../src/shell/system/disk.ts'
import type { Boot } from '../../src/shell/system/messages.ts'
import { limitationText } from '../../src/shell/system/errors.ts'

interface Ran {
  code: number | null
  stdout: string
}

const ENV = { HOME: '/root', PORT: '8000', SPACED: ' a  b ', EMPTY: '' }

/** Runs a command without Python or a network, in /app, until it ends or waits for ever. */
export function ours(argv: string[], files: Record<string, string> = {}, more: Partial<Boot> = {}) {
  const disk = new Disk(
    { '/app/': '', ...Object.fromEntries(Object.entries(files).map(([name, text]) => [`/app/${name}`, text])) },
    0,
  )
  const boot: Boot = {
    argv,
    env: ENV,
    cwd: '/app',
    hostname: 'web',
    image: 'debian',
    isInit: false,
    epoch: 0,
    startedAt: 0,
    entropy: [1, 2, 3, 4],
    ...more,
  }
  const machine = newMachine(boot, (operation) => operation(disk))
  const ran = { code: null as number | null, stdout: '', stderr: '', problems: [] as string[], seconds: 0 }
  for (let now = 0; now < Infinity && ran.code === null; now = machine.deadline) {
    ran.seconds = now / 1e9
    for (const request of machine.advance(now, [])) {
      if (request.kind === 'stdout' || request.kind === 'stderr') ran[request.kind] += request.text
      if (request.kind === 'problem') ran.problems.push(`${request.place?.line}: ${limitationText(request)}`)
      if (request.kind === 'launch') ran.problems.push(`the shell has no command ${request.launch.argv[0]}`)
      if (request.kind === 'exit') ran.code = request.code
      if (request.kind === 'exit' && request.limit) ran.problems.push(request.limit)
    }
  }
  return ran
}

/** Whether this machine has the real shell, with GNU's utilities and in a version that the lab's follows. */
export const has = (shell: 'dash' | 'bash'): boolean =>
  process.platform === 'linux' &&
  spawnSync(shell, ['-c', shell === 'bash' ? '((BASH_VERSINFO > 4))' : ':']).status === 0

/** Runs a script with a real shell, in an empty temporary folder. */
function real(shell: string, script: string, files: Record<string, string> = {}): Ran {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'faultline-shell-'))
  try {
    for (const [name, text] of Object.entries(files)) fs.writeFileSync(path.join(folder, name), text, { mode: 0o755 })
    const env = { ...ENV, PATH: process.env['PATH'], LC_ALL: 'C' }
    const { status, stdout } = spawnSync(shell, ['-c', script, 'sh', 'one', 'two words'], {
      cwd: folder,
      env,
      encoding: 'utf8',
      input: '',
    })
    return { code: status, stdout }
  } finally {
    fs.rmSync(folder, { recursive: true })
  }
}

/** Runs a script with the real shell and with the lab's of that name, and expects the same. */
export function expectSame(shell: string, script: string, files?: Record<string, string>): void {
  const { code, stdout, stderr, problems } = ours([shell, '-c', script, 'sh', 'one', 'two words'], files)
  expect({ code, stdout }, [...problems, stderr].join('\n').trim()).toEqual(real(shell, script, files))
}
