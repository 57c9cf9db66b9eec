import type { RunState } from '../lab/index.ts'

/**
 * The room that the map gets until the learner resizes it, in px: its width beside the panels, its height above them.
 * At 1280x720, the largest leaves the panels 480 px of width, or 300 px of height.
 */
export function mapSize(lab: RunState['lab']): { width: number; height: number } {
  // A cluster's workloads are not among the services, and their boxes are the largest.
  if (lab?.cluster !== undefined) return { width: 340, height: 224 }
  const boxes = boxesOf(lab)
  if (boxes <= 1) return { width: 220, height: 112 }
  if (boxes <= 2) return { width: 270, height: 180 }
  if (boxes <= 4) return { width: 340, height: 224 }
  return { width: 394, height: boxes <= 7 ? 224 : 264 }
}

/**
 * A strip has room for three rows of three boxes, and one of them is the learner. An image of a cluster may run
 * as several workloads, so only a small cluster is likely to fit.
 */
export const fitsInStrip = (lab: RunState['lab']): boolean =>
  lab?.cluster === undefined ? boxesOf(lab) <= 8 : boxesOf(lab) + lab.cluster.images.length <= 3

const boxesOf = (lab: RunState['lab']): number => (lab?.services ?? []).reduce((sum, { replicas }) => sum + replicas, 0)
