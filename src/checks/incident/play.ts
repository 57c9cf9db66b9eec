import { extractCommands } from '../../contract/extract-commands.ts'
import type { Files } from '../../contract/files.ts'
import type { Fate, Incident, Shift } from '../../contract/incident.ts'
import { findVictims, type Victim } from './harm.ts'
import { playShift, type IncidentSubject, type Played } from './shift.ts'
import { chooseVictim, writeSymptom } from './symptom.ts'
import { readVisits, type Listing } from './visits.ts'

/** [IN2] Lets a version of the project meet an incident's customers and its trigger. The release repeats the proof. */
export async function playIncident(subject: IncidentSubject, incident: Incident, files: Files): Promise<Shift> {
  const { words: _words, ...trigger } = incident.trigger
  return assess(await playShift(subject, files, trigger), incident.expected).shift
}

/** Compares a shift with that of the learner's own code. `victim`: the customer whom the symptom is about. */
export function assess(
  played: Played,
  expected: readonly Fate[],
): { shift: Shift; victim: Victim | undefined; listings: Listing[] } {
  const { problem, isHealthy, broken, times, log, hash } = played
  const { visits, listings } = readVisits(played)
  const victims = findVictims({ visits, listings }, expected, broken)
  const victim = chooseVictim(victims, broken)
  const hurt = new Set(victims.map(({ seq }) => seq))
  const customers = visits.map(({ t, seq, request, id }) => ({ t, seq, request, id, isHurt: hurt.has(seq) }))
  const commands = extractCommands(log)
  const symptom = victim ? writeSymptom(victim, broken) : null
  return { shift: { problem, isHealthy, broken, customers, symptom, times, log, hash, commands }, victim, listings }
}
