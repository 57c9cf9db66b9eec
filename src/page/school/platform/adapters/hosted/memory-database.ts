import type { Database } from '../../../../shared/stores/storage/database.ts'
import type { Draft } from '../../../../shared/stores/storage/types.ts'
import type { LessonProgress } from '../../../../shared/stores/ports.ts'

/**
 * Holds the learner's work while the page is open. Browsers that block third-party cookies give a site in another's
 * frame no storage. Every visit then resumes from the platform, as a fresh browser does.
 */
export function memoryDatabase(): Database {
  const drafts = new Map<string, Draft>()
  const progress = new Map<string, LessonProgress>()
  return {
    drafts: {
      load: async (lessonId) => structuredClone(drafts.get(lessonId) ?? null),
      async save(draft, follows) {
        if ((drafts.get(draft.lessonId)?.version ?? 0) !== follows) return 'conflict'
        drafts.set(draft.lessonId, structuredClone(draft))
        return 'saved'
      },
      remove: async (lessonId) => void drafts.delete(lessonId),
    },
    progress: {
      load: async () => structuredClone([...progress.values()]),
      update: async (lessonId, change) => void progress.set(lessonId, structuredClone(change(progress.get(lessonId)))),
    },
  }
}
