import type { FileContent } from '../../shared/stores/contract.ts'
import { computeFileEdits, isSameContent, type ProjectFiles } from '../../shared/stores/files.ts'
import { mergeText } from '../../shared/stores/merge-text.ts'
import type { WorkspaceState } from '../../lab/stores/workspace.ts'

/** A file of the lesson that differs in a new edition. */
export interface Correction {
  path: string
  /**
   * The lesson's file in the edition that the learner knew, and in the present one; null if the edition does not have
   * it.
   */
  before: FileContent | null
  after: FileContent | null
  /**
   * `there`: the learner's file already has the correction. `merges`: the learner has edited other lines, so `merged`
   * holds both changes. `touches`: both have changed the same lines.
   */
  kind: 'there' | 'merges' | 'touches'
  merged: FileContent | null
}

/**
 * Returns what has changed in the lesson's files since the edition that the learner knows. Files that the learner has
 * not edited already have the correction.
 */
export function listLessonCorrections({
  known,
  start,
  files,
}: Pick<WorkspaceState, 'known' | 'start' | 'files'>): Correction[] {
  return Object.entries(computeFileEdits(known, start)).map(([path, after]) =>
    correctionOf(path, known[path] ?? null, after, files),
  )
}

function correctionOf(
  path: string,
  before: FileContent | null,
  after: FileContent | null,
  files: ProjectFiles,
): Correction {
  const mine = files[path] ?? null
  if (isSameContent(mine, after)) return { path, before, after, kind: 'there', merged: after }
  const merged =
    typeof before === 'string' && typeof after === 'string' && typeof mine === 'string'
      ? mergeText(before, mine, after)
      : null
  // The learner may have applied the correction already, by hand or by merging.
  if (merged !== null && merged === mine) return { path, before, after, kind: 'there', merged }
  return { path, before, after, kind: merged === null ? 'touches' : 'merges', merged: merged ?? after }
}
