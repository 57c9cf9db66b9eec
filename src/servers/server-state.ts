import type { BrokerFault } from '../contract/faults-broker.ts'
import type { Address, Work } from '../contract/process.ts'
import type { Ns } from '../lib/time.ts'
import type { RngState } from '../lib/random.ts'

/** The whole state of a simulated server as plain data, which a checkpoint clones (SPEC C1). */
export interface ServerState<S> {
  inner: S
  timers: { t: Ns; seq: number; what: Timer }[]
  nextTimer: number
  dice: RngState
  faultDice: RngState
  faults: { id: string; spec: BrokerFault }[]
  links: Map<number, Link>
  /** The files of its volumes. */
  files: Map<string, Uint8Array>
  nextFd: number
}

type Timer = { inner: unknown } | { out: Outgoing }
/** Output that a slow broker sends later. */
export type Outgoing =
  | { kind: 'send'; fd: number; bytes: Uint8Array; work?: Work }
  | { kind: 'close' | 'abort'; fd: number }

export interface Link {
  port: number
  peer: string
  /** Of an accepted connection. */
  address?: Address
  /** Of a connection that the server makes for a request. */
  work?: Work
  open: boolean
  /** Bytes given to the link since it last reported that it had drained. */
  sent: number
  draining: boolean
  /** When the last delayed answer on this connection leaves. */
  lastAt: Ns
}
