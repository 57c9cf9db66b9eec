import type { LabEvent } from '../contract/events.ts'
import type { CheckResult } from '../contract/grade.ts'
import { collectProcessOutput } from '../checks/grade/wait-until-ready.ts'
import { withoutLibraryFrames } from '../contract/library-frames.ts'

/** The number of lines to show of a service's stderr for a failed check. */
const MAX_LINES = 15
/** Lines that uvicorn prints when all is well. */
const ROUTINE = /^INFO: /

/** Whether the check failed before it began, because a service did not start. */
export const isNotStarted = ({ notStarted }: CheckResult): boolean => notStarted !== undefined

/**
 * Returns the last lines on stderr of the service that made a check fail, after a line that names the service; '' if
 * none broke. If several broke, it is the first one, because the others' errors follow from it.
 */
export function failingServiceLog(result: CheckResult, events: readonly LabEvent[]): string {
  const retried = podsOfCompletedJobs(events)
  const broken = result.events
    .map((seq) => events[seq])
    .filter((event) => event !== undefined && isOwnFailure(event) && !retried.has(event.process))
    .sort((a, b) => a!.seq - b!.seq)
  for (const process of new Set(broken.map((event) => event!.process))) {
    const lines = collectProcessOutput(events, [process], ['stderr'])
      .split('\n')
      .filter((line) => line.trim() !== '' && !ROUTINE.test(line))
    if (lines.length > 0)
      return [
        `${process} last wrote to stderr:`,
        ...withoutLibraryFrames(lines)
          .slice(-MAX_LINES)
          .map((line) => `  ${line}`),
      ].join('\n')
  }
  return ''
}

/** A Job is meant to retry, so its failed attempts explain nothing once it has completed. */
function podsOfCompletedJobs(events: readonly LabEvent[]): Set<string> {
  const [jobs, pods] = [new Set<string>(), new Set<string>()]
  for (const event of events.toReversed()) {
    if (event.kind === 'cluster.event' && event.reason === 'Completed') jobs.add(event.object)
    if (event.kind === 'cluster.pod' && jobs.has(`job/${event.workload}`)) pods.add(event.process)
  }
  return pods
}

/** Whether the service failed on its own, not because of a fault or the check itself. A Job ends with code 0. */
function isOwnFailure(event: LabEvent): boolean {
  if (event.kind === 'http.response') return event.status >= 500 && event.fault === undefined
  if (event.kind === 'process.exit') return event.code !== 0 && event.cause !== 'stop' && event.cause !== 'crash'
  return event.kind === 'problem' && event.process !== ''
}
