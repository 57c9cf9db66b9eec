import { applyEdits, computeFileEdits, type FileEdits, type Files } from './files.ts'
import { gradedFiles } from './learner-files.ts'
import type { Lesson } from './lesson.ts'

/** [D16] The files of a learner who brings none of their own. They earn no points. */
export const buildStarterFiles = ({ start, milestone }: Pick<Lesson, 'start' | 'milestone'>): Files => ({
  ...start,
  ...milestone?.model,
})

/** A learner's edits, and the files that they were made on. */
type Work = { edits: FileEdits; start?: Files | undefined }

/**
 * [D17] Brings a milestone's draft up to the present edition, without changing any file that belongs to the learner.
 * Their design also rests on files that they have not edited, such as the one that chooses the database.
 */
export function keepDesign<Draft extends Work>(lesson: Lesson, draft: Draft | null): Draft | null {
  if (!lesson.milestone || draft?.start === undefined || Object.keys(draft.edits).length === 0) return draft
  const kept = computeFileEdits(lesson.start, gradedFiles(lesson, draft.start).files)
  const current = Object.fromEntries(Object.keys(kept).map((path) => [path, lesson.start[path] ?? null]))
  // The changes to these files count as known, so they are not offered as corrections.
  return { ...draft, edits: { ...kept, ...draft.edits }, start: applyEdits(draft.start, current) }
}
