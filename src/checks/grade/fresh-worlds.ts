import type { LabEvent } from '../../contract/events.ts'
import type { Files } from '../../contract/files.ts'
import type { ObservedOutput } from '../../contract/process.ts'
import type { RunRequest } from '../../contract/run.ts'
import { startAll, type NotStarted } from './wait-until-ready.ts'
import type { GradeWorld } from './advance-time.ts'

/** How a fresh world was made, and how long that took on the host's clock. */
export interface FreshWorld {
  how: 'boot' | 'restore'
  ms: number
  processes: number
}

export interface FreshWorldsDeps {
  createWorld(run: RunRequest, onEvents: (event: LabEvent) => void): GradeWorld
  realNow(): number
  /** Called for each fresh world, for the benchmark. */
  onFreshWorld?(fresh: FreshWorld): void
}

interface Booted {
  seed: number
  world: GradeWorld
  checkpoint: unknown
  notStarted: NotStarted | null
}

/**
 * Provides a fresh world for each check (SPEC C1). A lab is booted and checkpointed once for each seed, and each check
 * starts from there. If a process cannot be checkpointed, the lab is booted again. Only one seed is kept at a time,
 * because checks run seed by seed.
 */
export class FreshWorlds {
  readonly #run: RunRequest
  readonly #deps: FreshWorldsDeps
  #booted: Booted | null = null
  #used = false
  /** Called for each event as it is logged. Belongs to the current check. */
  onEvent: (event: LabEvent) => void = () => {}

  constructor(run: RunRequest, deps: FreshWorldsDeps) {
    this.#run = run
    this.#deps = deps
  }

  async fresh(seed: number): Promise<{ world: GradeWorld; notStarted: NotStarted | null }> {
    const start = this.#deps.realNow()
    this.onEvent = () => {}
    const kept = this.#booted?.seed === seed ? this.#booted : null
    // A lab that does not start fails in the same way every time.
    if (kept && (!this.#used || kept.notStarted !== null)) return this.#hand(kept)
    const how = kept !== null && kept.checkpoint !== null ? 'restore' : 'boot'
    if (how === 'restore') await kept!.world.restore(kept!.checkpoint)
    else await this.#boot(seed)
    const booted = this.#booted!
    this.#deps.onFreshWorld?.({ how, ms: this.#deps.realNow() - start, processes: booted.world.processes().length })
    return this.#hand(booted)
  }

  /** The world that `fresh` has returned last, as its user has left it. */
  get current(): GradeWorld | undefined {
    return this.#booted?.world
  }

  /** Boots the lab before the first check on this seed. */
  async prepare(seed: number): Promise<void> {
    if (this.#booted?.seed !== seed) await this.#boot(seed)
  }

  /** [G40] Starts the lab in a world of its own, whose programs report what they do. Returns its log. */
  async observeStart(seed: number, observer: (observed: ObservedOutput) => void): Promise<LabEvent[]> {
    const world = this.#deps.createWorld({ ...this.#run, seed, commands: [] }, () => {})
    try {
      world.observe?.(observer)
      await world.boot()
      await startAll(world, this.#run.lab)
      return [...world.log.events]
    } finally {
      world.dispose()
    }
  }

  dispose(): void {
    this.#booted?.world.dispose()
    this.#booted = null
  }

  #hand(booted: Booted): { world: GradeWorld; notStarted: NotStarted | null } {
    this.#used = true
    return booted
  }

  async #boot(seed: number): Promise<void> {
    this.dispose()
    const world = this.#deps.createWorld({ ...this.#run, seed, commands: [] }, (event) => this.onEvent(event))
    await world.boot()
    const notStarted = await startAll(world, this.#run.lab)
    this.#booted = { seed, world, checkpoint: notStarted ? null : world.checkpoint(), notStarted }
    this.#used = false
  }
}

/** How many labs with services from a check are kept. Usually there is one with a weakness and one without. */
const KEPT = 2

/** Worlds in which files from a check replace the learner's, by the name that the check gives them. */
export class OtherWorlds {
  readonly #run: RunRequest
  readonly #deps: FreshWorldsDeps
  readonly #kept = new Map<string, FreshWorlds>()

  constructor(run: RunRequest, deps: FreshWorldsDeps) {
    this.#run = run
    this.#deps = deps
  }

  with(name: string, files: Files): FreshWorlds {
    const worlds =
      this.#kept.get(name) ?? new FreshWorlds({ ...this.#run, files: { ...this.#run.files, ...files } }, this.#deps)
    // Moves the entry to the end, because the least recently used one is dropped first.
    this.#kept.delete(name)
    this.#kept.set(name, worlds)
    for (const [oldest, unused] of [...this.#kept].slice(0, -KEPT)) {
      unused.dispose()
      this.#kept.delete(oldest)
    }
    return worlds
  }

  dispose(): void {
    for (const worlds of this.#kept.values()) worlds.dispose()
  }
}
