import type { Subject } from '../../../../checks/defence/subject.ts'
import { extractCommands } from '../../../../contract/extract-commands.ts'
import type { Action } from '../../../../contract/review.ts'
import { runTrials } from '../../../../course/review/trial.ts'
import type { LabEvent, Lesson, RunLink } from '../../../shared/stores/contract.ts'
import type { LabPorts } from '../../../lab/stores/ports.ts'
import { toRunLink } from '../../../workbench/share/stores/share-link.ts'

/** Runs a proof, and returns what it has done to the lab as a run that the page can replay. */
export async function linkToProof(
  lesson: Lesson,
  { runtime, run, world }: Subject,
  proof: readonly Action[],
  ports: Pick<LabPorts, 'links'>,
): Promise<RunLink> {
  let log: readonly LabEvent[] = []
  const check: Subject['runtime']['check'] = (request, listener) =>
    runtime.check(request, { ...listener, log: (id, seed, events) => listener.log(id, seed, (log = events)) }, world)
  await runTrials({ check }, run, [proof])
  const seed = log.find((event) => event.kind === 'run.start')?.seed ?? run.seed
  const replay = { ...run, seed, commands: extractCommands(log), until: log.at(-1)?.t ?? 0 }
  return toRunLink(lesson, replay, await ports.links())
}
