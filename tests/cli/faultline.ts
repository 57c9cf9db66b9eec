import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

/** `npm test` names the bundle, which users run. A test that is run by itself cannot know whether that is up to date. */
export const MAIN = process.env['TEST_COMMAND'] ?? fileURLToPath(new URL('../../src/cli/main.ts', import.meta.url))

/** The progress of a slow start depends on the machine, and is not part of the result. */
const SLOW_START = /^Starting \d+ services?: .*\n/gm

export interface Ended {
  code: number | null
  stdout: string
  stderr: string
}

export interface Started {
  child: ChildProcess
  ended: Promise<Ended>
  stdout(): string
}

/** Starts the command as the launcher does. */
export function start(cwd: string, ...args: string[]): Started {
  const child = spawn(process.execPath, ['--disallow-code-generation-from-strings', MAIN, ...args], {
    cwd,
    env: { ...process.env, FORCE_COLOR: undefined, NO_COLOR: '1', SECRET: 'of the user' },
  })
  const output = { stdout: '', stderr: '' }
  child.stdout.on('data', (chunk: Buffer) => {
    output.stdout += chunk.toString()
  })
  child.stderr.on('data', (chunk: Buffer) => {
    output.stderr += chunk.toString()
  })
  const ended = new Promise<Ended>((resolve) =>
    child.on('close', (code) => resolve({ code, ...output, stderr: output.stderr.replace(SLOW_START, '') })),
  )
  return { child, ended, stdout: () => output.stdout }
}

/** Waits until the program has printed the expected output. Fails if the program ends first. */
export async function until(started: Started, met: () => boolean): Promise<void> {
  while (!met()) {
    const ended = await Promise.race([once(started.child.stdout!, 'data').then(() => null), started.ended])
    if (ended && !met()) throw new Error(`it has ended with ${ended.code}: ${ended.stdout}${ended.stderr}`)
  }
}

export const faultline = (cwd: string, ...args: string[]): Promise<Ended> => start(cwd, ...args).ended

/** Makes a temporary folder with these files; `remove` deletes it. */
export function folder(files: Record<string, string | Uint8Array>): { dir: string; remove(): void } {
  const dir = mkdtempSync(path.join(tmpdir(), 'faultline-cli-'))
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(dir, name)), { recursive: true })
    writeFileSync(path.join(dir, name), content)
  }
  return { dir, remove: () => rmSync(dir, { recursive: true, force: true }) }
}
