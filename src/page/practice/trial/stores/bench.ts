import { DEFENCE_LIMITS, type Offers, type Token } from '../../../../contract/defence.ts'
import { canonicalJson } from '../../../../lib/canonical-json.ts'
import { TRIAL_LIMITS, type Action, type Move } from '../../../../contract/review.ts'
import { listMoves } from '../../../../course/review/moves.ts'
import { canTakeEffect, offeredFaults } from '../../../../course/review/offered-faults.ts'
import { runTrials, type Outcome } from '../../../../course/review/trial.ts'
import type { Files, Lab, Lesson, SavedFault } from '../../../shared/stores/contract.ts'
import { buildGradedRun, readValidLab } from '../../../lab/stores/run/request.ts'
import type { LabPorts } from '../../../lab/stores/ports.ts'

/** A project on which somebody tries out moves. */
export interface Bench {
  lab: Lab
  files: Files
  /** What one click can do. */
  moves: Move[]
  /** Whether one may also write requests. */
  allowsOwn: boolean
  /** Whether one may write kubectl commands as well. */
  allowsKubectl: boolean
  /** For the requests that one writes. */
  tokens: Token[]
  maxMoves: number
  /** Runs the actions in a fresh lab. Rejects with a message for the learner. */
  run(actions: readonly Action[]): Promise<TrialResult>
}

export interface TrialResult {
  outcome: Outcome
  /** Only if the bench has a project to compare with. */
  baseline?: Outcome
}

interface Setup {
  lesson: Pick<Lesson, 'id' | 'seeds' | 'machinesDiffer' | 'requests' | 'faults'>
  files: Files
  /** The project to compare with. */
  baseline?: Files
  /** The only moves allowed. By default, anything is. */
  moves?: Move[]
  /** Python that decides whether a goal is reached. */
  judge?: string
  /** Set in a defence, whose rules then apply. */
  offers?: Offers
  /** The lab of both projects. By default, each has the one that its files describe. */
  lab?: Lab
}

export type BenchPorts = Pick<LabPorts, 'runtime' | 'readLab' | 'loadWorld' | 'newId'>

/** Also prepares the sandbox. */
export async function openBench(setup: Setup, ports: BenchPorts): Promise<Bench> {
  const { lesson, files, baseline, moves, judge, offers } = setup
  // A run reports the same failure.
  ports.runtime.warm().catch(() => {})
  const labIn = async (project: Files): Promise<Lab> => {
    if (setup.lab) return setup.lab
    const { lab, problems } = await readValidLab(project, ports)
    if (lab === null)
      throw new Error(problems.map(({ file, line, message }) => `${file}:${line}: ${message}`).join(' '))
    return lab
  }
  const outcomeOf = async (project: Files, actions: readonly Action[]): Promise<Outcome> => {
    const run = buildGradedRun(ports.newId(), project, await labIn(project), lesson)
    return (await runTrials(ports.runtime, run, [actions], { world: await ports.loadWorld(lesson.id), judge }))[0]!
  }
  const lab = await labIn(baseline ?? files)
  const services = lab.services.map(({ name }) => name)
  const faults = withoutTwins(offeredFaults([...lesson.faults, ...(offers?.faults ?? [])], lab)).filter((fault) =>
    canTakeEffect(fault, lab),
  )
  return {
    lab,
    files,
    moves: moves ?? listMoves(lesson.requests, faults, services),
    allowsOwn: moves === undefined,
    allowsKubectl: Boolean(lab.cluster) && !offers,
    tokens: offers?.tokens ?? [],
    maxMoves: offers ? DEFENCE_LIMITS.moves : TRIAL_LIMITS.actions,
    run: async (actions) => ({
      ...(baseline && { baseline: await outcomeOf(baseline, actions) }),
      outcome: await outcomeOf(files, actions),
    }),
  }
}

/** A lesson may have saved one of the general faults under a name of its own. */
const withoutTwins = (faults: readonly SavedFault[]): SavedFault[] =>
  [...Map.groupBy(faults, ({ spec, scope }) => canonicalJson({ spec, scope })).values()].map(([first]) => first!)
