import { readFileSync } from 'node:fs'
import { start } from '../../tests/cli/faultline.ts'

/** The resources that a whole command has used. */
export interface Taken {
  code: number | null
  output: string
  wallS: number
  processorS: number
  mb: number
  /** The peak memory of its largest process. */
  largestMb: number
}

/** Milliseconds between two measurements of the memory. */
const EVERY = 100
const TICKS_A_SECOND = 100

/**
 * Runs `faultline` with these arguments. Processor time and memory include all its processes (from /proc, so they are
 * NaN except on Linux).
 */
export async function take(cwd: string, args: string[]): Promise<Taken> {
  const before = processorOfEnded()
  const began = performance.now()
  const { child, ended } = start(cwd, ...args)
  const peaks = new Map<number, number>()
  const look = setInterval(() => {
    for (const pid of family(child.pid!)) peaks.set(pid, peakOf(pid) || (peaks.get(pid) ?? 0))
  }, EVERY)
  const { code, stdout, stderr } = await ended
  clearInterval(look)
  return {
    code,
    output: `${stdout}${stderr}`,
    wallS: (performance.now() - began) / 1000,
    processorS: processorOfEnded() - before,
    mb: peaks.size === 0 ? NaN : [...peaks.values()].reduce((sum, kb) => sum + kb / 1000, 0),
    largestMb: peaks.size === 0 ? NaN : Math.max(...peaks.values()) / 1000,
  }
}

const read = (file: string): string => {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    return ''
  }
}

/** Returns the processor time (s) of all descendants of this process that have ended. */
export function processorOfEnded(): number {
  const text = read('/proc/self/stat')
  const [user = NaN, system = NaN] = text
    .slice(text.lastIndexOf(')') + 2)
    .split(' ')
    .slice(13, 15)
    .map(Number)
  return (user + system) / TICKS_A_SECOND
}

const family = (pid: number): number[] => [
  pid,
  ...read(`/proc/${pid}/task/${pid}/children`)
    .trim()
    .split(' ')
    .filter(Boolean)
    .flatMap((child) => family(Number(child))),
]

/** Returns the peak memory of a process in kB; 0 if it has ended. */
const peakOf = (pid: number): number => Number(/^VmHWM:\s+(\d+)/m.exec(read(`/proc/${pid}/status`))?.[1] ?? 0)
