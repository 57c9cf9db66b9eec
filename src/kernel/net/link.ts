import { MS, type Ns } from '../../lib/time.ts'
import type { Conn } from './connection-state.ts'

/** The properties of every link: one-way latency in ns, and bandwidth in bytes a second (null: unlimited). */
export interface Link {
  latency: Ns
  bandwidth: number | null
}

const NETWORK: Link = { latency: MS / 4, bandwidth: null }
const LOOPBACK: Link = { latency: MS / 50, bandwidth: null }
/** One question to the resolver and its answer. */
export const DNS_ROUND_TRIP: Ns = MS / 10

export const getLink = (conn: Conn): Link => (conn.loopback ? LOOPBACK : NETWORK)
