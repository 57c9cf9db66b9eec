import { MAX_PROJECT_NAME_LENGTH } from '../../../contract/link.ts'
import { applyEdits } from '../../shared/stores/files.ts'
import { loadDraft, describeStorageError } from '../../lab/stores/saving/autosave.ts'
import { toDraftId } from './ids.ts'
import type { Projects, ProjectStorage } from './types.ts'
import type { BasePorts } from '../../shared/stores/ports.ts'

/** Returns a name as it is stored: on one line, and not empty. */
export const tidyName = (name: string): string =>
  name
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .slice(0, MAX_PROJECT_NAME_LENGTH)
    .toWellFormed() || 'Untitled'

function freeName(name: string, taken: ReadonlySet<string>): string {
  let free = name
  for (let number = 2; taken.has(free); number++) free = `${name} ${number}`
  return free
}

/** [PG1] The learner's projects. A project's files include the edits that only its journal has so far. */
export function createProjects(
  storage: ProjectStorage,
  { journal, now, newId }: Pick<BasePorts, 'journal' | 'now' | 'newId'>,
): Projects {
  const explained = <T>(work: Promise<T>): Promise<T> =>
    work.catch((error: unknown) => {
      throw new Error(describeStorageError(error), { cause: error })
    })
  return {
    list: async () => (await explained(storage.list())).toSorted((a, b) => b.changed - a.changed),
    async read(id) {
      const project = await explained(storage.read(id))
      if (project === null) return null
      const { draft, problem } = await loadDraft(toDraftId(id), { drafts: storage.drafts, journal })
      if (problem !== '') throw new Error(problem)
      return { ...project, files: applyEdits(project.files, draft?.edits ?? {}) }
    },
    async create({ name, files, lesson, kind }) {
      const taken = new Set((await explained(storage.list())).map((card) => card.name))
      const [id, created] = [newId(), now()]
      const card = { id, name: freeName(tidyName(name), taken), created, changed: created }
      await explained(
        storage.put({ ...card, files, ...(lesson === undefined ? {} : { lesson }), ...(kind && { kind }) }),
      )
      return id
    },
    async restore(project) {
      await explained(storage.put(project))
      journal.clear(toDraftId(project.id))
    },
    rename: (id, name) => explained(storage.rename(id, tidyName(name))),
    async remove(id) {
      await explained(storage.remove(id))
      journal.clear(toDraftId(id))
    },
  }
}
