import * as z from 'zod/mini'
import { sittingRecordSchema, type SittingRecord } from '../../../contract/sitting.ts'
import type { SittingStorage } from '../ports.ts'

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
  readonly #storage: SittingStorage
  readonly name: string
  /** What the browser has refused to store. It is newer than what the storage has. */
  readonly #refused: { record?: SittingRecord | undefined; clock?: Clock | undefined; saved?: string | undefined } = {}

  constructor(storage: SittingStorage, name: string) {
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
    const isSaved = (this.#refused.saved ?? this.#storage.read(`${this.name}:saved`)) === draft
    return { isSaved, save: () => this.save(record, draft) }
  }

  /** Returns the text of a sitting's file. `draft`, from its clock, says which sitting has been saved. */
  save(record: SittingRecord, draft: string): string {
    this.#refused.saved = this.#storage.write(`${this.name}:saved`, draft) ? undefined : draft
    return JSON.stringify(record)
  }

  #record(): SittingRecord | undefined {
    return sittingRecordSchema.safeParse(this.#refused.record ?? this.#storage.read(this.name)).data
  }

  readClock(): Clock | undefined {
    return clockSchema.safeParse(this.#refused.clock ?? this.#storage.read(`${this.name}:clock`)).data
  }

  /** Returns false if the browser refuses. */
  writeRecord(record: SittingRecord): boolean {
    this.#refused.record = this.#storage.write(this.name, record) ? undefined : record
    return this.#refused.record === undefined
  }

  /**
   * The same. A refused record is written first, because the stored one is older and may be that of another sitting.
   */
  writeClock(clock: Clock): boolean {
    const hasRecord = this.#refused.record === undefined || this.writeRecord(this.#refused.record)
    this.#refused.clock = hasRecord && this.#storage.write(`${this.name}:clock`, clock) ? undefined : clock
    return this.#refused.clock === undefined
  }
}
