import type { Refusal } from '../../../contract/saved-run.ts'
import { SECOND } from '../../../lib/time.ts'
import type { LabEvent, Ns, RunListener, SandboxRuntime } from '../../shared/stores/contract.ts'
import type { CheckpointStorage } from './ports.ts'
import { CheckpointWriter, NO_LOG, readCheckpoint, StorageRefused, type LoadedCheckpoint } from './stored-checkpoint.ts'

/** The virtual time between two checkpoints, which is the most that reopening replays. */
export const CHECKPOINT_INTERVAL: Ns = 60 * SECOND
/** The first one comes earlier, once the services have started. */
const FIRST: Ns = 15 * SECOND
/** While the lab skips ahead, at least this many milliseconds lie between two checkpoints. */
const WHILE_SKIPPING = 60_000

/** Why a run starts from the beginning. `none`: there is no checkpoint. `storage`: the browser does not say. */
export type WhyReplayed = Refusal | 'none' | 'storage'

interface Inputs {
  storage: CheckpointStorage
  /** The sitting's name in the storage. */
  sitting: string
  runtime: SandboxRuntime
  /** The wall clock in ms. */
  now(): number
  /** The moment that the sitting has reached. A checkpoint beyond it is of no use. */
  goal(): Ns
  /** A run continues from the checkpoint of this moment, or starts from the beginning for this reason. */
  onStart(from: Ns | WhyReplayed): void
  /** `isRefused`: by the browser's storage. */
  onFailure(isRefused: boolean): void
}

/** [Z13] Starts the runs of a sitting from its stored checkpoint, and stores new ones as they go on. */
export class Checkpoints {
  readonly #inputs: Inputs
  /** Makes the writer for the present run. By the time of its first checkpoint, it is known how the run began. */
  #open: (() => CheckpointWriter) | null = null
  #writer: CheckpointWriter | null = null
  /** When the next checkpoint is due: in virtual ns, and in wall ms while skipping. */
  #due = { t: FIRST, wall: 0 }
  #isWriting = false
  #failures = 0
  /** Counts starts and stops, so that a start can tell that it is outdated. */
  #turn = 0
  /** Whether the next run may use the stored checkpoint. */
  #isTrusted = true
  /** The number of events that the present run took from a checkpoint. */
  restored = 0

  constructor(inputs: Inputs) {
    this.#inputs = inputs
  }

  /** Replaces the runtime's `start`. The listener gets the whole log either way. */
  readonly start: SandboxRuntime['start'] = async (request, listener, world) => {
    const { runtime, now, onStart, storage, sitting } = this.#inputs
    this.stop()
    const turn = this.#turn
    this.restored = 0
    // The sandbox loads meanwhile. If it cannot, `start` reports that.
    runtime.warm().catch(() => {})
    let found: LoadedCheckpoint | WhyReplayed = await this.#find()
    let log = NO_LOG
    const from = typeof found === 'string' ? undefined : found.run
    if (typeof found === 'string') onStart(found)
    this.#due = { t: FIRST, wall: now() + WHILE_SKIPPING }
    const resumed: RunListener['resumed'] = (refusal) => {
      const taken = found
      found = 'none'
      if (turn !== this.#turn || typeof taken === 'string') return
      if (refusal !== null) return onStart(refusal)
      log = taken.log
      this.restored = log.events
      this.#due.t = taken.run.saved.now + CHECKPOINT_INTERVAL
      onStart(taken.run.saved.now)
      listener.events(taken.events)
    }
    const run = await runtime.start(request, { ...listener, resumed }, world, from)
    if (turn === this.#turn && run.save) this.#open = () => new CheckpointWriter(storage, sitting, run, log)
    return run
  }

  async #find(): Promise<LoadedCheckpoint | WhyReplayed> {
    const { storage, sitting, goal } = this.#inputs
    const isTrusted = this.#isTrusted
    this.#isTrusted = true
    if (!isTrusted) return 'damaged'
    const stored = await storage.read(sitting).catch(() => 'storage' as const)
    if (stored === null || stored === 'storage') return stored ?? 'none'
    const found = await readCheckpoint(stored).catch(() => null)
    return found === null ? 'damaged' : found.run.saved.now > goal() ? 'run' : found
  }

  /** Stores a checkpoint if one is due. `events` returns the log so far. */
  offer(t: Ns, isSkipping: boolean, events: () => readonly LabEvent[]): void {
    if (this.#open === null || this.#isWriting || t < this.#due.t) return
    if (isSkipping && this.#inputs.now() < this.#due.wall) return
    void this.#write((this.#writer ??= this.#open()), t, events)
  }

  async #write(writer: CheckpointWriter, t: Ns, events: () => readonly LabEvent[]): Promise<void> {
    this.#isWriting = true
    const failure = await writer.write(events).then(
      () => null,
      (error: unknown) => ({ isRefused: error instanceof StorageRefused }),
    )
    if (writer !== this.#writer) return
    this.#isWriting = false
    this.#failures = failure === null ? 0 : this.#failures + 1
    // After a failure everything is written again, so attempts become rarer.
    this.#due = { t: t + CHECKPOINT_INTERVAL * 2 ** this.#failures, wall: this.#inputs.now() + WHILE_SKIPPING }
    if (failure === null) return
    // The candidate's edits need the room more.
    if (failure.isRefused) this.#remove()
    if (this.#failures === 1) this.#inputs.onFailure(failure.isRefused)
  }

  /** Stores nothing more for the present run. */
  stop(): void {
    this.#turn++
    this.#writer?.close()
    this.#writer = this.#open = null
    this.#isWriting = false
  }

  /** Removes the stored checkpoint. The next run starts from the beginning, even if the browser keeps it. */
  discard(): void {
    this.stop()
    this.#isTrusted = false
    this.restored = 0
    this.#remove()
  }

  #remove(): void {
    // If it cannot be removed, it only takes room.
    this.#inputs.storage.remove(this.#inputs.sitting).catch(() => {})
  }
}
