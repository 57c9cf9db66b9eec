import type { Recording } from '../../../contract/swarm.ts'
import type { RunRequest } from '../../shared/stores/contract.ts'
import type { LessonStores } from '../../lab/stores/lesson-stores.ts'
import { capturePastRun } from '../../lab/stores/run/past-run.ts'

interface ForkedRun {
  recording: Recording
  request: RunRequest
}

/** By the id of the fork, until it is first opened. */
const waiting = new Map<string, ForkedRun>()

/** [PG4] Hands a shared project's replayed run to its fork, so that the failure in view can be fixed there. */
export function stashForkedRun(projectId: string, { shared, run }: LessonStores): void {
  const { link, arrival } = shared?.store.getState() ?? {}
  const past = capturePastRun(run.getState())
  if (link?.moment === undefined || arrival?.kind !== 'same' || past === null) return
  const { request, commands, until } = past
  waiting.set(projectId, { request, recording: { seed: request.seed, commands, until, moment: link.moment } })
}

export function takeForkedRun(projectId: string): ForkedRun | undefined {
  const forked = waiting.get(projectId)
  waiting.delete(projectId)
  return forked
}
