import type { Draft } from '../../../src/page/shared/stores/storage/types.ts'
import type { Project, ProjectStorage } from '../../../src/page/playground/stores/types.ts'
import { toDraftId } from '../../../src/page/playground/stores/ids.ts'

/** The playground's database, in memory. */
export function fakeProjects(): ProjectStorage {
  const projects = new Map<string, Project>()
  const drafts = new Map<string, Draft>()
  return {
    list: async () => [...projects.values()].map(({ files: _files, ...card }) => card),
    read: async (id) => structuredClone(projects.get(id) ?? null),
    async put(project) {
      projects.set(project.id, structuredClone(project))
      drafts.delete(toDraftId(project.id))
    },
    async rename(id, name) {
      const project = projects.get(id)
      if (project !== undefined) project.name = name
    },
    async remove(id) {
      projects.delete(id)
      drafts.delete(toDraftId(id))
    },
    drafts: {
      load: async (id) => structuredClone(drafts.get(id) ?? null),
      async save(draft, follows) {
        if ((drafts.get(draft.lessonId)?.version ?? 0) !== follows) return 'conflict'
        drafts.set(draft.lessonId, structuredClone(draft))
        return 'saved'
      },
      remove: async (id) => void drafts.delete(id),
    },
  }
}
