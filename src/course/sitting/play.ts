import type { TimedCommand } from '../../contract/commands.ts'
import type { LabEvent } from '../../contract/events.ts'
import { computeFileEdits } from '../../contract/files.ts'
import type { Lab } from '../../contract/lab.ts'
import { DEFAULT_EPOCH, DEFAULT_LIMITS } from '../../contract/run.ts'
import type { SandboxRuntime } from '../../contract/runtime.ts'
import type { Hunk } from '../../contract/sitting.ts'
import type { Ns } from '../../lib/time.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import { Observations } from './observations.ts'
import { applyHunks } from '../diff/apply-diff.ts'
import { buildDeployCommands, type Plan } from './plan.ts'
import { withScript } from './rules.ts'

export interface PlayContext {
  runtime: Pick<SandboxRuntime, 'start'>
  lab: Lab
  world?: OutsideWorld | undefined
  newId(): string
  /** The candidate's services are not trusted. */
  isIsolated?: boolean
}

/** Plays a sitting up to a moment, as fast as possible. Rejects if the lab ends earlier. */
export async function playSitting(
  plan: Plan,
  own: readonly TimedCommand[],
  until: Ns,
  stage: PlayContext,
  onEvent?: (event: LabEvent) => void,
): Promise<Observations> {
  const observations = new Observations(plan)
  const arrived = Promise.withResolvers<string>()
  const run = await stage.runtime.start(
    {
      runId: stage.newId(),
      files: plan.files,
      lab: stage.lab,
      seed: plan.seed,
      epoch: DEFAULT_EPOCH,
      machinesDiffer: plan.machinesDiffer,
      commands: withScript(own, plan),
      limits: DEFAULT_LIMITS,
      forwardOnly: true,
      ...(stage.isIsolated ? { apart: plan.rules.services.map(({ name }) => name) } : {}),
    },
    {
      events(events) {
        for (const event of events) {
          if (event.t > until || event.kind === 'run.end') continue
          observations.add(event)
          onEvent?.(event)
        }
      },
      clock: ({ now, pace }) => {
        if (pace.mode === 'paused' && now >= until) arrived.resolve('')
      },
      ended: ({ detail, reason }) => arrived.resolve(detail || reason),
    },
    stage.world,
  )
  run.pace({ mode: 'until', t: until })
  const problem = await arrived.promise
  if (problem !== '') throw new Error(`the lab ended before the sitting did: ${problem}`)
  await run.stop()
  return observations
}

/**
 * The commands of a candidate who deploys these changes, each at its moment. Colleagues' deployments up to then are
 * taken into account.
 */
export function buildCandidateCommands(
  plan: Plan,
  changes: readonly { t: Ns; hunks: readonly Hunk[] }[],
): TimedCommand[] {
  const steps = [
    ...plan.tasks.map(({ begins, deploy }) => ({ t: begins, hunks: deploy, isOwn: false })),
    ...changes.map((one) => ({ ...one, isOwn: true })),
  ]
  let files = plan.platform
  return steps
    .sort((a, b) => a.t - b.t)
    .flatMap(({ t, hunks, isOwn }) => {
      const before = files
      files = applyHunks(files, hunks)
      return isOwn ? buildDeployCommands(computeFileEdits(before, files), plan.rules.services, t) : []
    })
}
