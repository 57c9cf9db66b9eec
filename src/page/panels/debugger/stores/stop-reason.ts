import type { LabEvent } from '../../../shared/stores/contract.ts'
import { createProblemReader, EXIT, type ReportedProblem } from '../../../lab/stores/problems.ts'

export type StopReason = ReportedProblem

/** [DB14] Why a service had ended by the time of an event; the event's own service, if several had. */
export function findStopReason(events: readonly LabEvent[], seq: number): StopReason | undefined {
  const event = events[seq]
  if (event === undefined) return undefined
  // A traceback comes before the exit, at the same instant.
  const found = createProblemReader().read(events.filter(({ t }) => t <= event.t))
  const ended = found.filter(({ code }) => code === EXIT)
  const named = Object.values(event)
  const exit = ended.find(({ process }) => named.includes(process)) ?? ended[0]
  return exit && (found.findLast(({ process, code }) => process === exit.process && code !== EXIT) ?? exit)
}
