import type { RunState } from '../lab/index.ts'

/**
 * The room that the map gets until the learner resizes it, in px: its width beside the panels, its height below them.
 * At 1280x720, the largest leaves the panels 480 px of width, or 300 px of height.
 */
export function mapSize(lab: RunState['lab']): { width: number; height: number } {
  // A cluster's workloads are not among the services, and their boxes are the largest.
  if (lab?.cluster !== undefined) return { width: 340, height: 224 }
  const boxes = boxesOf(lab)
  if (boxes <= 1) return { width: 220, height: 112 }
  if (boxes <= 2) return { width: 270, height: 180 }
  if (boxes <= 4) return { width: 340, height: 224 }
  return { width: 394, height: isLargeMap(lab) ? 264 : 224 }
}

export const isLargeMap = (lab: RunState['lab']): boolean => boxesOf(lab) > 7

const boxesOf = (lab: RunState['lab']): number => (lab?.services ?? []).reduce((sum, { replicas }) => sum + replicas, 0)
