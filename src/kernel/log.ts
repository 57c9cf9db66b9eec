import { sha256 } from '@noble/hashes/sha2.js'
import type { LabEvent } from '../contract/events.ts'
import { toHex } from '../lib/bytes.ts'
import { canonicalJson } from '../lib/canonical-json.ts'

/** The canonical JSON of an event without its `aside`, which is not part of its identity. */
export function canonicalEvent(event: LabEvent): string {
  // Without an `aside` there is nothing to leave out.
  if (event.aside === undefined) return canonicalJson(event)
  const { aside: _aside, ...own } = event
  return canonicalJson(own)
}

type Hasher = ReturnType<typeof sha256.create>

/** How many characters are encoded at once. Each call allocates a buffer, which costs more than a short event. */
const BATCH = 32_768
const encoder = new TextEncoder()

/** A log as it stood at one moment. Events never change once appended, so they are shared, not copied. */
export interface LogMark {
  events: readonly LabEvent[]
  gone: number
  hasher: Hasher
  hashed: number
}

/**
 * The append-only log and its hash: SHA-256 over each event's canonical JSON and a newline. The hash is computed only
 * when it is needed, so that other runs do not pay for it.
 */
export class Log {
  /** All events, or those that have not been dropped. */
  events: LabEvent[] = []
  #gone = 0
  #hasher: Hasher = sha256.create()
  #hashed = 0
  #onEvent: ((event: LabEvent) => void) | undefined

  constructor(onEvent?: (event: LabEvent) => void) {
    this.#onEvent = onEvent
  }

  /** The number of events so far, dropped ones included. */
  get length(): number {
    return this.#gone + this.events.length
  }

  /** The event with this number; undefined if it has not happened yet or was dropped. */
  at(seq: number): LabEvent | undefined {
    return this.events[seq - this.#gone]
  }

  append(event: LabEvent): void {
    this.events.push(event)
    this.#onEvent?.(event)
  }

  /** Drops the events before `seq` but keeps their hash, so that a log whose readers follow it takes no memory here. */
  letGo(seq: number): void {
    this.#digestNew()
    this.events.splice(0, seq - this.#gone)
    this.#gone = Math.max(this.#gone, seq)
  }

  hash(): string {
    this.#digestNew()
    return toHex(this.#hasher.clone().digest())
  }

  mark(): LogMark {
    return { events: this.events.slice(), gone: this.#gone, hasher: this.#hasher.clone(), hashed: this.#hashed }
  }

  rewind(mark: LogMark): void {
    this.events = mark.events.slice()
    this.#gone = mark.gone
    this.#hasher = mark.hasher.clone()
    this.#hashed = mark.hashed
  }

  #digestNew(): void {
    while (this.#hashed < this.length) {
      let lines = ''
      while (this.#hashed < this.length && lines.length < BATCH)
        lines += `${canonicalEvent(this.at(this.#hashed++)!)}\n`
      this.#hasher.update(encoder.encode(lines))
    }
  }
}
