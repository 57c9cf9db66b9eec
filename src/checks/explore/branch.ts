import type { WorldCommand } from '../../contract/commands.ts'
import type { LabEvent } from '../../contract/events.ts'
import type { Ns } from '../../lib/time.ts'
import type { World } from '../../kernel/index.ts'
import { SentRequests } from '../scenario/sent-requests.ts'
import { letSettle } from '../scenario/cluster-rules.ts'
import { commandsAfter, toDeviationCommands, type Deviation } from './decisions.ts'
import { runFinalChecks, type ScenarioResult } from '../scenario/play-scenario.ts'
import { kubectlCommands, type Scenario } from '../scenario/scenario.ts'
import type { Trace } from './causal-trace.ts'

interface BranchPlan {
  scenario: Scenario
  /** The moment from which the branches start, and the length of the log at that moment. */
  from: Ns
  seq: number
  within: Ns
  deviations: Deviation[]
  trace: Trace
  /**
   * Called before time passes, once all deviations have been made. Returns true to end the branch, because another one
   * has been in this state.
   */
  seen: () => boolean
  /** How many deviations the world has already made. */
  made: number
  /** Called right before the last deviation, so that a checkpoint can be taken. */
  beforeLast: () => void
  /** Whether to send the scenario's invariants, or its requests once more, at the end. */
  hasLastLook: boolean
}

/**
 * Runs one branch from the world's present state to the end: requests, deviations, time to recover, final checks.
 * Returns null if another branch has been in the same state.
 */
export async function runBranch(world: World, plan: BranchPlan): Promise<ScenarioResult | null> {
  const { scenario, deviations, trace, from } = plan
  const quiet = from + plan.within + scenario.recovery
  let made = plan.made
  const acts = actsOf(scenario)
  let done = world.log.events.slice(plan.seq).filter(isAct).length
  let owed: { position: number; commands: WorldCommand[] } | null = null
  for (;;) {
    if (owed !== null && owed.position <= world.steps) {
      for (const command of owed.commands) world.apply(command)
      owed = null
    }
    while (deviations[made]?.position === world.steps) {
      if (made === deviations.length - 1) plan.beforeLast()
      const deviation = deviations[made++]!
      for (const command of toDeviationCommands(deviation)) world.apply(command)
      owed = { position: world.steps + 1, commands: commandsAfter(deviation) }
    }
    const next = world.upcoming()
    const act = acts[done]
    if (act && (next === null || next.t > from + act.at)) {
      await world.runUntil(from + act.at)
      world.apply(act.command)
      done++
      continue
    }
    if (next === null || next.t > quiet || world.ended) break
    if (next.t > world.now && next.t <= from + plan.within && made > 0 && made === deviations.length && plan.seen())
      return null
    trace.before(next, world.state)
    const pending = world.step()
    if (pending) await pending
    trace.after(world.state)
  }
  return finish(world, plan, quiet)
}

/** The scenario's kubectl commands and requests, in order of time. */
function actsOf(scenario: Scenario): { at: Ns; command: WorldCommand }[] {
  const requests = scenario.requests.map(({ at, request }, i) => ({
    at,
    command: { type: 'http' as const, request: { ...request, id: `request-${i + 1}` } },
  }))
  const commands = kubectlCommands(scenario)
  return commands.length === 0 ? requests : [...commands, ...requests].sort((a, b) => a.at - b.at)
}

const isAct = (event: LabEvent): boolean =>
  event.kind === 'command' && (event.command.type === 'http' || event.command.type === 'kubectl')

async function finish(
  world: World,
  { scenario, from, seq, within, hasLastLook }: BranchPlan,
  quiet: Ns,
): Promise<ScenarioResult> {
  const answers = new SentRequests(world)
  const during = answers.adopt(seq)
  await answers.settle()
  await world.runUntil(Math.max(quiet, world.now))
  const played: ScenarioResult = { from, seq, during, after: [], probes: [] }
  if (!hasLastLook) return played
  await letSettle(world, within)
  // The invariants must hold. Without any, the requests must be answered as before.
  const last = scenario.invariants.length > 0 ? { ...scenario, requests: [] } : scenario
  await runFinalChecks(world, last, answers, played)
  return played
}
