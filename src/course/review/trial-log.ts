import type { LabEvent } from '../../contract/events.ts'
import type { Lesson } from '../../contract/lesson.ts'
import type { Prediction } from '../../contract/lesson-steps.ts'
import type { OutsideWorld } from '../../contract/outside-world.ts'
import type { Action } from '../../contract/review.ts'
import type { RunRequest } from '../../contract/run.ts'
import type { SandboxRuntime } from '../../contract/runtime.ts'
import type { SavedRequest } from '../../contract/saved-actions.ts'
import { runTrials } from './trial.ts'

/** A trial's log, with the id and seed under which it can be shown. */
export interface TrialLog {
  events: readonly LabEvent[]
  id: string
  seed: number
}

/** Runs one trial in a fresh lab, beside any lab that is running. Rejects with a message for the learner. */
export async function runForLog(
  runtime: Pick<SandboxRuntime, 'check'>,
  run: RunRequest,
  actions: readonly Action[],
  world: OutsideWorld | undefined,
): Promise<TrialLog> {
  const logs: TrialLog[] = []
  await runTrials(runtime, run, [actions], { world, onLog: (id, events) => logs.push({ events, id, seed: run.seed }) })
  return logs[0]!
}

export const toSendAction = ({ name: _name, ...request }: SavedRequest): Action => ({ do: 'send', request })

/** [D3] A prediction injects its faults, and then sends its requests one after another. */
export const listPredictionActions = (
  prediction: Prediction,
  lesson: Pick<Lesson, 'faults' | 'requests'>,
): Action[] => [
  ...pickNamed(prediction.faults, lesson.faults).map((fault): Action => ({ do: 'inject', fault })),
  ...pickNamed(prediction.requests, lesson.requests).map(toSendAction),
]

const pickNamed = <T extends { name: string }>(names: string[], all: T[]): T[] =>
  names.flatMap((name) => all.find((one) => one.name === name) ?? [])
