import type { LabEvent } from '../../contract/events.ts'
import type { CrashLines, Finding, Scenario } from '../../contract/swarm.ts'
import type { Schedule } from '../scenario/schedule.ts'
import type { GradeWorld } from '../grade/advance-time.ts'
import { findLastKills, locateCrash, type LocatedCrash } from '../grade/cause/crashes.ts'
import { Sources } from '../grade/cause/learner-sources.ts'
import { crashCheck } from './crash-check.ts'
import { FIX_ADVICE } from './fix-advice.ts'
import type { Project } from './locate.ts'

/** These are about a service's health, on which the line of a crash has no bearing. */
const OF_HEALTH: Finding['rule'][] = ['stopped', 'ended', 'down', 'unanswered', 'recovery', 'unhandled', 'kubectl']

/** `atStart` returns the world of a log, at an earlier point of it. */
async function locateLastCrash(
  project: Project,
  log: readonly LabEvent[],
  atStart: () => Promise<GradeWorld>,
): Promise<LocatedCrash | undefined> {
  const sources = new Sources(project, {})
  sources.meet(log)
  const kills = findLastKills(log, sources)
  return kills.length > 0 ? locateCrash(await atStart(), log, kills, sources) : undefined
}

const summarise = ({ text, after, before }: LocatedCrash): CrashLines => ({
  text: `${text}.`,
  lines: [...(after ? [after.line] : []), before].map((line) => ({ ...line, text: line.text.trim() })),
})

/** [E45] Adds the lines of the work that a crash has interrupted to a finding, and whatever else that lacks. */
export async function explainCrash(
  finding: Finding,
  log: readonly LabEvent[],
  { project, scenario, atStart }: { project: Project; scenario: Scenario; atStart(): Promise<GradeWorld> },
): Promise<Finding> {
  const located = OF_HEALTH.includes(finding.rule) ? undefined : await locateLastCrash(project, log, atStart)
  if (!located) return finding
  const crash = summarise(located)
  const check = finding.check ?? crashCheck(finding, log, located.seq, scenario)
  const fix = located.after && (located.after.change.kind === 'ack' ? 'early-ack' : 'two-steps')
  return {
    code: crash.lines.at(-1)!,
    ...(fix && FIX_ADVICE[fix]),
    ...finding,
    crash,
    debug: located.debug,
    ...(check && { check }),
  }
}

/** [E45] The same lines for a run of which there is only the schedule. `boot` returns its lab, just started. */
export async function locateScheduledCrash(
  project: Project,
  { commands, until }: Schedule,
  boot: () => Promise<GradeWorld>,
): Promise<CrashLines | undefined> {
  let world = await boot()
  try {
    const start = world.checkpoint()
    for (const { t, step, command } of commands) {
      await world.runUntil(t, { stop: () => world.now >= t && world.steps! >= step })
      world.apply(command)
    }
    await world.runUntil(until)
    const located = await locateLastCrash(project, [...world.log.events], async () => {
      if (start !== null) await world.restore(start)
      else {
        world.dispose()
        world = await boot()
      }
      return world
    })
    return located && summarise(located)
  } finally {
    world.dispose()
  }
}
