import type { LabEvent } from '../../contract/events.ts'
import { hasProgram, type Lab } from '../../contract/lab.ts'
import { SECOND } from '../../lib/time.ts'
import { collectEvidence, type FailureEvidence } from './failure-evidence.ts'
import type { FreshWorlds } from './fresh-worlds.ts'
import {
  describeStartCrash,
  getProcessService,
  STARTED_AFTER,
  startLimit,
  type NotStarted,
} from './wait-until-ready.ts'
import { runWorld, type GradeWorld } from './advance-time.ts'

export interface StartUpCrash {
  notStarted: NotStarted
  shown: FailureEvidence
}

/** `openedAt`: the virtual time at which the check got its world. */
interface FinishedCheck {
  seed: number
  openedAt: number
  hasFailed: boolean
}

/**
 * [G21] Finds a service without ports and healthcheck that crashes at start-up. Nothing says when such a service is up,
 * so checks do not wait for it. If a check's log suggests a crash, the lab runs once more, undisturbed: that tells the
 * service's own failure from one that the check has caused. Labs that give no cause for suspicion pay nothing.
 */
export class StartUpCrashes {
  readonly #lab: Lab
  readonly #worlds: FreshWorlds
  readonly #bySeed = new Map<number, StartUpCrash | null>()

  constructor(lab: Lab, worlds: FreshWorlds) {
    this.#lab = lab
    this.#worlds = worlds
  }

  /** Call it once the check's result has been taken from `world`, because the world may change. */
  async after(world: GradeWorld, check: FinishedCheck): Promise<StartUpCrash | null> {
    const watch = new StartUpWatch(world, this.#lab)
    if (watch.starting().length === 0) return null
    // If the check has let no time pass, the services may not even have imported their modules.
    if (world.now === check.openedAt) await world.runUntil(world.now)
    const isSuspect = ({ hasCrashed, hasRefused }: StartUp): boolean => hasCrashed || (hasRefused && check.hasFailed)
    if (!watch.starting().some(isSuspect)) return null
    if (!this.#bySeed.has(check.seed)) this.#bySeed.set(check.seed, await this.#runUndisturbed(check.seed))
    return this.#bySeed.get(check.seed)!
  }

  async #runUndisturbed(seed: number): Promise<StartUpCrash | null> {
    const { world } = await this.#worlds.fresh(seed)
    const watch = new StartUpWatch(world, this.#lab)
    const crashed = (): StartUp[] => watch.starting().filter(({ hasCrashed }) => hasCrashed)
    const givenUp = (): StartUp | undefined =>
      crashed().find(({ name }) => {
        const { running, restarting } = world.process(name)!
        return !running && !restarting
      })
    const isDecided = (): boolean => givenUp() !== undefined || watch.starting().length === 0
    await runWorld(world, startLimit(this.#lab) * SECOND, isDecided)
    // A service that is still crashing and restarting at the limit has not started either.
    const failed = givenUp() ?? crashed()[0]
    return failed
      ? { notStarted: describeStartCrash(world, this.#lab, failed.name), shown: collectEvidence(world) }
      : null
  }
}

/** A process that has not started yet. `since`: when its present attempt began; null if it is not running. */
interface StartUp {
  name: string
  since: number | null
  hasCrashed: boolean
  hasRefused: boolean
}

/**
 * Follows the start of the processes that declare no ports and no healthcheck. One has started once it listens, gets a
 * message from a broker, ends with success or has been up long enough.
 */
class StartUpWatch {
  readonly #world: GradeWorld
  readonly #starting = new Map<string, StartUp>()
  #read = 0

  constructor(world: GradeWorld, lab: Lab) {
    this.#world = world
    for (const name of world.processes()) {
      const service = getProcessService(lab, world, name)
      if (!hasProgram(service) || service.function || service.ports.length > 0 || service.healthcheck) continue
      this.#starting.set(name, { name, since: null, hasCrashed: false, hasRefused: false })
    }
  }

  starting(): StartUp[] {
    const {
      log: { events },
      now,
    } = this.#world
    while (this.#read < events.length && this.#starting.size > 0) this.#take(events[this.#read++]!)
    return [...this.#starting.values()].filter((one) => !hasRunLongEnough(one, now))
  }

  #take(event: LabEvent): void {
    if (event.kind === 'net.refused') return this.#refused(event.to)
    const one = this.#starting.get(event.kind === 'bus.deliver' ? event.to : event.process)
    if (!one) return
    if (event.kind === 'process.start') one.since = event.t
    else if (event.kind === 'net.listen' || event.kind === 'bus.deliver') this.#starting.delete(one.name)
    else if (event.kind === 'process.exit') {
      if (event.code === 0 || hasRunLongEnough(one, event.t)) this.#starting.delete(one.name)
      one.hasCrashed ||= event.cause !== 'stop' && event.cause !== 'crash'
      one.since = null
    }
  }

  /** `to` names a process, or a service with all its replicas. */
  #refused(to: string): void {
    for (const one of this.#starting.values()) {
      if (one.name === to || this.#world.process(one.name)!.service === to) one.hasRefused = true
    }
  }
}

const hasRunLongEnough = ({ since }: StartUp, now: number): boolean => since !== null && now - since >= STARTED_AFTER
