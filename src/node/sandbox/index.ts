import { fork, type ChildProcess } from 'node:child_process'
import os from 'node:os'
import type { BootProgress, EngineMessage, HostMessage, SandboxRuntime } from '../../contract/runtime.ts'
import type { Channel, ChannelHandlers } from '../../runtime/client/channel.ts'
import { createRemoteRuntime } from '../../runtime/client/remote-runtime.ts'
import { killOnExit } from '../bootstrap/kill-on-exit.mjs'
import { SHORT_LIVED_FLAGS, ENVIRONMENT, FLAGS, HEAP } from './permissions.ts'
import { CHILD } from './places.ts'

interface ProcessRuntimeOptions {
  /**
   * Seconds that the sandbox may stay unresponsive before it is stopped; Infinity means for ever. A page allows a few.
   * Here it is more, because a check may compute for a while, the machine may be busy, and the user can press Ctrl-C.
   */
  timeoutSeconds: number
  /** Milliseconds between two clock messages while a run is idle. The default is a page's frame rate. */
  frame?: number
  /** The sandbox does a single task that takes seconds. */
  isBrief: boolean
  /** The sandbox has a second thread, for services that a check isolates. */
  hasGuests: boolean
  /** The sandbox gives way to other processes when the processors are busy. */
  givesWay: boolean
  /** Called with the resident memory of the sandbox's process, in bytes, just before a run or a check ends. */
  onMemory(bytes: number): void
  /** Called with the id of each process that is started. */
  onSpawn(pid: number): void
}

/**
 * Long enough for a judge's whole budget of instructions, so that a check that does not end is stopped and explained.
 */
const TIMEOUT_SECONDS = 120

/** Replaces Node's own message, which is a native stack trace. */
const OUT_OF_MEMORY = `the sandbox ran out of memory (${HEAP} MB). It stores everything that clients send and, during checks, the whole log. Run it again with less traffic or for a shorter time.`

/** Linux gives such a process about a fifth of the time of one that competes with it. */
const NICENESS = 7

const NEVER_FINISHED = 'some code never finished'

/** Whether a sandbox has ended because the code in it used up its memory or its time, not because of the machine. */
export const isOverLimit = (reason: string): boolean => reason === OUT_OF_MEMORY || reason.includes(NEVER_FINISHED)

/** The sandbox of the command line: child processes under Node's permission model. */
export function createProcessRuntime({
  timeoutSeconds = TIMEOUT_SECONDS,
  frame,
  isBrief = false,
  hasGuests = false,
  givesWay = false,
  onMemory = () => {},
  onSpawn = () => {},
}: Partial<ProcessRuntimeOptions> = {}): SandboxRuntime {
  const args = hasGuests ? ['apart'] : frame === undefined ? [] : [String(frame)]
  const flags = [...FLAGS, ...(isBrief ? SHORT_LIVED_FLAGS : []), ...(hasGuests ? ['--allow-worker'] : [])]
  const starting = new Set<() => void>()
  const runtime = createRemoteRuntime((handlers, onProgress) =>
    open(handlers, onProgress, timeoutSeconds, { args, flags, givesWay, onMemory, onSpawn }, starting),
  )
  const dispose = (): void => {
    runtime.dispose()
    // Also close processes that are still starting and no longer needed.
    for (const close of starting) close()
  }
  return { ...runtime, dispose }
}

type Open = (
  handlers: ChannelHandlers,
  onProgress: (progress: BootProgress) => void,
  timeoutSeconds: number,
  how: { args: string[]; flags: string[] } & Pick<ProcessRuntimeOptions, 'givesWay' | 'onMemory' | 'onSpawn'>,
  starting: Set<() => void>,
) => Promise<Channel>

function lowerPriority({ pid }: ChildProcess): void {
  try {
    if (pid !== undefined)
      os.setPriority(pid, Math.min(os.getPriority() + NICENESS, os.constants.priority.PRIORITY_LOW))
  } catch {
    // Some containers forbid it. The sandbox works all the same.
  }
}

const open: Open = (handlers, onProgress, timeoutSeconds, { args, flags, givesWay, onMemory, onSpawn }, starting) =>
  new Promise((resolve, reject) => {
    const child: ChildProcess = fork(CHILD, args, {
      execArgv: flags,
      env: ENVIRONMENT,
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    })
    killOnExit(child)
    if (child.pid !== undefined) onSpawn(child.pid)
    if (givesWay) lowerPriority(child)
    let ready = false
    let closed = false
    let complaint = ''
    let silence = 0
    child.stderr?.on('data', (chunk: Buffer) => {
      complaint = `${complaint}${chunk.toString()}`.slice(-2000)
    })
    const close = (): void => {
      closed = true
      starting.delete(close)
      child.kill('SIGKILL')
    }
    starting.add(close)
    const gone = (reason: string): void => {
      if (closed) return
      close()
      const told = complaint.includes('heap out of memory')
        ? OUT_OF_MEMORY
        : complaint.trim() === ''
          ? reason
          : `${reason}:\n${complaint.trim()}`
      if (ready) handlers.failed(told)
      else reject(new Error(told))
    }
    const post = (sent: HostMessage): void => {
      if (child.connected) child.send(sent)
      // The runtime pings once a second and gives up after a few. Answer here instead, and count the seconds of
      // silence.
      if (sent.type !== 'ping') return
      if (++silence > timeoutSeconds)
        gone(`the sandbox did not respond for ${timeoutSeconds} s and was stopped: ${NEVER_FINISHED}`)
      else handlers.message({ type: 'pong', runId: '', nonce: sent.nonce })
    }
    child.on('message', (message: EngineMessage | { type: 'memory'; bytes: number }) => {
      silence = 0
      if (message.type === 'memory') return onMemory(message.bytes)
      if (message.type !== 'progress') {
        handlers.message(message)
        return
      }
      onProgress(message as BootProgress)
      if (message.phase !== 'ready') return
      ready = true
      starting.delete(close)
      resolve({ post, close })
    })
    child.on('error', (error) => gone(error.message))
    child.on('exit', (code, signal) => gone(`the sandbox's process ended with ${signal ?? `code ${code}`}`))
  })
