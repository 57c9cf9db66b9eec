import { NOTE, noteOf, titleOf } from '../../../authoring/editing/draft.ts'
import type { Files } from '../../../contract/files.ts'
import type { LeftOut } from '../../../contract/folder.ts'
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
  /** Finds a draft that was last published as this edition, or opened from it. */
  findPublished(published: object): Promise<string | undefined>
  /** Removes the histories of deleted drafts. */
  tidy(): Promise<void>
}

export const NOT_HERE =
  'This browser has no such draft. A draft is stored only in the browser that created it: download it there, and open the file here.'

export function createAuthoring(app: AppStores, ports: StorePorts, listUpload: Authoring['listUpload']): Authoring {
  let library: Library | undefined
  const drafts = async () => (await (await app.projects()).list()).filter(({ kind }) => kind === 'lesson')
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
      const [{ school }, { published }] = [app, noteOf(draft)]
      if (!school || !published) return library
      const ofClass = async (id: string) => (await editionToCorrect(school, published.classId, id)).folder.files
      return { ...library, filesOf: once((id) => ofClass(id).catch(() => undefined)) }
    },
    listUpload,
    create: async (files) => (await app.projects()).create({ name: titleOf(files) ?? '', files, kind: 'lesson' }),
    read,
    async findPublished(published) {
      const wanted = JSON.stringify(noteOf({ [NOTE]: JSON.stringify({ published }) }).published)
      for (const { id } of await drafts()) if (JSON.stringify(noteOf(await read(id)).published) === wanted) return id
      return undefined
    },
    async tidy() {
      const [storage, kept] = [await ports.versionStorage(), (await drafts()).map(({ id }) => draftIdOf(id))]
      for (const { lessonId, versions } of await storage.all())
        if (lessonId.startsWith(draftIdOf('')) && !kept.includes(lessonId) && versions.length > 0)
          await storage.update(lessonId, () => [])
    },
  }
}
