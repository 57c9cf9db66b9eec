import type { ScrapeTarget } from '../../../contract/prometheus.ts'
import { msToNs } from '../../../lib/time.ts'
import { buildScrapeTarget } from '../../../protocols/rules/target.ts'
import type { ServerIo } from '../../server.ts'
import type { DiscoveryState, State } from './state.ts'

/** A timer: the names of this discovery are due to be looked up. */
export interface DiscoveryDue {
  discovery: number
}

/** Begins the discoveries of the configuration. One that was there before keeps its targets. */
export function applyDiscoveries(io: ServerIo, state: State): void {
  const before = state.discoveries
  for (const { timer } of before) io.cancel(timer)
  state.discoveries = state.config.discoveries.map((discovery) => {
    const known = before.find((one) => JSON.stringify(one.discovery) === JSON.stringify(discovery))
    return { discovery, addresses: known?.addresses ?? new Map(), lookups: new Map(), timer: 0 }
  })
  for (const number of state.discoveries.keys()) lookUpNames(io, state, { discovery: number })
}

export function lookUpNames(io: ServerIo, state: State, due: DiscoveryDue): void {
  const one = state.discoveries[due.discovery]!
  one.lookups = new Map(one.discovery.names.map((name) => [io.lookUp(name), name]))
  one.timer = io.at(io.now + msToNs(one.discovery.refresh), due)
}

/**
 * Takes the answer to a lookup. Returns whether it was one of a discovery. Without an answer, the old addresses stay.
 */
export function takeAddresses(state: State, lookup: number, addresses: string[] | null): boolean {
  const one = state.discoveries.find(({ lookups }) => lookups.has(lookup))
  if (!one) return false
  // The resolver changes their order each time.
  if (addresses) one.addresses.set(one.lookups.get(lookup)!, [...addresses].sort())
  one.lookups.delete(lookup)
  return true
}

export const targetsFound = ({
  discovery: { names, port, job, relabelling },
  addresses,
}: DiscoveryState): ScrapeTarget[] =>
  names
    .flatMap((name) =>
      (addresses.get(name) ?? []).map((address) =>
        buildScrapeTarget(`${address}:${port}`, { __meta_dns_name: name }, job, relabelling),
      ),
    )
    .filter((target): target is ScrapeTarget => target !== null && typeof target !== 'string')
