import * as z from 'zod/mini'
import { sittingRecordSchema, type SittingRecord } from '../../../contract/sitting.ts'
import type { ActivityStorage } from '../../shared/stores/ports.ts'

export const clockSchema = z.object({
  /** Virtual ns that the sitting has reached. */
  now: z.number(),
  /** The candidate has paused it, and has not resumed. */
  isPaused: z.optional(z.boolean()),
  /** When a page last looked after it, in ms since 1970. */
  seen: z.number(),
  /** Milliseconds of pause so far. */
  paused: z.number(),
  /** How many deployments of colleagues have reached the candidate's files. */
  delivered: z.int(),
  /** Tells the draft of this sitting from those of earlier ones. */
  draft: z.string(),
  /** Whether it was running in an open page when that last looked after it. */
  isRunning: z.optional(z.boolean()),
})
export type Clock = z.infer<typeof clockSchema>

export interface SittingSnapshot {
  record: SittingRecord
  clock: Clock
}

/** The name under which the incident of the day is stored. Other sittings have their lesson's id. */
export const TODAY = 'today'

/** A record gets its hash when a page has played the sitting to its end. */
export const awaitsResult = ({ handedIn, hash }: SittingRecord): boolean => handedIn === null || hash === ''

/** The id under which the files in a sitting's editor are stored. */
export const getSittingDraftId = ({ record, clock }: SittingSnapshot): string => `${record.lesson}@${clock.draft}`

/** [Z12] A sitting that was handed in. `save` returns the text of its file, and notes that the candidate has it. */
export interface FinishedSitting {
  isSaved: boolean
  save(): string
}

/**
 * A sitting in the browser's storage. Its clock is written twice a second, so it lies apart from the record, which may
 * be long.
 */
export class KeptSitting {
  readonly #storage: ActivityStorage
  readonly name: string

  constructor(storage: ActivityStorage, name: string) {
    this.#storage = storage
    this.name = name
  }

  read(): SittingSnapshot | null {
    const [record, clock] = [this.#record(), this.readClock()]
    return record && clock ? { record, clock } : null
  }

  /** Null if there is no sitting, or if it has not been handed in. */
  finished(): FinishedSitting | null {
    const record = this.#record()
    if (record === undefined || record.handedIn === null) return null
    const draft = this.readClock()?.draft ?? ''
    const isSaved = this.#storage.read(`${this.name}:saved`) === draft
    return { isSaved, save: () => this.save(record, draft) }
  }

  /** Returns the text of a sitting's file. `draft`, from its clock, says which sitting has been saved. */
  save(record: SittingRecord, draft: string): string {
    this.#storage.write(`${this.name}:saved`, draft, true)
    return JSON.stringify(record)
  }

  #record(): SittingRecord | undefined {
    return sittingRecordSchema.safeParse(this.#storage.read(this.name)).data
  }

  readClock(): Clock | undefined {
    return clockSchema.safeParse(this.#storage.read(`${this.name}:clock`)).data
  }

  /** These return false if the browser refuses. The value then waits in this tab until there is room. */
  writeRecord(record: SittingRecord): boolean {
    return this.#storage.write(this.name, record, true)
  }

  writeClock(clock: Clock): boolean {
    return this.#storage.write(`${this.name}:clock`, clock, true)
  }
}
