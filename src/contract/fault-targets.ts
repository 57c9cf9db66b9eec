import type { BrokerFault } from './faults-broker.ts'
import type { ProcessFault } from './faults-process.ts'
import type { FaultType } from './faults.ts'

/** These lists are apart from the schemas, which the page's first load does without. Their types keep them complete. */

const OF_PROCESSES: Record<ProcessFault['type'], true> = {
  crash: true,
  restart: true,
  hang: true,
  slow: true,
  clock_skew: true,
  clock_jump: true,
  memory_limit: true,
  disk_full: true,
  cold_start: true,
  thread_switches: true,
  call_error: true,
}

const OF_BROKERS: Record<BrokerFault['type'], true> = {
  leader_election: true,
  slow_broker: true,
  rebalance: true,
  redelivery: true,
  lost_ack: true,
  poison: true,
  full_queue: true,
  eviction: true,
}

/** Whether a fault is inside a broker. */
export const isBrokerFault = (type: FaultType): type is BrokerFault['type'] => Object.hasOwn(OF_BROKERS, type)

/** Whether a fault affects a process itself, not a link or the requests to a server. */
export const isProcessFault = (type: FaultType): boolean => Object.hasOwn(OF_PROCESSES, type)
