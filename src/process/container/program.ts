import type { Clock, FileViews, Mount, Process, ProcessInput, ProcessSpec, StepResult } from '../../contract/process.ts'
import type { Ns } from '../../lib/time.ts'
import type { Disk } from '../../shell/system/disk.ts'
import type { Launch } from '../../shell/system/messages.ts'
import type { PersistedFiles } from '../filesystem.ts'
import { applyChanges, buildListing, computeFileUpdates, viewListing, type Listing } from './file-sync.ts'

interface ProgramState {
  /** Counts the programs of a container. */
  id: number
  /** The session that has started it, and its process there. */
  session: string
  pid: number
  routes: Launch['routes']
  /** How its spec differs from the container's. */
  own: Pick<ProcessSpec, 'argv' | 'env' | 'cwd' | 'entropy' | 'left' | 'stdin' | 'hasInit'>
  inbox: readonly ProcessInput[]
  deadline: Ns
  /** Its files when they last agreed with the disk, and the version of the disk then. */
  listing: Listing
  version: number
  /** What it has done since then. */
  since: 'nothing' | 'ran' | 'wrote'
}

/** `image`: a checkpoint of the interpreter, or with `isSaved` what it has saved. `files`: its files at that moment. */
export interface ProgramCheckpoint {
  state: ProgramState
  image: unknown
  isSaved?: true
  files: Listing
}

/** A Python program in a container. It gets its interpreter when it first has to run, also after a restore. */
export class Program {
  state: ProgramState
  #process: Process | null = null
  #waiting: ProgramCheckpoint | null = null
  #isKilled = false

  constructor(state: ProgramState) {
    this.state = state
  }

  get owner(): string {
    return `program ${this.state.id}`
  }

  give(input: ProcessInput): void {
    this.#change({ inbox: [...this.state.inbox, input] })
  }

  #change(changes: Partial<ProgramState>): void {
    this.state = { ...this.state, ...changes }
  }

  async step(
    now: Ns,
    clock: Clock | undefined,
    create: (own: ProgramState['own']) => Process | Promise<Process>,
  ): Promise<StepResult> {
    if (!this.#process) {
      const process = await create(this.state.own)
      if (this.#waiting?.isSaved) await process.load!(this.#waiting.image)
      else if (this.#waiting) process.restore(this.#waiting.image)
      ;[this.#process, this.#waiting] = [process, null]
      if (this.#isKilled) process.kill()
    }
    const result = await this.#process.step(now, [...this.state.inbox], clock)
    const since = result.wrote || this.state.since === 'wrote' ? 'wrote' : 'ran'
    this.#change({ inbox: [], deadline: result.deadline ?? Infinity, since })
    return result
  }

  #files(): Listing {
    if (!this.#process) return this.#waiting?.files ?? this.state.listing
    return buildListing(this.#process.leave!() as PersistedFiles, this.state.listing)
  }

  viewFiles(): FileViews {
    return this.#process?.files?.() ?? viewListing(this.#files())
  }

  /** Writes what it has changed to the disk. */
  flush(disk: Disk, mounts: readonly Mount[] | undefined): void {
    const listing = this.#files()
    applyChanges(disk, this.state.listing, listing, mounts)
    const mounted = [...this.state.listing].filter(([path]) =>
      mounts?.some(({ target }) => `${path}/`.startsWith(`${target}/`)),
    )
    this.#change({ listing: new Map([...listing, ...mounted]), since: 'nothing' })
  }

  /** Notes that it has written a file of a volume itself, so that it is not sent back. */
  knows(path: string, disk: Disk): void {
    const [listing, entry] = [new Map(this.state.listing), disk.entries.get(path)]
    if (entry) listing.set(path, entry)
    else listing.delete(path)
    this.#change({ listing })
  }

  /** Sends it what others have changed on the disk, before its other inputs. */
  refresh(disk: Disk): void {
    if (this.state.version === disk.version) return
    const { inputs, listing } = computeFileUpdates(this.state.listing, disk)
    this.#change({ inbox: [...inputs, ...this.state.inbox], listing, version: disk.version })
  }

  hasCheckpoint(): boolean {
    return this.#process?.hasCheckpoint?.() ?? true
  }

  canSave(): boolean {
    return this.#process ? (this.#process.canSave?.() ?? false) : this.#waiting?.isSaved === true
  }

  checkpoint(earlier: ProgramCheckpoint | undefined): ProgramCheckpoint {
    if (!this.#process) return { ...this.#waiting!, state: this.state }
    const image = this.#process.checkpoint(earlier?.isSaved ? undefined : earlier?.image)
    return { state: this.state, image, files: this.#files() }
  }

  save(): ProgramCheckpoint {
    if (!this.#process) return { ...this.#waiting!, state: this.state }
    return { state: this.state, image: this.#process.save!(), isSaved: true, files: this.#files() }
  }

  restore(checkpoint: ProgramCheckpoint): void {
    this.state = checkpoint.state
    if (this.#process && !checkpoint.isSaved && this.#process.takesBack?.(checkpoint.image) !== false)
      return this.#process.restore(checkpoint.image)
    this.#process?.kill()
    ;[this.#process, this.#waiting] = [null, checkpoint]
  }

  kill(): void {
    this.#isKilled = true
    this.#process?.kill()
  }
}
