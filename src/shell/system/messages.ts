import type { ShellImage } from '../../contract/lab.ts'
import type { ProcessInput, ProcessOutput } from '../../contract/process.ts'
import type { Signal } from '../../contract/signals.ts'
import type { Ns } from '../../lib/time.ts'
import type { Disk } from './disk.ts'
import type { Route } from './stream.ts'
import type { Limitation } from './errors.ts'

/** What passes between a machine and the container around it. All of it is plain data. */

/** A line of a script. `file` is its path in the container; null for the text of `sh -c`. */
export interface ScriptLocation {
  file: string | null
  line: number
}

/** A script, and the shell that reads it. */
export interface ScriptText {
  file: string | null
  text: string
  dialect: string
}

/** A Python program to start. Output without a route comes back as an event. */
export interface Launch {
  argv: string[]
  env: Record<string, string>
  cwd: string
  stdin: string
  routes: Record<'stdout' | 'stderr', Route | null>
  place: ScriptLocation
}

export type Request =
  | Extract<ProcessOutput, { kind: 'stdout' | 'stderr' | 'resolve' | 'connect' | 'send' | 'close' }>
  | { kind: 'launch'; pid: number; launch: Launch }
  | { kind: 'signal'; pid: number; signal: Signal }
  | ({ kind: 'problem'; code: 'shell' | 'missing-file' | 'signal'; place: ScriptLocation | null } & Limitation)
  | { kind: 'exit'; code: number; limit?: string; isRecursion?: true }

export type Event =
  | Extract<ProcessInput, { kind: 'resolved' | 'connected' | 'connect_failed' | 'data' | 'eof' | 'reset' | 'signal' }>
  | { kind: 'output'; pid: number; stream: 'stdout' | 'stderr'; text: string }
  | { kind: 'ended'; pid: number; code: number }

/** The command that a machine runs, and its surroundings. */
export interface Boot {
  argv: string[]
  env: Record<string, string>
  cwd: string
  hostname: string
  image: ShellImage
  /** Whether the command is process 1 of its container. */
  isInit: boolean
  /** Wall-clock milliseconds since 1970 at time 0. */
  epoch: number
  startedAt: Ns
  entropy: [number, number, number, number]
  /** Set for a rehearsal, in which every server is there at once. */
  rehearses?: true
  /** Set for the rehearsal of a server's image, in which a command that a lab does not know is a program to report. */
  hasEveryProgram?: true
}

/** Runs an operation on the container's files. Its result has to be plain data. */
export type UseDisk = <T>(operation: (disk: Disk) => T) => T
