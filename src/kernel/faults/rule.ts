import type { Kernel } from '../kernel.ts'
import type { Conn, Side } from '../net/connection-state.ts'
import type { FaultState } from '../state.ts'
import type { Ns } from '../../lib/time.ts'

/**
 * Something that is about to cross a link. `syn` and `synack` are the first packets of the handshake, `open` is the
 * third, which carries no data. `probe` is a keep-alive probe or its acknowledgement. `size` counts bytes of data.
 */
export interface Transmission {
  conn: Conn
  dir: Side
  what: 'syn' | 'synack' | 'open' | 'data' | 'fin' | 'rst' | 'probe'
  size: number
}

/**
 * What happens to a transmission. The `delay` of all faults adds up; with `closes`, the connection ends once the
 * transmission has arrived. Any other decision is final, and later faults are not asked.
 * - lost: TCP retransmits it.
 * - hold: it is kept until the fault is cleared.
 * - swallow: it is gone for good.
 * - close: it is gone for good, and the connection ends.
 * - refuse: the far end is unreachable (RST to a SYN).
 * - reset: the connection ends here, with an RST to both ends.
 */
export type Decision =
  | { action: 'delay'; delay: Ns; closes?: boolean }
  | { action: 'lost' | 'hold' | 'swallow' | 'close' | 'refuse' | 'reset' }

/** Decides what a fault does to a transmission in its scope; null lets it pass. */
export type Rule<S> = (k: Kernel, fault: FaultState & { spec: S }, crossing: Transmission) => Decision | null
