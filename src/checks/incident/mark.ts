import type { Files } from '../../contract/files.ts'
import {
  INCIDENT_COSTS,
  INCIDENT_POINTS,
  type Incident,
  type IncidentWork,
  type MarkPart,
} from '../../contract/incident.ts'
import { isMachineFailure } from '../../contract/machine-failure.ts'
import { plural } from '../../lib/plural.ts'
import { runOwnTests } from '../defence/own-tests.ts'
import { applyChanges } from '../defence/releases.ts'
import type { TestsAnswer } from '../grade/learner-tests.ts'
import { playIncident } from './play.ts'
import type { IncidentSubject } from './shift.ts'
import { listUndone } from './undone.ts'

const TITLES: Record<MarkPart['id'], string> = {
  stop: 'Stop the harm',
  cause: 'Find the guilty change',
  repair: 'Repair it, and keep the other changes',
  test: 'Add a test that catches it',
}

const toPart = (id: MarkPart['id'], isEarned: boolean, reason: string): MarkPart => {
  const max = INCIDENT_POINTS[id]
  return { id, title: TITLES[id], points: isEarned ? max : 0, max, reason }
}

/** [IN7] Runs the learner's tests on a version of the project, within the limits of a defence. */
export async function tryTests(subject: IncidentSubject, source: string, files: Files): Promise<TestsAnswer> {
  const answer = await runOwnTests({ ...subject, run: { ...subject.run, files } }, source)
  if (isMachineFailure(answer.problem)) throw new Error(answer.problem)
  return answer
}

/** [IN6] Marks the work on an incident by running it. The same work always gets the same mark. */
export async function markIncident(
  subject: IncidentSubject,
  incident: Incident,
  work: IncidentWork,
): Promise<MarkPart[]> {
  const { change: guilty } = incident.cause
  const last = work.deployments.at(-1)
  const stop = await markStop(subject, incident, last)
  const repaired = stop.points > 0 ? last : undefined
  const undone = work.deployments.map((files) => listUndone(subject.run.files, incident, files))
  const isGuess = (all: number[]): boolean => all.length < incident.changes.length && all.some((i) => i !== guilty)
  const guesses = undone.filter(isGuess).length

  const cause = markCause(incident, work.accused)
  const repair = markRepair(incident, repaired && undone.at(-1))
  deduct([cause], work.hints * INCIDENT_COSTS.hint, `You read ${plural(work.hints, 'hint')}`)
  const why = `You undid a harmless change in ${plural(guesses, 'deployment')}`
  deduct([cause, repair], guesses * INCIDENT_COSTS.guess, why)
  return [stop, cause, repair, await markTests(subject, incident, work.tests, repaired)]
}

async function markStop(subject: IncidentSubject, incident: Incident, files: Files | undefined): Promise<MarkPart> {
  if (!files) return toPart('stop', false, 'You deployed nothing, so the harm went on.')
  const { isHealthy, problem, broken } = await playIncident(subject, incident, files)
  return isHealthy
    ? toPart('stop', true, 'Your last deployment kept every promise when the same thing happened again.')
    : toPart('stop', false, `Your last deployment did not stop the harm: ${problem || broken[0]!.message}`)
}

function markCause({ changes, cause }: Incident, accused: number | null): MarkPart {
  const title = `"${changes[cause.change]!.title}"`
  if (accused === cause.change) return toPart('cause', true, `Right: the mistake was in ${title}.`)
  const blamed = accused === null ? 'You blamed no change' : 'The change that you blamed is harmless'
  return toPart('cause', false, `${blamed}. The mistake was in ${title}.`)
}

/** `undone`: the changes that the last deployment lacks, if it has stopped the harm. */
function markRepair({ changes, cause }: Incident, undone: number[] | undefined): MarkPart {
  if (!undone) return toPart('repair', false, 'A repair has to stop the harm.')
  const lost = undone.filter((i) => i !== cause.change)
  if (lost.length === 0) return toPart('repair', true, "The team's other changes are still live.")
  return lost.length === changes.length - 1
    ? toPart('repair', false, "You rolled back, so the team's other changes are gone too.")
    : toPart('repair', false, `You also undid ${lost.map((i) => `"${changes[i]!.title}"`).join(' and ')}.`)
}

/** [IN7] The lab's own repair keeps a test from passing because of something else that the learner has deployed. */
async function markTests(
  subject: IncidentSubject,
  { changes, cause }: Incident,
  source: string,
  repaired: Files | undefined,
): Promise<MarkPart> {
  if (source.trim() === '') return toPart('test', false, 'You added no test.')
  const own = subject.run.files
  const onRelease = await tryTests(subject, source, applyChanges(own, changes))
  if (onRelease.problem) return toPart('test', false, `Your tests could not run: ${onRelease.problem}`)
  if (onRelease.failed.length === 0)
    return toPart('test', false, 'Your tests pass on the release, despite its mistake.')
  const versions = [
    ['the release without its mistake', applyChanges(own, changes.with(cause.change, cause.repair))],
    ['your last deployment', repaired],
  ] as const
  for (const [name, files] of versions) {
    const failure = files && describeFailure(await tryTests(subject, source, files))
    if (failure) return toPart('test', false, `Your tests must pass on ${name}, but ${failure}`)
  }
  return toPart('test', true, `On the release, ${describeFailure(onRelease)}`)
}

const describeFailure = ({ problem, failed: [first] }: TestsAnswer): string =>
  problem || (first ? `\`${first[0]}\` fails with: ${first[1]}` : '')

/** Takes points off these parts in turn, as far as they have any. */
function deduct(parts: MarkPart[], points: number, why: string): void {
  let left = points
  for (const part of parts) {
    const taken = Math.min(left, part.points)
    if (taken > 0) part.reason += ` ${why}, which costs ${plural(taken, 'point')} here.`
    part.points -= taken
    left -= taken
  }
}
