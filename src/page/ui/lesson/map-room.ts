import type { RunState } from '../../stores/index.ts'

/** The room that the map gets until the learner resizes it, in px: its width beside the panels, its height above them. */
export function mapRoom(lab: RunState['lab']): { width: number; height: number } {
  const services = lab?.services.length ?? 0
  return services <= 1
    ? { width: 220, height: 130 }
    : services <= 4
      ? { width: 270, height: 180 }
      : { width: 360, height: 240 }
}
