import type { Subject } from '../../../../checks/defence/subject.ts'
import type { Action } from '../../../../contract/review.ts'
import { runTrials } from '../../../../course/review/trial.ts'
import { computeFileEdits, type LabEvent, type Lesson, type RunLink } from '../../../shared/stores/contract.ts'
import { extractCommands } from '../../../lab/stores/run/past-run.ts'
import type { LabPorts } from '../../../lab/stores/ports.ts'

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
  const { computeFilesDigest, sandbox } = await ports.links()
  return {
    lesson: lesson.id,
    start: computeFilesDigest(lesson.start),
    edits: computeFileEdits(lesson.start, run.files),
    seed: log.find((event) => event.kind === 'run.start')?.seed ?? run.seed,
    sandbox,
    commands: extractCommands(log),
    until: log.at(-1)?.t ?? 0,
  }
}
