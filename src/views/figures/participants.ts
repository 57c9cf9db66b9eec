import type { Arrow } from '../../contract/figure.ts'

/** In the order in which they first take part. */
export const listParticipants = (arrows: readonly Arrow[]): string[] => [
  ...new Set(arrows.flatMap(({ from, to }) => [from, to])),
]
