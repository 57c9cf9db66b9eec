import type { Files } from '../../contract/files.ts'
import type { DrawnIncident, Trigger } from '../../contract/incident.ts'
import { hasIncidents } from '../../contract/traffic-check.ts'
import { OfferList } from '../defence/offers.ts'
import { writeTemplate } from '../defence/own-tests.ts'
import { Releases, type LatentMistake, type Release } from '../defence/releases.ts'
import { scriptsOfButtons } from '../defence/scripts.ts'
import { Prover } from './prover.ts'
import { playShift, type IncidentSubject, type Played } from './shift.ts'
import { Triggers } from './triggers.ts'

/** This project can have no incident. The message is for the learner. */
export class NoIncidents extends Error {}

export interface IncidentDraw {
  seed: string
  count: number
  /** The ids of incidents, and the kinds of cause, to put off. */
  avoid?: readonly string[] | undefined
}

/** The search ends after so many shifts in a row without an incident. */
const PATIENCE = 60
/** A mistake's next trigger waits for this many other mistakes, and so does a cause that the learner has met. */
const [NEXT_TRIGGER, STALE] = [4, 20]
/** Fewer changes would leave nothing to find out. */
const LEAST_CHANGES = 3

/** [IN1] Draws incidents with different causes from the learner's own files. It ends early if it can prove no more. */
export async function* drawIncidents(
  subject: IncidentSubject,
  { seed, count, avoid = [] }: IncidentDraw,
): AsyncGenerator<DrawnIncident> {
  const { lesson, runtime, program, run } = subject
  if (!hasIncidents(lesson))
    throw new NoIncidents('This lesson has no incidents, because its checks have no promises or no generated traffic.')
  const releases = new Releases(runtime, program, run.files)
  const { mistakes, marked } = await releases.listMistakes(lesson, seed)
  const calm = await playCalmShift(subject, marked)
  const prover = new Prover(subject, calm)
  const template = writeTests(subject)
  const built = new Map<LatentMistake, Release>()
  const [causes, blunt] = [new Set<string>(), new Set<LatentMistake>()]
  let limit = PATIENCE
  for (const { mistake, trigger } of planAttempts(mistakes, new Triggers(calm, run.files), avoid)) {
    if (causes.size === count || prover.shifts >= limit) return
    if (causes.has(mistake.kind) || blunt.has(mistake) || !prover.isSurvivable(trigger)) continue
    const release = built.get(mistake) ?? (await releases.build(lesson, mistake, seed))
    built.set(mistake, release)
    if (release.changes.length < LEAST_CHANGES) continue
    const proved = await prover.prove({ mistake, release }, trigger)
    if (proved === 'blunt') blunt.add(mistake)
    if (proved === 'blunt' || proved === null) continue
    causes.add(mistake.kind)
    limit = prover.shifts + PATIENCE
    yield { incident: { ...proved.incident, template }, shift: proved.shift }
  }
}

/** Pairs each mistake with each of its triggers, the likeliest pairs first. */
function planAttempts(
  mistakes: readonly LatentMistake[],
  triggers: Triggers,
  avoid: readonly string[],
): { mistake: LatentMistake; trigger: Trigger }[] {
  const attempts = mistakes.flatMap((mistake, place) => {
    const staleness = Number(avoid.includes(mistake.id)) + Number(avoid.includes(mistake.kind))
    const delay = place + staleness * STALE
    return triggers.aimAt(mistake).map(({ trigger, rank }) => ({ mistake, trigger, turn: delay + rank * NEXT_TRIGGER }))
  })
  return attempts.sort((a, b) => a.turn - b.turn)
}

async function playCalmShift(subject: IncidentSubject, marked: Files): Promise<Played> {
  const calm = await playShift(subject, { ...subject.run.files, ...marked }, null)
  if (calm.isHealthy) return calm
  const failure = calm.problem || calm.broken[0]!.message
  throw new NoIncidents(
    `An incident needs a project that passes its checks, but this one fails on a calm day: ${failure}`,
  )
}

function writeTests({ lesson, run }: IncidentSubject): string {
  const offers = new OfferList(lesson.faults, run.lab)
  scriptsOfButtons(lesson, offers)
  return writeTemplate(lesson, offers.offers)
}
