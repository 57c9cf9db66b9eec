import path from 'node:path'
import type { BusSystem } from '../../src/contract/bus.ts'
import { createNodeRuntime } from '../../src/runtime/node/index.ts'
import { Servers } from '../../tools/conformance/servers/pool.ts'
import { ROOT } from '../../src/node/system/paths.ts'
import { busLab, ratesInSandbox, type Rates } from '../labs/bus.ts'
import { busOnCPython, type BusPeer } from '../peers/bus.ts'
import { realPython, realServer } from '../peers/real.ts'
import type { Bench, Rounds, Turns } from './bench.ts'
import { jsonOf } from './child.ts'
import { median, rounded } from './line.ts'
import { byTurns } from './rounds.ts'

/** The number of messages in a broker when its memory is measured. */
const MESSAGES = 10_000

/** How many messages are sent one by one, and how many batches. */
export interface BusSizes {
  singles: number
  batches: number
}

/**
 * Measures messages per second from produce to consume. `program` (see bench/labs/bus.ts) measures `one` (each message
 * is consumed before the next is produced) and `batch`. The peer is the real server, with the same client on CPython.
 * Additional fields: the batches, and the memory per broker.
 */
export function busBench(
  system: BusSystem,
  program: (sizes: BusSizes) => string,
  words: { client: string; batch: string },
): Bench<BusSizes> {
  return {
    name: system,
    measures: `messages per second from produce to consume, one by one, through the simulated server with ${words.client} in Node (log and all); batch_*: ${words.batch}`,
    against: `the real server on this machine, the same program with ${words.client} on CPython over loopback`,
    unit: 'messages/s',
    better: 'more',
    budget: null,
    rounds: 3,
    full: { singles: 1500, batches: 60 },
    short: { singles: 10, batches: 1 },
    browser: false,
    startsPeer: true,
    measure: (plan) => measure(system, busLab(system, program(plan)), plan),
  }
}

async function measure(system: BusSystem, files: Record<string, string>, turns: Turns): Promise<Rounds> {
  const real = turns.withPeer ? { server: realServer(system), python: await realPython() } : undefined
  const servers = new Servers()
  const runtime = createNodeRuntime()
  const ours: Rates[] = []
  const peers: BusPeer[] = []
  try {
    await runtime.warm()
    const found = await byTurns(
      turns,
      async () => kept(ours, await ratesInSandbox(runtime, files))['one']!,
      real && (async () => kept(peers, await busOnCPython(real.python, servers, files)).rates['one']!),
    )
    // A warm-up does not count.
    const batch = (of: Rates[]): number => median(of.slice(-turns.rounds).map((rates) => rates['batch']!))
    const memory = await jsonOf<{ idle: number; filled: number }>(
      path.join(ROOT, 'bench', 'labs', 'broker-memory.ts'),
      [system, String(MESSAGES)],
      ['--expose-gc'],
    )
    const mine = batch(ours)
    if (!real)
      return {
        ...found,
        extra: {
          batch_ours: rounded(mine),
          broker_mb: rounded(memory.idle),
          broker_mb_of_10000: rounded(memory.filled),
        },
      }
    const theirs = batch(peers.map((peer) => peer.rates))
    return {
      ...found,
      extra: {
        batch_ours: rounded(mine),
        batch_peer: rounded(theirs),
        batch_ratio: rounded(mine / theirs),
        broker_mb: rounded(memory.idle),
        broker_mb_of_10000: rounded(memory.filled),
        peer_mb: rounded(median(peers.map((peer) => peer.idleMb))),
        peer_mb_after: rounded(median(peers.map((peer) => peer.afterMb))),
        real: real.server.version,
        python: real.python.version,
      },
    }
  } finally {
    await servers.stop()
    runtime.dispose()
  }
}

function kept<T>(all: T[], one: T): T {
  all.push(one)
  return one
}
