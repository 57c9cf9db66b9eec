import { loadDraft } from '../../../lab/stores/saving/autosave.ts'
import { hasSameEdits } from '../../../lab/stores/saving/journal-steps.ts'
import { replaceDraft } from '../../../lab/stores/saving/replace-draft.ts'
import type { Draft } from '../../../shared/stores/storage/types.ts'
import type { LessonProgress, BasePorts } from '../../../shared/stores/ports.ts'

export type DraftPorts = Pick<BasePorts, 'drafts' | 'journal' | 'tabs' | 'newId'>

export const STORAGE_FULL_MESSAGE = 'The browser’s storage for this site is full or blocked.'

/** Returns a draft, including the edits that only its journal has. */
export async function readDraft(id: string, ports: DraftPorts, warn: (problem: string) => void): Promise<Draft | null> {
  const { draft, problem } = await loadDraft(id, ports)
  if (problem !== '') warn(problem)
  return draft
}

/**
 * Restores a draft, unless the learner has changed the same lesson differently in this browser. Rejects with a message
 * for the learner if it cannot be stored.
 */
export async function restoreDraft(draft: Draft, ports: DraftPorts): Promise<'restored' | 'kept' | 'same'> {
  const { draft: before, problem: unread } = await loadDraft(draft.lessonId, ports)
  const own = before?.edits ?? {}
  if (hasSameEdits(draft.edits, own) || Object.keys(draft.edits).length === 0) return 'same'
  if (Object.keys(own).length > 0) return 'kept'
  const problem = unread === '' ? await replaceDraft(draft, ports) : unread
  if (problem !== '') throw new Error(problem)
  return 'restored'
}

/** Older progress files contain the learner's files only for lessons that have passed. */
export function draftsFromPassedWork(lessons: readonly LessonProgress[], drafts: readonly Draft[]): Draft[] {
  return lessons.flatMap(({ lessonId, work }) => {
    if (work === undefined || drafts.some((draft) => draft.lessonId === lessonId)) return []
    const open = Object.keys(work.edits).filter((path) => work.edits[path] !== null)
    return [{ lessonId, version: 0, edits: work.edits, open, active: open[0] ?? '' }]
  })
}
