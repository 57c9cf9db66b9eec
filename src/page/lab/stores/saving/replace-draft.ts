import { loadDraft, describeStorageError } from './autosave.ts'
import type { Draft } from '../../../shared/stores/storage/types.ts'
import type { BasePorts } from '../../../shared/stores/ports.ts'

/**
 * Replaces the stored draft, and notifies other tabs as after any save. A tab with unsaved edits asks the learner which
 * version to keep.
 */
export async function replaceDraft(
  draft: Draft,
  ports: Pick<BasePorts, 'drafts' | 'journal' | 'tabs' | 'newId'>,
): Promise<string> {
  const { lessonId } = draft
  const { draft: before, problem } = await loadDraft(lessonId, ports)
  if (problem !== '') return problem
  const version = (before?.version ?? 0) + 1
  const tab = ports.newId()
  try {
    if ((await ports.drafts.save({ ...draft, version, tab }, version - 1)) === 'conflict')
      return 'Another tab has just saved this lesson. Try again.'
  } catch (error) {
    return describeStorageError(error)
  }
  ports.journal.clear(lessonId)
  ports.tabs.post({ type: 'saved', lessonId, tab, version })
  return ''
}
