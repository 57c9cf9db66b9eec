import type { Lesson } from '../../../contract/lesson.ts'
import { loadDraft } from '../../lab/stores/saving/autosave.ts'
import type { Draft } from '../../shared/stores/storage/types.ts'
import type { BasePorts } from '../../shared/stores/ports.ts'

/** A shared lesson's id ends in the digest of its starter. */
const nameOf = (id: string): string => id.slice(0, id.lastIndexOf('~') + 1)

/** Other authors' lessons may have the same name, but hardly the same files. */
function hasSameFiles({ start = {} }: Draft, lesson: Lesson): boolean {
  const paths = Object.keys(start)
  return paths.filter((path) => Object.hasOwn(lesson.start, path)).length * 2 >= paths.length
}

/**
 * [AU22] Returns the learner's latest work on another copy of a shared lesson, as a draft of this one; null if there is
 * none. The original stays as it is, because the two may be different lessons after all.
 */
export async function carryOverDraft(
  lesson: Lesson,
  ports: Pick<BasePorts, 'drafts' | 'journal' | 'newId'>,
): Promise<{ from: string; draft: Draft; isStored: boolean } | null> {
  const ids = (await ports.drafts.ids?.().catch(() => [])) ?? []
  const loaded = await Promise.all(
    ids.filter((id) => nameOf(id) === nameOf(lesson.id)).map((id) => loadDraft(id, ports)),
  )
  const [latest] = loaded
    .flatMap(({ draft }) =>
      draft && Object.keys(draft.edits).length > 0 && hasSameFiles(draft, lesson) ? [draft] : [],
    )
    .sort((a, b) => b.version - a.version)
  if (latest === undefined) return null
  // The count of saves goes on, so that the next correction finds this draft to be the latest.
  const draft = { ...latest, lessonId: lesson.id, version: latest.version + 1, tab: ports.newId() }
  const outcome = await ports.drafts.save(draft, 0).catch(() => null)
  return { from: latest.lessonId, draft, isStored: outcome === 'saved' }
}
