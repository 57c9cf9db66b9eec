/**
 * Descriptions of the most common faults. They are separate because the map needs them at once, while the table of all
 * faults loads only with the panels that need it.
 */
export const FAULT_DESCRIPTIONS = {
  latency: 'Delays all traffic on the link.',
  loss: 'Some packets are lost. TCP retransmits them, waiting longer each time.',
  partition: 'A network partition: packets are dropped, and callers wait until they time out.',
  down: 'Refuses new connections and closes open ones.',
  timeout: 'Accepts connections but never responds.',
  http_abort: 'A proxy responds instead of the service.',
} as const
