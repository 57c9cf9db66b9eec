import type { LabEvent } from '../../../contract/events.ts'
import type { RunRequest } from '../../../contract/run.ts'
import { extractTracebacks } from './printed-tracebacks.ts'
import { placeText, Sources } from './learner-sources.ts'

/** Finds the first exception that is printed among some events of a log, and its innermost line in the project. */
export const createCauseFinder =
  (project: Pick<RunRequest, 'files' | 'lab'>) =>
  (
    log: readonly LabEvent[],
    events: readonly LabEvent[],
  ): { exception: string; place: string | undefined } | undefined => {
    const [printed] = extractTracebacks(events)
    if (printed === undefined) return undefined
    const sources = new Sources(project, {})
    sources.meet(log)
    const line = printed.frames
      .map((frame) => sources.at({ process: printed.event.process, ...frame }))
      .findLast(Boolean)
    return { exception: printed.exception, place: line && placeText(line) }
  }
