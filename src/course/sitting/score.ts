import {
  REPORT_LINES,
  type Mark,
  type Moment,
  type Report,
  type SittingResult,
  type SittingRules,
  type MarkPoints,
} from '../../contract/sitting.ts'
import type { Ns } from '../../lib/time.ts'
import { findRepair, type Observation, type Observations } from './observations.ts'
import { MINUTE, type Plan, type PlannedTask } from './plan.ts'
import { DECIDING_PERIOD, computeSittingEnd } from './ending.ts'
import { actionText, customersText, minutesText } from './action-text.ts'

export const DEFAULT_WORTH: MarkPoints = { repaired: 4, inTime: 1, promises: 2, budget: 2, service: 1, lines: 1 }
const HARM = 'Doing no harm'
const REPORTING = 'Reporting'
/** A line of a report with fewer words is no sentence. */
export const SENTENCE = 4

/** The lines of a report that are no sentence. Any of them costs the points for all. */
export const listShortLines = (report: Report): (keyof Report)[] =>
  REPORT_LINES.filter((line) => line !== 'service' && report[line].trim().split(/\s+/).length < SENTENCE)

type Scored = Pick<SittingRules, 'count' | 'report' | 'worth'>

export const computeMaxPoints = ({ count, report, worth = DEFAULT_WORTH }: Scored): number =>
  count * (worth.repaired + worth.inTime) + worth.promises + worth.budget + (report ? worth.service + worth.lines : 0)

export const pointsToPass = (rules: Scored & Pick<SittingRules, 'pass'>): number =>
  Math.ceil(computeMaxPoints(rules) * rules.pass - 1e-9)

type Log = Pick<Observations, 'seen' | 'actions'>
interface HandedIn {
  handedIn: Ns
  report: Report
}

/** [Z3] The result of a sitting whose log has reached its end. */
export function scoreSitting(plan: Plan, log: Log, { handedIn, report }: HandedIn): SittingResult {
  const about = (task: number): Observation[] =>
    log.seen.filter((one) => one.task === task && one.t <= computeSittingEnd(handedIn))
  const { worth = DEFAULT_WORTH } = plan.rules
  const promises = promisesMark(about(0), log, handedIn, worth)
  const marks = [
    ...plan.tasks.flatMap((task) => taskMarks(task, about(task.number), log, handedIn, worth)),
    promises,
    budgetMark(about(0), log, plan.rules.budget, worth),
    ...(plan.rules.report ? reportMarks(report, plan.tasks[0]!.report!, worth) : []),
  ]
  const isIdle =
    plan.rules.guards && !marks.some(({ id, points }) => points > 0 && plan.tasks.some(({ name }) => name === id))
  const sum = (some: Mark[]) => ({
    points: some.reduce((all, { skill, points }) => all + (isIdle && skill === HARM ? 0 : points), 0),
    pointsMax: some.reduce((all, { pointsMax }) => all + pointsMax, 0),
  })
  const total = sum(marks)
  const needed = pointsToPass(plan.rules)
  const isEnough = total.points >= needed
  const reasons = [
    `${total.points} of ${total.pointsMax} points; ${needed} are needed.`,
    ...(isIdle ? ['Doing no harm earns points only if you also repair something.'] : []),
    ...(isEnough && promises.points === 0 ? ['But something that worked before was broken at the end.'] : []),
  ]
  return {
    passed: isEnough && promises.points > 0,
    reason: reasons.join(' '),
    ...total,
    skills: [...Map.groupBy(marks, ({ skill }) => skill)].map(([name, own]) => ({ name, ...sum(own) })),
    marks,
  }
}

const deciding = (seen: Observation[], handedIn: Ns): Observation[] =>
  seen.filter(({ t }) => t > computeSittingEnd(handedIn) - DECIDING_PERIOD)

/** Silence is no good sign. */
const holds = (seen: Observation[]): boolean => seen.length > 0 && seen.every(({ ok }) => ok)

const momentOf = (one: Observation | undefined, before: string): Moment[] =>
  one ? [{ seq: one.seq, t: one.t, words: `${before}: ${one.message}` }] : []

/** The last thing that the candidate changed between two moments. */
function actionIn({ actions }: Log, from: Ns, to: Ns): Moment[] {
  const action = actions.findLast(({ t, command }) => t >= from && t <= to && actionText(command) !== '')
  return action ? [{ seq: action.seq, t: action.t, words: actionText(action.command) }] : []
}

/** How long the repair took after the mail; null if the task was not repaired in the end. */
export function timeToRepair(task: PlannedTask, seen: Observation[], handedIn: Ns): Ns | null {
  const repair = task.mailed <= handedIn && holds(deciding(seen, handedIn)) ? findRepair(seen, true) : null
  return repair && Math.max(0, repair.t - task.mailed)
}

function taskMarks(task: PlannedTask, seen: Observation[], log: Log, handedIn: Ns, worth: MarkPoints): Mark[] {
  const took = timeToRepair(task, seen, handedIn)
  const bad = seen.filter(({ ok }) => !ok)
  const first = momentOf(bad[0], 'It began')
  const repaired = { id: task.name, title: task.title, skill: task.skill, pointsMax: worth.repaired }
  const inTime = {
    id: `${task.name} in time`,
    title: `Within ${task.minutes} minutes`,
    skill: task.skill,
    pointsMax: worth.inTime,
    moments: [],
  }
  if (took === null) {
    const still = deciding(bad, handedIn)[0]
    const message =
      task.mailed > handedIn
        ? 'You handed in before this email arrived.'
        : still
          ? 'It was still broken at the end.'
          : 'At the end, nothing showed whether it worked.'
    return [
      {
        ...repaired,
        points: 0,
        message,
        moments: task.mailed > handedIn ? [] : [...first, ...momentOf(still, 'After you had handed in')],
      },
      { ...inTime, points: 0, message: '' },
    ]
  }
  const repair = findRepair(seen, true)!
  return [
    {
      ...repaired,
      points: worth.repaired,
      message: `${customersText(bad.length)} ran into it.`,
      moments: [...first, ...actionIn(log, 0, repair.t), ...momentOf(repair, 'It was over')].sort(
        (a, b) => a.seq - b.seq,
      ),
    },
    {
      ...inTime,
      points: took <= task.minutes * MINUTE ? worth.inTime : 0,
      message: `The repair took ${minutesText(took)} from the email, which arrived at ${minutesText(task.mailed)}.`,
    },
  ]
}

function promisesMark(seen: Observation[], log: Log, handedIn: Ns, worth: MarkPoints): Mark {
  const mark = { id: 'promises', title: 'What worked before still works', skill: HARM, pointsMax: worth.promises }
  const last = deciding(seen, handedIn)
  if (holds(last)) return { ...mark, points: worth.promises, message: '', moments: [] }
  const broken = last.find(({ ok }) => !ok)
  const since = broken && firstOfOutage(seen, broken)
  const moments = [
    ...(since ? actionIn(log, since.t - MINUTE, since.t) : []),
    ...momentOf(since === broken ? undefined : since, 'It broke'),
    ...momentOf(broken, 'After you had handed in'),
  ]
  return {
    ...mark,
    points: 0,
    message: broken ? 'Something was broken at the end.' : 'At the end, no customer was being served.',
    moments,
  }
}

/** Goes back from a bad observation for as long as the one before it is less than a minute earlier. */
function firstOfOutage(seen: Observation[], last: Observation): Observation {
  return seen
    .filter(({ ok, t }) => !ok && t < last.t)
    .reduceRight((first, one) => (first.t - one.t < MINUTE ? one : first), last)
}

function budgetMark(seen: Observation[], log: Log, budget: number, worth: MarkPoints): Mark {
  const bad = seen.filter(({ ok }) => !ok)
  const over = bad[budget]
  const since = over && firstOfOutage(seen, over)
  return {
    id: 'budget',
    title: `At most ${budget} ordinary customers let down along the way`,
    skill: HARM,
    points: over ? 0 : worth.budget,
    pointsMax: worth.budget,
    message: `${bad.length} of ${seen.length} ordinary customers were let down.`,
    moments: since ? [...actionIn(log, since.t - MINUTE, since.t), ...momentOf(over, 'One too many')] : [],
  }
}

function reportMarks(report: Report, model: Report, worth: MarkPoints): Mark[] {
  const named = report.service.trim().toLowerCase()
  const short = listShortLines(report)
  return [
    {
      id: 'report service',
      title: 'The report names the service',
      skill: REPORTING,
      points: named === model.service ? worth.service : 0,
      pointsMax: worth.service,
      moments: [],
      message: named === model.service ? '' : `The cause was in ${model.service}.`,
    },
    {
      id: 'report lines',
      title: 'The other four questions are answered',
      skill: REPORTING,
      points: short.length === 0 ? worth.lines : 0,
      pointsMax: worth.lines,
      moments: [],
      message: short.length === 0 ? '' : `Too short: ${short.join(', ')}.`,
    },
  ]
}
