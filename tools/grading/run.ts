import { spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { CACHE, ROOT } from '../../src/node/system/paths.ts'

/** The command in the sources, and the bundle that set-up makes for users. */
export const SOURCE = path.join(ROOT, 'src/cli/main.ts')
export const BUNDLE = path.join(CACHE, 'command/main.js')

export interface Graded {
  code: number | null
  seconds: number
  peakMb: number
  stderr: string
}

/**
 * Runs `faultline grade` in a separate process. After `killAfter` grades it is killed with SIGKILL, so that it cannot
 * clean up.
 */
export function gradeClass(
  handedIn: string,
  out: string,
  { killAfter = Infinity, program = SOURCE }: { killAfter?: number; program?: string } = {},
): Promise<Graded> {
  const begun = performance.now()
  const child = spawn(
    process.execPath,
    ['--disallow-code-generation-from-strings', program, 'grade', handedIn, '--course', ROOT, '--out', out],
    {
      cwd: ROOT,
      stdio: ['ignore', 'ignore', 'pipe'],
      env: { ...process.env, NODE_COMPILE_CACHE: path.join(CACHE, 'node'), SECRET: 'of the instructor' },
    },
  )
  let stderr = ''
  let graded = 0
  let peakMb = 0
  const watching = setInterval(() => {
    peakMb = Math.max(peakMb, memoryOf(child.pid!))
  }, 1000)
  child.stderr.on('data', (chunk: Buffer) => {
    stderr += chunk.toString()
    graded += chunk.toString().split(' waiting: ').length - 1
    if (graded >= killAfter) child.kill('SIGKILL')
  })
  return new Promise((resolve) => {
    child.on('close', (code) => {
      clearInterval(watching)
      resolve({ code, seconds: (performance.now() - begun) / 1000, peakMb, stderr })
    })
  })
}

/** Returns the memory (MB) of a process and all its descendants (Linux only; elsewhere 0). */
function memoryOf(root: number): number {
  if (process.platform !== 'linux') return 0
  const parents = new Map(
    fs
      .readdirSync('/proc')
      .filter((name) => /^\d+$/.test(name))
      .map((pid) => [Number(pid), statusOf(pid, 'PPid')]),
  )
  const isOurs = (pid: number): boolean => pid === root || (parents.has(pid) && isOurs(parents.get(pid)!))
  return [...parents.keys()].filter(isOurs).reduce((sum, pid) => sum + statusOf(String(pid), 'VmRSS') / 1024, 0)
}

function statusOf(pid: string, field: string): number {
  try {
    return Number(
      new RegExp(`^${field}:\\s*(\\d+)`, 'm').exec(fs.readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0,
    )
  } catch {
    return 0
  }
}
