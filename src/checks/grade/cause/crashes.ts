import type { DebugTarget } from '../../../contract/debug-target.ts'
import type { EventOf, LabEvent } from '../../../contract/events.ts'
import { SECOND } from '../../../lib/time.ts'
import type { GradeWorld } from '../advance-time.ts'
import { listChanges, listSentChanges, type Change } from './changes.ts'
import { findInterruption, type Interruption } from './interrupted-work.ts'
import type { Line, Sources } from './learner-sources.ts'
import { Collector, type ObservedReplay } from './replay.ts'
import { Replayer } from './replayer.ts'
import { listVisits } from './visits.ts'

type Kill = EventOf<'process.exit'>

/** A crash, with the lines of the work that it has interrupted. */
export interface LocatedCrash extends Pick<Interruption, 'after' | 'before'> {
  seq: number
  /** "orders was killed after line 97, before line 98 of orders/main.py" */
  text: string
  debug: DebugTarget
}

/** How much is observed: the most events before the crash, and the time after it. */
const EVENTS_BEFORE = 2000
const TIME_AFTER = 5 * SECOND

/**
 * The crashes of the project's own programs that a failure may be about: the last ones of a log. A run that has gone on
 * to another crash point has found nothing wrong with them.
 */
export function findLastKills(log: readonly LabEvent[], sources: Sources): Kill[] {
  const kills = log.filter(
    (event): event is Kill => event.kind === 'process.exit' && event.cause === 'crash' && sources.isOwn(event.process),
  )
  const last = kills.at(-1)
  const armsCrash = (event: LabEvent): boolean =>
    event.kind === 'command' && event.command.type === 'arm' && event.command.spec.type === 'crash'
  return !last || log.slice(last.seq).some(armsCrash) ? [] : kills.filter(({ t }) => t === last.t)
}

/**
 * [G60] Repeats a run up to `kills`, which are of one instant, but lets the processes live. What they then change is
 * what the crash has prevented. `world` stands at an earlier point of that run. Undefined if they had nothing to do.
 */
export async function locateCrash(
  world: GradeWorld,
  log: readonly LabEvent[],
  kills: Kill[],
  sources: Sources,
): Promise<LocatedCrash | undefined> {
  const last = kills.at(-1)
  if (!last || !world.observe) return undefined
  const isStart = ({ kind, process }: LabEvent): boolean => kind === 'process.start' && process === last.process
  const started = log.slice(0, last.seq).findLast(isStart)?.seq ?? 0
  const collector = new Collector()
  const replayer = new Replayer(world, log, () => collector.isFull)
  await replayer.runUpTo(Math.max(started, last.seq - EVENTS_BEFORE))
  world.observe(collector.add, last.t)
  try {
    await replayer.finish(last.seq, last.t + TIME_AFTER)
  } finally {
    world.observe(undefined)
  }
  const spared = { log: world.log.events, observations: collector.observations }
  return kills.flatMap((kill) => compare(log, spared, kill, sources) ?? [])[0]
}

function compare(log: readonly LabEvent[], spared: ObservedReplay, kill: Kill, sources: Sources) {
  const { process, seq } = kill
  // It is missing if the replay has gone another way.
  const index = spared.observations.findIndex((one) => one.kind === 'spared' && one.process === process)
  if (index < 0) return undefined
  const visits = listVisits(spared.observations, sources).filter((visit) => visit.process === process)
  // What was on its way arrives in spite of the crash.
  const arrived = new Set(listSentChanges(log, process).map(({ kind, event }) => `${kind} ${event.t}`))
  const isMade = (one: Change): boolean =>
    one.kind === 'file' ? one.index < index : one.visit.from.index < index && arrived.has(`${one.kind} ${one.event.t}`)
  const changes = listChanges(spared, process, visits)
  const [made, prevented] = [changes.filter(isMade), changes.filter((one) => !isMade(one))]
  const found = findInterruption({ visits, index, made, prevented }, sources)
  if (!found) return undefined
  const { after, before, reached } = found
  const debug: DebugTarget = reached
    ? {
        seq: Math.min(seq, reached.visit.from.seq),
        at: { process, file: reached.line.file, line: reached.line.line, t: reached.visit.from.t },
      }
    : { seq }
  return { seq, after, before, debug, text: `${sources.serviceOf(process)} was killed ${linesText(found)}` }
}

function linesText({ after, before, hasBegun }: Interruption): string {
  const name = ({ file, line }: Line, isLast: boolean): string =>
    isLast || file !== before.file ? `line ${line} of ${file}` : `line ${line}`
  return `${after ? `after ${name(after.line, false)}, ` : ''}before ${name(before, true)}${hasBegun ? ' had taken effect' : ''}`
}
