import type { LocateRequest, Location } from '../../../../contract/location.ts'
import type { LabPorts } from '../../../lab/stores/ports.ts'

export interface LocatorPorts extends LabPorts {
  /** Finds the place of a mistake by experiment. Loaded when first used. */
  locate?(request: LocateRequest): Promise<Location | null>
}

/** A project is the learner's own, so it has neither a starter nor a solution. */
export type CodeKind = 'lesson' | 'project'
