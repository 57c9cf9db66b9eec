import { sha256 } from '@noble/hashes/sha2.js'
import type { TimedCommand } from '../../../contract/commands.ts'
import type { RunRequest } from '../../../contract/run.ts'
import { toHex } from '../../../lib/bytes.ts'
import { canonicalJson } from '../../../lib/canonical-json.ts'
import { hashWords } from '../../../lib/hash-words.ts'
import { toInt32Words } from './blocks.ts'
import { encode, type Extent } from './plain-data.ts'

/** The first part of a checkpoint, as JSON: which run it belongs to, and where the rest is. */
export interface Root {
  /** A digest of the request without its commands. */
  start: string
  /** The commands so far. Each has the digests under which a request may name it. */
  commands: string[][]
  now: number
  steps: number
  kernel: Extent
  processes: (Extent | null)[]
}

const digest = (text: string): string => toHex(sha256(new TextEncoder().encode(text)))

export const digestRunStart = ({ files, lab, seed, epoch, limits }: RunRequest): string =>
  digest(encode([files, lab, seed, epoch, limits], (bytes) => [bytes.length, ...hashWords(toInt32Words(bytes))]))

const digests = new WeakMap<TimedCommand, string>()
function digestOf(timed: TimedCommand): string {
  const known = digests.get(timed) ?? digest(canonicalJson([timed.t, timed.step, timed.command]))
  digests.set(timed, known)
  return known
}

/**
 * A scripted command asks for the end of its instant, and is recorded with the step at which that came. Both forms
 * replay alike.
 */
export function listCommandDigests(recorded: readonly TimedCommand[], { commands }: RunRequest): string[][] {
  return recorded.map((one) => [
    digestOf(one),
    ...commands
      .filter(({ t, command }) => t === one.t && canonicalJson(command) === canonicalJson(one.command))
      .map(digestOf),
  ])
}

/** Whether a replay of the request would pass through the checkpoint. */
export function canResumeFrom(root: Root, request: RunRequest): boolean {
  const { commands } = request
  const next = commands[root.commands.length]
  const isMissed = next !== undefined && (next.t < root.now || (next.t === root.now && next.step < root.steps))
  return (
    !isMissed &&
    root.commands.every((names, i) => commands[i] !== undefined && names.includes(digestOf(commands[i]))) &&
    root.start === digestRunStart(request)
  )
}
