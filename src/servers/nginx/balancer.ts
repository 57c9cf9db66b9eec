import type { Peer, Upstream } from '../../lab/nginx/config.ts'
import type { Group, Member } from './state.ts'

/** Chooses among the servers of an upstream. Source: nginx/src/http/ngx_http_upstream_round_robin.c */

/** A name with several addresses becomes as many servers. */
export function createUpstreamGroup(
  name: string,
  { method, peers }: Upstream,
  addressesOf: (peer: Peer) => string[],
): Group {
  const fresh = { currentWeight: 0, active: 0, fails: 0, failedAt: 0, checkedAt: 0 }
  const members = peers.flatMap((peer) =>
    addressesOf(peer).map((address) => ({ ...peer, ...fresh, address, effectiveWeight: peer.weight })),
  )
  return { name, method, members }
}

/** The only server of a group is never taken out. */
const isSingle = ({ members }: Group): boolean => members.length === 1

/** Chooses a server that is not among `tried`, and adds it. null if none is left. `now` is in seconds. */
export function choose(group: Group, tried: number[], client: string, now: number): Member | null {
  const hasRested = (one: Member): boolean => (now - one.checkedAt) * 1000 > one.failTimeout
  const usable = group.members.filter(
    (one, i) =>
      !tried.includes(i) &&
      !one.isDown &&
      (isSingle(group) || one.maxFails === 0 || one.fails < one.maxFails || hasRested(one)),
  )
  const first = usable.filter(({ isBackup }) => !isBackup)
  const candidates = first.length > 0 ? first : usable
  if (candidates.length === 0) return null
  const chosen =
    (group.method === 'ip_hash' ? byAddress(group, candidates, client) : undefined) ??
    inTurn(group.method === 'least_conn' ? leastBusy(candidates) : candidates)
  if (hasRested(chosen)) chosen.checkedAt = now
  chosen.active++
  tried.push(group.members.indexOf(chosen))
  return chosen
}

/** Smooth weighted round robin. */
function inTurn(candidates: readonly Member[]): Member {
  let total = 0
  for (const one of candidates) {
    one.currentWeight += one.effectiveWeight
    total += one.effectiveWeight
    if (one.effectiveWeight < one.weight) one.effectiveWeight++
  }
  const best = candidates.reduce((a, b) => (b.currentWeight > a.currentWeight ? b : a))
  best.currentWeight -= total
  return best
}

function leastBusy(candidates: readonly Member[]): Member[] {
  const least = Math.min(...candidates.map(({ active, weight }) => active / weight))
  return candidates.filter(({ active, weight }) => active / weight === least)
}

/** `ip_hash` counts the first three bytes of the address. */
function byAddress({ members }: Group, candidates: readonly Member[], client: string): Member | undefined {
  const total = members.reduce((sum, { weight }) => sum + weight, 0)
  let hash = 89
  for (let round = 0; round <= 20; round++) {
    for (const byte of client.split('.').slice(0, 3)) hash = (hash * 113 + Number(byte)) % 6271
    let left = hash % total
    const member = members.find(({ weight }) => (left -= weight) < 0)!
    if (candidates.includes(member)) return member
  }
  return undefined
}

/** Records how an attempt has ended. Returns true if the server is taken out because of it. */
export function release(group: Group, member: Member, hasFailed: boolean, now: number): boolean {
  member.active--
  if (isSingle(group)) return false
  if (!hasFailed) {
    if (member.failedAt < member.checkedAt) member.fails = 0
    return false
  }
  Object.assign(member, { fails: member.fails + 1, failedAt: now, checkedAt: now })
  if (member.maxFails === 0) return false
  member.effectiveWeight = Math.max(0, member.effectiveWeight - Math.floor(member.weight / member.maxFails))
  return member.fails >= member.maxFails
}
