import { continuing, draftOf, folderOf, NOTE, noteOf, titleOf } from '../../../authoring/editing/draft.ts'
import { editsOf, type Files } from '../../../contract/files.ts'
import type { LeftOut } from '../../../contract/folder.ts'
import type { LessonFolder, Published } from '../../../contract/lesson-folder.ts'
import type { AppStores, StorePorts } from '../../stores/index.ts'
import { draftIdOf } from '../../stores/playground/ids.ts'
import { editionToCorrect } from '../../stores/school/lesson-editions.ts'
import { loadLibrary, once, type Library } from './library.ts'

/** The files of a zip or a folder, before any is read. */
export interface Upload {
  /** For a lesson that lies at the top, and for messages. */
  name: string
  origin: string
  entries: { path: string; size: number; read(signal: AbortSignal): Promise<Uint8Array> }[]
  left: LeftOut[]
}

/** What all pages for authors share. */
export interface Authoring {
  app: AppStores
  /** As for a project, so that a lesson can have packages of its own. */
  ports: StorePorts
  /** With a draft that comes from a class, it also has that class's lessons, which a milestone may continue. */
  library(draft?: Files): Promise<Library>
  listUpload(picked: readonly File[]): Promise<Upload>
  /** Stores a new draft, and resolves to its id. */
  create(draft: Files): Promise<string>
  /** Returns a draft as it is now. */
  read(id: string): Promise<Files>
  /** Resolves to the draft that began as this edition or became it, or else to a new one. */
  draftOfEdition(folder: LessonFolder, published: Published): Promise<string>
  /** Removes the histories of deleted drafts. */
  tidy(): Promise<void>
}

export const NOT_HERE =
  'This browser has no such draft. A draft is stored only in the browser that created it: download it there, and open the file here.'

export function createAuthoring(app: AppStores, ports: StorePorts, listUpload: Authoring['listUpload']): Authoring {
  let library: Library | undefined
  const drafts = async () => (await (await app.projects()).list()).filter(({ kind }) => kind === 'lesson')
  const create = async (files: Files): Promise<string> =>
    (await app.projects()).create({ name: titleOf(files) ?? '', files, kind: 'lesson' })
  async function read(id: string): Promise<Files> {
    const project = await (await app.projects()).read(id)
    if (project?.kind !== 'lesson') throw new Error(NOT_HERE)
    return project.files
  }
  return {
    app,
    ports: { ...ports, ...ports.ofProjects },
    async library(draft = {}) {
      library ??= await loadLibrary(app.cards)
      const [{ school }, published] = [app, noteOf(draft).published?.[0]]
      if (!school || !published) return library
      const ofClass = async (id: string) => (await editionToCorrect(school, published.classId, id)).folder.files
      return { ...library, filesOf: once((id) => ofClass(id).catch(() => undefined)) }
    },
    listUpload,
    create,
    read,
    async draftOfEdition(folder, published) {
      const [projects, edition] = [await app.projects(), draftOf(folder, { id: folder.id, published: [published] })]
      const isWanted = (one: Published): boolean =>
        one.classId === published.classId && one.lesson === published.lesson && one.edition === published.edition
      for (const card of await drafts()) {
        const files = await read(card.id)
        // It may have been published from the class's page, of which the draft knows nothing.
        const isSame = Object.keys(editsOf(files, edition)).every((path) => path === NOTE)
        if (folderOf(files).id !== folder.id || !(isSame || noteOf(files).published?.some(isWanted))) continue
        const note = continuing(files, published)
        if (note[NOTE] !== files[NOTE]) await projects.restore({ ...card, files: { ...files, ...note } })
        return card.id
      }
      return create(edition)
    },
    async tidy() {
      const [storage, kept] = [await ports.versionStorage(), (await drafts()).map(({ id }) => draftIdOf(id))]
      for (const { lessonId, versions } of await storage.all())
        if (lessonId.startsWith(draftIdOf('')) && !kept.includes(lessonId) && versions.length > 0)
          await storage.update(lessonId, () => [])
    },
  }
}
