import { sha256 } from '@noble/hashes/sha2.js'
import type { State } from '../../kernel/index.ts'
import { toHex } from '../../lib/bytes.ts'
import type { Histories } from './process-hashes.ts'

/**
 * Returns a text that is equal for equal states of a world. It consists of the kernel's data and each living process's
 * history. Numbers that only count the past (steps, sequence numbers) are left out or replaced by their order, so that
 * different ways to the same state are recognised.
 */
export function computeStateDigest(state: Readonly<State>, histories: Histories): string {
  const {
    queue,
    processes,
    steps: _steps,
    stepsAtInstant: _at,
    lastStepped: _last,
    nextSeq: _next,
    recorded: _recorded,
    replayed: _replayed,
    files: _files,
    watched,
    nextLookup,
    ...rest
  } = state
  const seqs = [...queue.map((event) => event.seq), ...processes.flatMap(({ wake }) => (wake ? [wake.seq] : []))].sort(
    (a, b) => a - b,
  )
  const order = new Map(seqs.map((seq, rank) => [seq, rank]))
  const rankOf = (seq: number | null): number => (seq === null ? -1 : (order.get(seq) ?? -1))
  const events = queue
    .toSorted((a, b) => a.seq - b.seq)
    .map((event) => ({ ...event, seq: rankOf(event.seq), ...('token' in event ? { token: rankOf(event.token) } : {}) }))
  const living = processes.map(({ spec: _spec, output: _output, wake, ...process }) => ({
    ...process,
    wake: wake && { ...wake, seq: rankOf(wake.seq) },
    killSeq: rankOf(process.killSeq),
    spawnToken: rankOf(process.spawnToken),
    history: process.phase === 'running' ? histories.of(process.name) : '',
  }))
  // The length of the log and the number of look-ups matter only to faults.
  const asked = rest.faults.length > 0 ? { watched, nextLookup } : {}
  const calls = [...rest.calls.values()].map((call) => ({ ...call, timeoutSeq: rankOf(call.timeoutSeq) }))
  return toHex(sha256(new TextEncoder().encode(textOf({ ...rest, ...asked, calls, events, living }))))
}

/** Serialises plain data, including Maps, Sets and bytes. */
function textOf(value: unknown): string {
  if (value instanceof Uint8Array) return `<${Array.from(value).join()}>`
  if (value instanceof Map || value instanceof Set) return textOf([...value])
  if (Array.isArray(value)) return `[${value.map(textOf).join()}]`
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'undefined'
  return `{${Object.entries(value)
    .map(([key, member]) => `${key}:${textOf(member)}`)
    .join()}}`
}
