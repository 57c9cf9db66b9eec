import type { EngineMessage, HostMessage } from '../../contract/runtime.ts'
import { MAX_SAVED_BYTES, type KeepPart, type SavedRun } from '../../contract/saved-run.ts'

/** What a runtime needs to save runs. */
export interface CheckpointWriterOptions {
  /** Identifies the sandbox's code and files. */
  build(): Promise<string>
  /** Compresses with gzip, on another thread. It may take the bytes away. */
  compress(bytes: Uint8Array): Promise<Blob>
}

interface Pending {
  keep: KeepPart
  resolve(saved: SavedRun): void
  reject(error: unknown): void
  bytes: number
  /** Settles when all parts so far are stored. */
  stored: Promise<void>
}

/** The client's side of saving one run: it compresses the parts and tells the engine when each is stored. */
export class CheckpointWriter {
  readonly #runId: string
  readonly #post: (message: HostMessage) => void
  readonly #options: CheckpointWriterOptions
  #pending: Pending | null = null
  #isOver = false

  constructor(runId: string, post: (message: HostMessage) => void, options: CheckpointWriterOptions) {
    this.#runId = runId
    this.#post = post
    this.#options = options
  }

  save(keep: KeepPart, afresh: boolean): Promise<SavedRun> {
    return new Promise((resolve, reject) => {
      if (this.#isOver) throw new Error('the run has ended')
      if (this.#pending !== null) throw new Error('a checkpoint is already being saved')
      this.#pending = { keep, resolve, reject, bytes: 0, stored: Promise.resolve() }
      this.#post({ type: 'save', runId: this.#runId, afresh })
    })
  }

  /** Handles a message of the run. Parts that nobody has asked for are dropped. */
  message(message: EngineMessage): void {
    const pending = this.#pending
    if (pending === null) return
    if (message.type === 'saved-part') this.#store(pending, message.id, message.bytes)
    else if (message.type === 'unsaved') this.#fail(message.reason)
    else if (message.type === 'saved') {
      const { now, events, parts } = message
      this.#pending = null
      pending.stored
        .then(async () => ({ build: await this.#options.build(), now, events, parts }))
        .then(pending.resolve, pending.reject)
    }
  }

  end(): void {
    this.#isOver = true
    this.#fail('the run has ended')
  }

  #store(pending: Pending, id: number, bytes: Uint8Array): void {
    const isTooLarge = (pending.bytes += bytes.length) > MAX_SAVED_BYTES
    pending.stored = pending.stored.then(async () => {
      if (isTooLarge) throw new Error('the lab is too large for a checkpoint')
      await pending.keep(id, await this.#options.compress(bytes))
    })
    // After a failure the engine still finishes, so that it is ready for the next attempt.
    const acknowledge = (): void => this.#post({ type: 'kept', runId: this.#runId })
    pending.stored.then(acknowledge, acknowledge)
  }

  #fail(reason: string): void {
    const pending = this.#pending
    this.#pending = null
    const reject = (): void => pending?.reject(new Error(reason))
    pending?.stored.then(reject, reject)
  }
}
