import type { Trial } from '../../contract/swarm.ts'
import { listKinds } from '../scenario/schedule.ts'
import type { Strategy } from '../search/driver.ts'
import { judgeBaseline } from '../search/random-strategy.ts'
import type { Subject } from '../search/reproducer.ts'
import { blocked } from './blocked.ts'
import { clientError } from './client-error.ts'
import { describeViolation } from './finding.ts'
import type { Project } from './locate.ts'
import { lostTask } from './lost-task.ts'
import { lostWrite } from './lost-write.ts'
import { noTimeout } from './no-timeout.ts'
import { getFaultedLink } from './plan.ts'
import { race } from './race.ts'
import { randomTrial, recovery } from './recovery.ts'
import type { Aim, Rule, RuleViolation } from './rule.ts'
import { serverError, unhandled } from './server-error.ts'
import { interleaveLists, linkName, surveyRequests } from './survey.ts'
import { TRIAL_SEED, TrialRunner, type Run } from './trial-runner.ts'
import { twice } from './twice.ts'

/** Each rule gets its first trial before any gets its second. */
export const RULES = [
  lostTask,
  clientError,
  blocked,
  recovery,
  lostWrite,
  noTimeout,
  twice,
  serverError,
  race,
  unhandled,
]
/** The random trials that follow the aimed ones, in one search. */
const MAX_RANDOM_TRIALS = 20

/**
 * [E30] Tries the general rules' aims, and then random faults. Both are numbered in one row, which `firstSeed` counts,
 * so that a search can continue where another has stopped.
 */
export function aimByRules(subject: Subject, project: Project, firstSeed: number): Strategy {
  return async function* (known) {
    const { baseline, outcomes } = await judgeBaseline(subject, TRIAL_SEED)
    yield* outcomes
    if (baseline === null) return
    const runner = new TrialRunner(subject.swarm, project.lab, subject.scenario)
    const survey = await surveyRequests(runner, baseline, project)
    const aims = interleaveLists(RULES.map((rule) => rule.aims(survey, runner).map((aim) => ({ rule, ...aim })))).sort(
      (a, b) => Number(b.isSure ?? false) - Number(a.isSure ?? false),
    )
    const last = Math.max(aims.length, firstSeed - 1) + MAX_RANDOM_TRIALS
    for (let seed = firstSeed; seed <= last; seed++) {
      const aim: Partial<Aim> & { rule: Rule } = aims[seed - 1] ?? { rule: recovery }
      const { rule } = aim
      if (known.has(`${rule.name}: ${aim.subject}`)) continue
      const drawn = aim.trial ? await aim.trial() : randomTrial(seed - aims.length, survey)
      if (drawn === null && !aim.trial) continue
      const found = drawn && (await simplest(rule, drawn, runner))
      const faults = listKinds(drawn?.faults ?? [])
      const trial = { seed, faults, rule: rule.name, aimsLeft: Math.max(0, aims.length - seed) }
      if (!found) yield { trial, failure: null }
      else {
        // Only the simplest trial shows which link is at fault, so there is nothing left to shrink.
        const cause = `${rule.name}: ${aim.subject ?? linkName(getFaultedLink(found.run.trial))}`
        yield { trial, failure: { cause, shrink: () => describeViolation(cause, rule, found, runner, project) } }
      }
    }
  }
}

async function simplest(
  rule: Rule,
  trial: Trial,
  runner: TrialRunner,
): Promise<{ run: Run; violation: RuleViolation } | null> {
  const run = await runner.run(trial)
  // A run that has reached a limit of the lab proves nothing.
  const violation = run.events.some(({ kind }) => kind === 'run.end') ? null : await rule.judge(run, runner)
  if (!violation) return null
  for (const simpler of rule.simpler?.(trial) ?? []) {
    if (JSON.stringify(simpler) === JSON.stringify(trial)) continue
    const found = await simplest(rule, simpler, runner)
    if (found) return found
  }
  return { run, violation }
}
