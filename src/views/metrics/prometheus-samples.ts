import type { LabEvent } from '../../contract/events.ts'

/** What each Prometheus stored, as the events of a log from `from` on tell it. */
export const extractPrometheusSamples = (
  events: readonly LabEvent[],
  from = 0,
): { process: string; text: string }[] => {
  const found: { process: string; text: string }[] = []
  for (let i = from; i < events.length; i++) if (events[i]!.aside?.samples) found.push(...events[i]!.aside!.samples!)
  return found
}
