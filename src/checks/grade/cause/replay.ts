import type { LabEvent } from '../../../contract/events.ts'
import type { CheckResult } from '../../../contract/grade.ts'
import type { ObservedOutput } from '../../../contract/process.ts'
import type { GradeWorld } from '../advance-time.ts'
import type { FreshWorlds } from '../fresh-worlds.ts'
import { isOutcome } from '../request-sender.ts'
import { ofKind, readObservation, type Observation } from './observations.ts'
import { Replayer } from './replayer.ts'

/** A longer run is not repeated, so that nobody waits twice for it. */
const MAX_REPLAY_EVENTS = 8000
const MAX_OBSERVATIONS = 100_000

export interface ObservedReplay {
  log: readonly LabEvent[]
  observations: readonly Observation[]
}

/** Collects what programs report, up to a limit. */
export class Collector {
  readonly observations: Observation[] = []
  #count = 0

  get isFull(): boolean {
    return this.#count > MAX_OBSERVATIONS
  }

  readonly add = (observed: ObservedOutput): void => {
    this.#count++
    const one = this.isFull ? null : readObservation(observed)
    if (one) this.observations.push(one)
  }
}

/**
 * [G40] Repeats a check's commands in a fresh world whose programs report what they do. The check's own run is never
 * observed, because observing moves objects in memory and upsets the count of processor time. Returns null if the
 * requests have other outcomes than they had, because the replay then says nothing about the failure.
 */
export async function replay(
  worlds: FreshWorlds,
  { seed, at }: Pick<CheckResult, 'seed' | 'at'>,
  original: readonly LabEvent[],
): Promise<ObservedReplay | null> {
  if (original.length > MAX_REPLAY_EVENTS) return findFailedTasks(worlds.current, original)
  const { world } = await worlds.fresh(seed)
  if (!world.observe) return null
  const collector = new Collector()
  const isTooLong = (): boolean => collector.isFull || world.log.events.length > 2 * MAX_REPLAY_EVENTS
  world.observe(collector.add)
  try {
    await new Replayer(world, original, isTooLong).finish(original.length, at)
  } finally {
    world.observe(undefined)
  }
  const log = [...world.log.events]
  const now = outcomesIn(log)
  const isSame = [...outcomesIn(original)].every(([request, outcome]) => now.get(request) === outcome)
  return isSame && !isTooLong() ? { log, observations: collector.observations } : null
}

/** [G63] A task that has failed prints nothing while the program holds it, but the observer finds it when it begins. */
async function findFailedTasks(
  world: GradeWorld | undefined,
  log: readonly LabEvent[],
): Promise<ObservedReplay | null> {
  if (!world?.observe || world.ended) return null
  const collector = new Collector()
  world.observe(collector.add)
  try {
    // An idle program takes no step unless it gets some input.
    for (const process of [...world.processes(), ...(world.pods?.() ?? [])])
      world.apply({ type: 'eval', process, id: 'observe', code: 'None' })
    await world.runUntil(world.now)
  } finally {
    world.observe(undefined)
  }
  return { log, observations: ofKind(collector.observations, 'raise', 'escape') }
}

/** [G40] Starts the lab once more, observed from its first line on. */
export async function replayStart(worlds: FreshWorlds, seed: number): Promise<ObservedReplay | null> {
  const collector = new Collector()
  const log = await worlds.observeStart(seed, collector.add)
  return collector.isFull ? null : { log, observations: collector.observations }
}

const outcomesIn = (log: readonly LabEvent[]): Map<string, number> =>
  new Map(
    log.flatMap((event) =>
      isOutcome(event) && event.request !== undefined ? [[event.request, 'status' in event ? event.status : 0]] : [],
    ),
  )
