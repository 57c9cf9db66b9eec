import type { Files } from '../../contract/files.ts'
import { fateSchema, type Incident, type Shift, type Trigger } from '../../contract/incident.ts'
import { canonicalJson } from '../../lib/canonical-json.ts'
import { SECOND } from '../../lib/time.ts'
import { applyChanges, type LatentMistake, type Release } from '../defence/releases.ts'
import { findClues } from './clues.ts'
import { writeHints } from './hints.ts'
import { assess } from './play.ts'
import { MOST_EVENTS, playShift, type IncidentSubject, type Played } from './shift.ts'
import { readVisits } from './visits.ts'

export interface Candidate {
  mistake: LatentMistake
  release: Release
}

/** A release may cause this many times the events of a calm shift, and some more. A storm would take minutes to play. */
const EVENTS = { factor: 3, more: 3000 }

/** `shift`: how the release has met the trigger. */
type Proved = { incident: Omit<Incident, 'template'>; shift: Shift }
type Survival = Pick<Incident, 'expected'> & { hash: string }

/** [IN3] Turns a release into an incident, if the lab can prove one. */
export class Prover {
  /** How many shifts it has played. */
  shifts = 0
  readonly #subject: IncidentSubject
  /** How the learner's own code has met each trigger so far; null if it did not survive. */
  readonly #own = new Map<string, Survival | null>()
  readonly #mostEvents: number

  /** `calm`: a calm shift of the learner's own code. */
  constructor(subject: IncidentSubject, calm: Pick<Played, 'log'>) {
    this.#subject = subject
    this.#mostEvents = Math.min(EVENTS.factor * calm.log.length + EVENTS.more, MOST_EVENTS)
  }

  /** Whether a trigger is still worth trying. */
  isSurvivable(trigger: Trigger): boolean {
    return this.#own.get(canonicalJson(trigger)) !== null
  }

  /** Returns 'blunt' if the release goes wrong without any trigger, and null if this one makes no incident. */
  async prove(candidate: Candidate, trigger: Trigger): Promise<Proved | 'blunt' | null> {
    const files = applyChanges(this.#subject.run.files, candidate.release.changes)
    // Most candidates do no harm, and then one shift is enough.
    const played = await this.#play(files, trigger)
    const own = played.broken.length > 0 && (await this.#survive(trigger))
    const proved = own && toIncident(candidate, trigger, played, own)
    if (!proved) return null
    return (await this.#play(files, null)).isHealthy ? proved : 'blunt'
  }

  #play(files: Files, trigger: Trigger | null): Promise<Played> {
    this.shifts++
    return playShift(this.#subject, files, trigger, this.#mostEvents)
  }

  async #survive(trigger: Trigger): Promise<Survival | null> {
    const key = canonicalJson(trigger)
    if (!this.#own.has(key)) {
      const played = await this.#play(this.#subject.run.files, trigger)
      const expected = readVisits(played).visits.map((visit) => fateSchema.parse(visit))
      this.#own.set(key, played.isHealthy ? { expected, hash: played.hash } : null)
    }
    return this.#own.get(key) ?? null
  }
}

function toIncident({ mistake, release }: Candidate, trigger: Trigger, played: Played, own: Survival): Proved | null {
  const { shift, victim, listings } = assess(played, own.expected)
  const { customers, symptom, broken, times, log, hash } = shift
  const hurt = customers.filter(({ isHurt }) => isHurt).length
  if (!victim || !symptom || hurt >= customers.length / 2) return null
  const clues = findClues(log, victim, listings)
  if (clues.length === 0) return null

  const { id, kind, name, explanation, lesson, file, isDeclaration } = mistake
  const { changes, guilty, line, repair } = release
  const { seq, t } = clues.find((clue) => clue.where === 'traces' && clue.t >= times.triggered) ?? victim
  // A declaration has run long before.
  const debug = { seq, ...(!isDeclaration && { at: { process: '', file, line, t: t + SECOND } }) }
  const facts = {
    changes,
    symptom,
    trigger: { ...trigger, words: played.words },
    cause: { kind, name, explanation, lesson, change: guilty, file, line, repair, debug },
    proof: { hashes: { release: hash, own: own.hash }, broken, customers: customers.length, hurt, clues },
  }
  return { incident: { id, ...facts, hints: writeHints(facts, times), expected: own.expected }, shift }
}
