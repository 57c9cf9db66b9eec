import { isFailure } from '../../../contract/check-outcome.ts'
import { runLinkSchema, type RunLink } from '../../../contract/link.ts'
import type { Replay } from '../../../contract/school-teach.ts'
import { logKey } from '../../lab/stores/checks.ts'
import type { CheckResult } from '../../shared/stores/contract.ts'
import type { LessonStores } from '../../lab/stores/lesson-stores.ts'
import type { LessonApp } from '../../lesson/stores/ports.ts'

/**
 * [SC24] Opens a learner's code as a shared run: read-only, in the sandbox, and apart from the instructor's own work.
 * No link can hold the world of a check, so the checks run again. They are deterministic, and fail at the same moment.
 */
export async function openReplay(app: LessonApp, id: string, replay: Replay): Promise<LessonStores> {
  const link = toReplayLink(id, replay)
  const lesson = { ...(await app.loadLesson(id, link)), ...replay.gradedWith }
  const stores = await app.openLesson(lesson, { ...link, seed: lesson.seeds[0] ?? 1 })
  stores.ui.getState().showPanel('checks')
  void showFailure(stores, replay)
  return stores
}

/** A learner's code as a link to a run, by which the page finds the starter that they had. */
export function toReplayLink(lesson: string, { code }: Pick<Replay, 'code'>): RunLink {
  const { data: link } = runLinkSchema.safeParse({ lesson, ...code, seed: 1, commands: [], until: 0 })
  if (link === undefined) throw new Error('A file in this work has an invalid name. Ask the learner to rename it.')
  return link
}

/** The result that fails here as it did for the learner, or else the first that fails. */
export function findMatchingFailure(results: readonly CheckResult[], { failed }: Replay): CheckResult | undefined {
  const failures = results.filter(isFailure)
  return failures.find(({ id }) => id === failed[0]?.id) ?? failures[0]
}

async function showFailure({ checks, ui }: LessonStores, replay: Replay): Promise<void> {
  await checks.getState().run()
  const { results, logs } = checks.getState()
  const failure = findMatchingFailure(results, replay)
  const log = failure && logs.get(logKey(failure.id, failure.seed))
  if (failure === undefined || log === undefined) return
  const { id, seed, title, events, at, request } = failure
  const event = log[events[0] ?? -1]
  ui.getState().showCheck(
    { id, seed, title },
    event?.t ?? at,
    event?.seq,
    request === undefined ? 'events' : 'requests',
  )
}
