import { filterUndecided } from '../../../contract/check-outcome.ts'
import type { SittingResult } from '../../../contract/sitting.ts'
import { MINUTE } from '../../../course/sitting/plan.ts'
import { playSitting } from '../../../course/sitting/play.ts'
import { scoreSitting } from '../../../course/sitting/score.ts'
import { computeSittingEnd } from '../../../course/sitting/ending.ts'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { plural } from '../../../lib/plural.ts'
import { summariseChecks } from '../../shared/stores/progress/check-summary.ts'
import { createChecks, type ChecksPorts } from '../../lab/stores/checks.ts'
import { portsOfEdition } from '../../lab/stores/edition-ports.ts'
import { readValidLab } from '../../lab/stores/run/request.ts'
import type { Finding } from './claims.ts'
import type { Exhibit } from './exhibit.ts'
import type { LabPorts } from '../../lab/stores/ports.ts'

/** What this browser found for one lesson. `lines`: its checks, or the skills of a sitting. */
export interface RegradeResult extends Finding {
  lines: { title: string; passed: boolean; note: string }[]
}

interface Graded extends Pick<SittingResult, 'passed' | 'points' | 'pointsMax' | 'reason'> {
  lines: RegradeResult['lines']
}

/** Reports how much of the work is done, from 0 to 1. */
type OnProgress = (share: number) => void

/** Typical seconds for a lesson, for starting a sitting, and for each of its minutes. */
const SECONDS = { lesson: 15, sitting: 15, minute: 2 }

export function estimateRegradeSeconds(exhibit: Exhibit): number {
  if (exhibit.kind === 'flawed') return 0
  if (exhibit.kind === 'lesson') return SECONDS.lesson
  return SECONDS.sitting + (SECONDS.minute * computeSittingEnd(exhibit.record.handedIn!)) / MINUTE
}

type RegradePorts = ChecksPorts & Pick<LabPorts, 'runWorld'>

/**
 * [A16] Grades the work by its edition, and compares the result with the claim. [G81] Work that fits several editions
 * needs only one of them to agree. Logs are not compared, because a newer library can change one without changing any
 * result. `isSameSandbox`: the work passed on this version of Faultline and its libraries.
 */
export async function regrade(
  exhibit: Exhibit,
  isSameSandbox: boolean,
  ports: RegradePorts,
  onProgress: OnProgress,
): Promise<RegradeResult> {
  let first: RegradeResult | undefined
  for (const one of [exhibit, ...(exhibit.kind === 'lesson' ? exhibit.alternatives : [])]) {
    const result = await regradeOnce(one, isSameSandbox, portsOfEdition(ports, one.lesson), onProgress)
    if (result.outcome === 'confirmed') return result
    first ??= result
  }
  return first!
}

async function regradeOnce(
  exhibit: Exhibit,
  isSameSandbox: boolean,
  ports: ChecksPorts,
  onProgress: OnProgress,
): Promise<RegradeResult> {
  if (exhibit.kind === 'flawed') return { ...exhibit.finding, lines: [] }
  let graded: Graded
  try {
    graded = await (exhibit.kind === 'lesson' ? check(exhibit, ports, onProgress) : replay(exhibit, ports, onProgress))
  } catch (error) {
    return {
      outcome: 'unrepeated',
      reason: `The work could not be run here: ${getErrorMessage(error).slice(0, 500)}`,
      lines: [],
    }
  }
  const { work, lesson, match, isCurrent } = exhibit
  // [D24] The points of a lesson that was whole count for its first half.
  const isInherited = lesson.id !== work.id
  const { passed, reason, lines } = graded
  const { points, pointsMax } = isInherited ? { points: 0, pointsMax: 0 } : graded
  if (passed && points === work.points && pointsMax === work.pointsMax) {
    if (isInherited)
      return { outcome: 'confirmed', reason: `${reason} The work was done before this lesson was split off.`, lines }
    const how = isCurrent ? 'passes its current edition too' : 'was graded with its original edition'
    const note = isCurrent && match !== 'missing' ? '' : ` The lesson has changed since, and the work ${how}.`
    return { outcome: 'confirmed', reason: `${reason}${note}`, lines }
  }
  const difference = passed
    ? `The work earns ${points} of ${pointsMax} points, but the certificate claims ${work.points} of ${work.pointsMax}.`
    : `The work does not pass. ${reason}`
  if (match === 'named' && isSameSandbox) return { outcome: 'refused', reason: difference, lines }
  const other = match === 'named' ? 'another version of the sandbox' : 'another edition of the lesson'
  return { outcome: 'unrepeated', reason: `${difference} The work was done on ${other}, which may be why.`, lines }
}

type LessonExhibit = Extract<Exhibit, { kind: 'lesson' }>

/** Does what the Check button does, except that nothing is recorded. */
async function check({ lesson, files }: LessonExhibit, ports: ChecksPorts, onProgress: OnProgress): Promise<Graded> {
  const { store } = createChecks({ lesson, files: () => files, checks: () => lesson.checks, onVerdict() {} }, ports)
  store.subscribe(({ results, expected }) => onProgress(expected ? results.length / expected : 0))
  await store.getState().run()
  const { status, verdict, failure } = store.getState()
  if (status === 'blocked')
    return { passed: false, points: 0, pointsMax: lesson.points, reason: 'The files do not define a lab.', lines: [] }
  if (status !== 'done' || verdict === null) throw new Error(failure?.detail)
  if (filterUndecided(verdict.results).length > 0) throw new Error('one of the checks gave no result.')
  const lines = summariseChecks(verdict.results).map(({ title, hidden, outcome, shown }) => ({
    title: hidden ? 'A hidden check' : title,
    passed: outcome === 'passed',
    note: outcome === 'passed' || hidden ? '' : shown.message.slice(0, 500),
  }))
  const passing = lines.filter(({ passed }) => passed).length
  return {
    passed: passing > 0 && passing === lines.length,
    points: verdict.points,
    pointsMax: verdict.pointsMax,
    reason: `${passing} of ${plural(lines.length, 'check')} passed.`,
    lines,
  }
}

async function replay(
  { lesson, plan, record }: Extract<Exhibit, { kind: 'sitting' }>,
  ports: ChecksPorts,
  onProgress: OnProgress,
): Promise<Graded> {
  const handedIn = record.handedIn!
  const { lab, problems } = await readValidLab(plan.files, ports)
  if (lab === null) throw new Error(problems[0]?.message)
  const stage = { runtime: ports.runtime, lab, world: await ports.loadWorld(lesson.id), newId: ports.newId }
  const end = computeSittingEnd(handedIn)
  const log = await playSitting(plan, record.commands, end, stage, ({ t }) => onProgress(t / end))
  const result = scoreSitting(plan, log, { handedIn, report: record.report })
  const lines = result.skills.map(({ name, points, pointsMax }) => ({
    title: name,
    passed: points === pointsMax,
    note: `${points} of ${plural(pointsMax, 'point')}`,
  }))
  return { ...result, lines }
}
