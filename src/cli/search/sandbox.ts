import { fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { createBirpc } from 'birpc'
import type * as z from 'zod/mini'
import { getErrorMessage } from '../../lib/error-message.ts'
import { killOnExit } from '../../node/bootstrap/kill-on-exit.mjs'
import { ENVIRONMENT, FLAGS } from '../../node/sandbox/permissions.ts'
import type { Call, CommandFunctions, SandboxFunctions } from './messages.ts'

const CHILD = fileURLToPath(new URL('./serve.ts', import.meta.url))
/** Seconds without a message after which a working sandbox is stopped. */
const TIMEOUT_SECONDS = 180

/** A sandbox for searches, in its own process under Node's permission model. It works on one call at a time. */
export class SearchSandbox {
  readonly #child = fork(CHILD, [], {
    execArgv: FLAGS,
    env: ENVIRONMENT,
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  })
  readonly #rpc = createBirpc<SandboxFunctions, CommandFunctions>(
    { progress: (value) => this.#receive(() => this.#running?.tell(value)), alive: () => {} },
    {
      post: (message) => this.#child.send(message),
      on: (receive) => void this.#child.on('message', (message) => this.#receive(() => receive(message))),
      timeout: -1,
    },
  )
  #last: Promise<unknown> = Promise.resolve()
  #running: { watchdog: NodeJS.Timeout; tell(value: unknown): void } | null = null
  #complaint = ''
  #gone: Error | null = null

  constructor() {
    killOnExit(this.#child)
    this.#child.stderr?.on('data', (chunk: Buffer) => {
      this.#complaint = `${this.#complaint}${chunk.toString()}`.slice(-2000)
    })
    this.#child.on('error', (error) => this.#end(error.message))
    this.#child.on('exit', (code, signal) => this.#end(`the sandbox's process ended with ${signal ?? `code ${code}`}`))
  }

  /**
   * Sends one call and returns its result. The result and each progress message are validated against their schemas.
   */
  async call<R extends z.ZodMiniType, P extends z.ZodMiniType>(
    call: Call,
    schema: R,
    progress?: { schema: P; tell(value: z.infer<P>): void },
  ): Promise<z.infer<R>> {
    const tell = (value: unknown) => progress?.tell(progress.schema.parse(value) as z.infer<P>)
    const answered = this.#last.then(() => this.#run(call, tell))
    this.#last = answered.catch(() => {})
    return schema.parse(await answered) as z.infer<R>
  }

  dispose(): void {
    this.#gone ??= new Error('the sandbox has been shut down')
    clearTimeout(this.#running?.watchdog)
    this.#child.kill('SIGKILL')
  }

  async #run(call: Call, tell: (value: unknown) => void): Promise<unknown> {
    if (this.#gone) throw this.#gone
    const watchdog = setTimeout(
      () => this.#end(`the sandbox did not respond for ${TIMEOUT_SECONDS} s and was stopped: some code never finished`),
      TIMEOUT_SECONDS * 1000,
    )
    this.#running = { watchdog, tell }
    try {
      return await this.#rpc.serve(call)
    } catch (error) {
      throw new Error(getErrorMessage(error), { cause: error })
    } finally {
      clearTimeout(watchdog)
      this.#running = null
    }
  }

  /** Any message shows that the sandbox is alive, and one that cannot be handled ends it. */
  async #receive(handle: () => unknown): Promise<void> {
    this.#running?.watchdog.refresh()
    try {
      await handle()
    } catch (error) {
      this.#end(`the sandbox sent an unexpected message: ${String(error)}`)
    }
  }

  #end(reason: string): void {
    if (this.#gone) return
    this.#gone = new Error(this.#complaint.trim() === '' ? reason : `${reason}:\n${this.#complaint.trim()}`)
    this.dispose()
    this.#rpc.$close(this.#gone)
  }
}
