import type { BrokerFault } from '../contract/faults-broker.ts'
import type { BusFact, BusMessage, BusReplay, BusSystem } from '../contract/bus.ts'
import type { ServerIo, SimulatedServer } from './server.ts'

/**
 * A simulated server for messages (SPEC B1). It logs them as events, and supports the lab's broker commands and faults.
 */
export interface MessageBroker<S> extends SimulatedServer<S, BrokerIo> {
  readonly system: BusSystem
  publish(io: BrokerIo, state: S, message: BusMessage): void
  replay(io: BrokerIo, state: S, from: BusReplay): void
  /**
   * Handles a fault that begins. `slow_broker` needs no work here. For some faults, such as `lost_ack`, the server asks
   * `io` when they matter.
   */
  fault(io: BrokerIo, state: S, id: string, spec: BrokerFault): void
  faultOver?(io: BrokerIo, state: S, id: string, spec: BrokerFault): void
}

export const isMessageBroker = <S>(server: SimulatedServer<S, BrokerIo>): server is MessageBroker<S> =>
  'publish' in server

/** The additional functions for message brokers. */
export interface BrokerIo extends ServerIo {
  /** Logs an event. `fd`: the connection on which the message came or leaves. */
  emit(fact: BusFact, fd?: number): void
  /** The active faults of one type, in the order in which they were armed. */
  faults<T extends BrokerFault['type']>(type: T): { id: string; spec: Extract<BrokerFault, { type: T }> }[]
  /**
   * Decides by chance whether an armed fault acts now; a hit is logged. The chance is the fault's `percentage`, 100 by
   * default.
   */
  strikes(fault: { id: string; spec: { percentage?: number | undefined } }, effect: string, fd?: number): boolean
  /** Logs that a fault took effect. */
  hit(id: string, effect: string, fd?: number): void
}

/** The body of a poison message: neither JSON nor UTF-8 text of any kind. */
export const POISON = '\u0000\uffff{"poison":'

/** Reports a problem once in the life of a broker. */
export function reportProblem({ io, state }: { io: ServerIo; state: { told: string[] } }, text: string): void {
  if (state.told.includes(text)) return
  state.told.push(text)
  io.problem('broker', text)
}

/** Logs what is wrong with a connection as a whole, and not with one of its requests. */
export const emitConnectionError = (io: BrokerIo, system: BusSystem, fd: number, code: string, detail: string): void =>
  io.emit({ kind: 'bus.error', system, to: io.peer(fd), code, detail }, fd)
