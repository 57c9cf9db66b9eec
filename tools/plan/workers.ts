import { fork, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import os from 'node:os'
import path from 'node:path'
import { CACHE } from '../../src/node/system/paths.ts'
import type { Made } from '../steps.ts'
import type { FromWorker, ToWorker } from './worker.ts'
import { killOnExit } from '../../src/node/bootstrap/kill-on-exit.mjs'

const PROGRAM = new URL('./worker.ts', import.meta.url)

/** Node keeps what it makes of our TypeScript here. */
export const COMPILE_CACHE = path.join(CACHE, 'node')

/** The processes that run a plan's tasks. Those of the pool are used again, because Node keeps Python's compiled code. */
export class Workers {
  readonly #plan: URL
  readonly #idle: ChildProcess[] = []

  /** `plan`: a module that exports PLAN. */
  constructor(plan: URL) {
    this.#plan = plan
  }

  /** Runs a task in the pool, or else in a process that ends with it and gives its memory back. */
  async run(task: string, made: Made, { isPooled }: { isPooled: boolean }): Promise<void> {
    const worker = (isPooled && this.#idle.pop()) || this.#start(isPooled)
    try {
      await runIn(worker, task, made)
    } catch (error) {
      await end(worker)
      throw error
    }
    if (isPooled) this.#idle.push(worker)
    else await end(worker)
  }

  async close(): Promise<void> {
    await Promise.all(this.#idle.splice(0).map(end))
  }

  #start(isPooled: boolean): ChildProcess {
    const worker = fork(PROGRAM, [this.#plan.href], {
      execArgv: ['--max-semi-space-size=64'],
      // A test runner sets NODE_ENV=test, which would give a development build.
      env: { ...process.env, NODE_ENV: 'production', NODE_COMPILE_CACHE: COMPILE_CACHE },
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    })
    killOnExit(worker)
    if (isPooled) lowerPriority(worker)
    return worker
  }
}

function lowerPriority({ pid }: ChildProcess): void {
  try {
    if (pid !== undefined) os.setPriority(pid, os.constants.priority.PRIORITY_BELOW_NORMAL)
  } catch {
    // It is lower already.
  }
}

function runIn(worker: ChildProcess, task: string, made: Made): Promise<void> {
  return new Promise<void>((resolve, reject) => {
    const send = (message: ToWorker): void => void worker.send(message, (error) => error && reject(error))
    worker.removeAllListeners()
    worker.on('error', reject)
    worker.on('exit', (code, signal) =>
      reject(new Error(`the process of the step "${task}" ended with ${signal ?? `code ${code}`}. Is memory short?`)),
    )
    worker.on('message', (message: FromWorker) => {
      if (message.kind === 'done') resolve()
      else if (message.kind === 'failed') reject(Object.assign(new Error(message.message), { stack: message.stack }))
      else made(message.task).then(() => send({ kind: 'made', task: message.task }), reject)
    })
    send({ kind: 'run', task })
  })
}

async function end(worker: ChildProcess): Promise<void> {
  if (!worker.connected) return
  worker.disconnect()
  await once(worker, 'exit')
}
