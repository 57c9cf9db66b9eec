import { engineMessageSchema, type BootProgress, type EngineMessage, type HostMessage } from '../../contract/runtime.ts'
import { TOO_BUSY } from '../../contract/machine-failure.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import type { Channel, OpenChannel } from './channel.ts'
import { measureProcessorShare } from './processor-share.ts'
import { Watchdog } from './watchdog.ts'

const HUNG = 'the sandbox stopped responding and was terminated: some code never returned'

/** Why an engine is gone: it `hung`, a `busy` computer gave it no time, or its thread has `crashed`. */
export type EngineFailure = 'hung' | 'busy' | 'crashed'

/** A task of the engine, identified by its run id. */
export interface Job {
  message(message: EngineMessage): void
  /** The engine is gone and sends nothing more. */
  failed(reason: string, kind: EngineFailure): void
  world?: OutsideWorld | undefined
  /** Set for a lab that somebody is watching. */
  isLive?: boolean
  /** The task waits for the page, so a silent engine does not count as hung. */
  isResting?: boolean
}

interface EngineHooks {
  progress(progress: BootProgress): void
  snapshot(bytes: Uint8Array): void
  /** The engine has failed or been terminated. Its jobs are told afterwards. */
  lost(): void
}

interface CallOptions {
  world?: OutsideWorld | undefined
  /** Asks the engine to cancel the task, which still ends with a result. */
  signal?: AbortSignal | undefined
}

/** An engine in another thread or process, with its jobs. It validates each message, and ends an engine that hangs. */
export class Engine {
  readonly #jobs = new Map<string, Job>()
  readonly #hooks: EngineHooks
  readonly #watchdog = new Watchdog({
    ping: () => this.post({ type: 'ping', runId: '', nonce: ++this.#pings }),
    measureShare: () => (this.#channel.isStalled?.() ? 0 : measureProcessorShare()),
    busy: (isBusy) => this.#channel.busy?.(isBusy),
    gone: (cause) => {
      this.#channel.close()
      this.#fail(cause === 'busy' ? TOO_BUSY : HUNG, cause)
    },
  })
  #channel!: Channel
  #pings = 0
  #hasWorked = false
  #isRetired = false

  private constructor(hooks: EngineHooks) {
    this.#hooks = hooks
  }

  /** `awaited` resolves once somebody is waiting for this engine. */
  static async open(openChannel: OpenChannel, hooks: EngineHooks, awaited: Promise<void>): Promise<Engine> {
    const engine = new Engine(hooks)
    engine.#channel = await openChannel(
      { message: (raw) => engine.#receive(raw), failed: (reason) => engine.#fail(reason, 'crashed') },
      hooks.progress,
      awaited,
    )
    return engine
  }

  get hasLiveRun(): boolean {
    return [...this.#jobs.values()].some(({ isLive }) => isLive)
  }

  /** Whether it has ever had a job. */
  get hasWorked(): boolean {
    return this.#hasWorked
  }

  readonly post = (message: HostMessage): void => this.#channel.post(message)

  begin(runId: string, job: Job): void {
    this.#hasWorked = true
    this.#jobs.set(runId, job)
    this.updateWatchdog()
  }

  end(runId: string): void {
    this.#jobs.delete(runId)
    this.updateWatchdog()
    if (this.#isRetired) this.retire()
  }

  /** Closes the engine as soon as its jobs have ended. */
  retire(): void {
    this.#isRetired = true
    if (this.#jobs.size === 0) this.close()
  }

  /** Call this after changing a job's `isResting`. */
  updateWatchdog(): void {
    this.#watchdog.watch([...this.#jobs.values()].some(({ isResting }) => !isResting))
  }

  /** Sends the message that starts a task, and passes on the engine's messages until `receive` calls `finish`. */
  call<T>(
    message: HostMessage & { runId: string },
    receive: (message: EngineMessage, finish: (result: T) => void) => void,
    { world, signal }: CallOptions = {},
  ): Promise<T> {
    const { runId } = message
    return new Promise<T>((resolve, reject) => {
      const cancel = (): void => this.post({ type: 'cancel', runId })
      const end = (): void => {
        signal?.removeEventListener('abort', cancel)
        this.end(runId)
      }
      const finish = (result: T): void => {
        end()
        resolve(result)
      }
      const failed = (reason: string): void => {
        end()
        reject(new Error(reason))
      }
      this.begin(runId, {
        world,
        message: (one) => (one.type === 'failed' ? failed(one.message) : receive(one, finish)),
        failed,
      })
      signal?.addEventListener('abort', cancel)
      this.post(message)
    })
  }

  close(): void {
    this.#watchdog.watch(false)
    this.#channel.close()
  }

  #fail(reason: string, kind: EngineFailure): void {
    this.#hooks.lost()
    this.#watchdog.watch(false)
    for (const job of [...this.#jobs.values()]) job.failed(reason, kind)
    this.#jobs.clear()
  }

  #receive(raw: unknown): void {
    this.#watchdog.heard()
    const parsed = engineMessageSchema.safeParse(raw)
    if (!parsed.success) return // not part of the protocol, so nothing in it can be trusted
    const message = parsed.data
    if (message.type === 'snapshot') this.#hooks.snapshot(message.bytes)
    const job = this.#jobs.get(message.runId)
    if (!job) return // belongs to a run that has ended
    if (message.type === 'world') void this.#askWorld(job, message)
    else job.message(message)
  }

  async #askWorld(job: Job, { runId, request }: Extract<EngineMessage, { type: 'world' }>): Promise<void> {
    try {
      const response = await (job.world?.(request) ?? null)
      this.post({ type: 'world', runId, id: request.id, response })
    } catch (error) {
      this.post({ type: 'world', runId, id: request.id, response: null, error: String(error) })
    }
  }
}
