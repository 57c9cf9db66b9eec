import { computeFileEdits } from '../../contract/files.ts'
import type { WorkspaceState } from '../lab/index.ts'

/** Counts the files that differ from the lesson's own, including new and deleted ones. */
export const countEdited = ({ start, files }: Pick<WorkspaceState, 'start' | 'files'>): number =>
  Object.keys(computeFileEdits(start, files)).length
