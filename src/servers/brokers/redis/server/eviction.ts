import { extractKeys, type ResolvedCommand } from '../commands/command.ts'
import { decayLfuCounter, evict } from '../keys/keyspace.ts'
import type { Broker, Call, Db, Entry } from '../state.ts'
import { toText } from '../wire/text.ts'
import { setting, settingNumber } from './config.ts'

/** The memory of a server without keys, on 64 bits. */
const EMPTY_SERVER = 860_000
const PER_CLIENT = 2000

/** used_memory as maxmemory counts it, without pending output. */
export const computeUsedMemory = ({ state }: Broker): number =>
  EMPTY_SERVER + state.used + PER_CLIENT * state.clients.size

interface Candidate {
  db: Db
  key: string
  rank: number
}

/**
 * Evicts keys by the policy until there is room. Returns false if there is none to gain. The real server compares a few
 * random keys, this one all.
 */
export function makeRoom(broker: Broker): boolean {
  const { state } = broker
  const most = settingNumber(state.config, 'maxmemory')
  if (most === 0 || computeUsedMemory(broker) <= most) return true
  const policy = setting(state.config, 'maxmemory-policy')
  if (policy === 'noeviction') return false
  const ranked = candidates(broker, policy).sort((a, b) => a.rank - b.rank)
  for (const { db, key } of ranked) {
    evict(broker, db, key, `evicted: memory is used up (${policy})`)
    if (computeUsedMemory(broker) <= most) return true
  }
  return false
}

/** The keys that may be evicted, the lowest rank first. */
function candidates(broker: Broker, policy: string): Candidate[] {
  const onlyExpiring = policy.startsWith('volatile')
  return broker.state.dbs.flatMap((db) =>
    [...db.keys].flatMap(([key, entry]) => {
      const expireAt = db.expiring.get(key)
      return onlyExpiring && expireAt === undefined
        ? []
        : [{ db, key, rank: rankOf(broker, policy, entry, expireAt ?? 0) }]
    }),
  )
}

function rankOf({ io }: Broker, policy: string, entry: Entry, expireAt: number): number {
  if (policy.endsWith('random')) return io.dice()
  if (policy.endsWith('ttl')) return expireAt
  return policy.endsWith('lfu') ? decayLfuCounter(entry, io.now) : entry.usedAt
}

export const OUT_OF_MEMORY = "OOM command not allowed when used memory > 'maxmemory'."

export const isDenyOom = (found: ResolvedCommand | string): boolean =>
  typeof found !== 'string' && found.command.flags.includes('denyoom')

/** [F32] Whether a fault has filled the memory, for this key or for all. */
export function isFull({ io, args, client }: Call, found: ResolvedCommand): boolean {
  const [fault] = io
    .faults('full_queue')
    .filter(
      ({ spec }) =>
        isDenyOom(found) &&
        (spec.channel === undefined || extractKeys(found.command, args).some((key) => toText(key) === spec.channel)),
    )
  if (fault) io.hit(fault.id, `${found.name} is refused: no memory is left`, client.fd)
  return fault !== undefined
}
