import * as z from 'zod/mini'
import type { ActivityStorage } from '../../shared/stores/ports.ts'

export const incidentSchema = z.object({ day: z.iso.date(), passed: z.boolean() })
/** An incident of the day that the learner has handed in. `day` is its date in UTC. */
export type Incident = z.infer<typeof incidentSchema>

/** No sitting has this name: a lesson's id contains a slash. */
const NAME = 'incidents'

/** [U42] Returns the learner's incidents, latest first. A damaged entry does not affect the others. */
export function readIncidents(storage: ActivityStorage): Incident[] {
  const stored = storage.read(NAME)
  return (Array.isArray(stored) ? stored : [])
    .flatMap((entry) => incidentSchema.safeParse(entry).data ?? [])
    .sort((a, b) => b.day.localeCompare(a.day))
}

/** Each day is listed once, and a pass stays. */
export function recordIncident(storage: ActivityStorage, incident: Incident): void {
  const earlier = readIncidents(storage)
  if (earlier.some(({ day, passed }) => day === incident.day && passed)) return
  storage.write(NAME, [incident, ...earlier.filter(({ day }) => day !== incident.day)], true)
}
