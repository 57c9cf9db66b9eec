import {
  continueEdition,
  folderToDraft,
  draftToFolder,
  DRAFT_NOTE_FILE,
  readDraftNote,
  readDraftTitle,
} from '../../../authoring/editing/draft.ts'
import { computeFileEdits, type Files } from '../../../contract/files.ts'
import type { LeftOut } from '../../../contract/folder.ts'
import type { LessonFolder, PublishedEdition } from '../../../contract/lesson-folder.ts'
import { toDraftId } from '../../playground/stores/ids.ts'
import { editionToCorrect } from '../../school/stores/lesson-editions.ts'
import type { ServedLesson } from './served-lesson.ts'
import { loadLibrary, memoizeFolderFetch, type Library } from './library.ts'
import type { PlaygroundPorts, PlaygroundApp } from '../../playground/stores/ports.ts'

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
  app: PlaygroundApp
  /** As for a project, so that a lesson can have packages of its own. */
  ports: PlaygroundPorts
  /** With a draft that comes from a class, it also has that class's lessons, which a milestone may continue. */
  library(draft?: Files): Promise<Library>
  listUpload(picked: readonly File[]): Promise<Upload>
  /** Stores a new draft, and resolves to its id. */
  create(draft: Files): Promise<string>
  /** Returns a draft as it is now. */
  read(id: string): Promise<Files>
  /** Resolves to the draft that began as this edition or became it, or else to a new one. */
  draftOfEdition(folder: LessonFolder, published: PublishedEdition): Promise<string>
  /** Connects to `faultline author`, if that serves the page. */
  connect?(): Promise<ServedLesson>
  /** Removes the histories of deleted drafts. */
  tidy(): Promise<void>
}

export const DRAFT_NOT_FOUND =
  'This draft was not found. Unless you are signed in to a school, a draft is stored only in the browser that created it: download it there, and open the file here.'

export function createAuthoring(
  app: PlaygroundApp,
  ports: PlaygroundPorts,
  listUpload: Authoring['listUpload'],
): Authoring {
  let library: Library | undefined
  const drafts = async () => (await (await app.projects()).list()).filter(({ kind }) => kind === 'lesson')
  const create = async (files: Files): Promise<string> =>
    (await app.projects()).create({ name: readDraftTitle(files) ?? '', files, kind: 'lesson' })
  async function read(id: string): Promise<Files> {
    const project = await (await app.projects()).read(id)
    if (project?.kind !== 'lesson') throw new Error(DRAFT_NOT_FOUND)
    return project.files
  }
  return {
    app,
    ports: { ...ports, ...ports.ofProjects },
    async library(draft = {}) {
      library ??= await loadLibrary(app.cards)
      const [{ school }, published] = [app, readDraftNote(draft).published?.[0]]
      if (!school || !published) return library
      const ofClass = async (id: string) => (await editionToCorrect(school, published.classId, id)).folder.files
      return { ...library, filesOf: memoizeFolderFetch((id) => ofClass(id).catch(() => undefined)) }
    },
    listUpload,
    create,
    read,
    async draftOfEdition(folder, published) {
      const [projects, edition] = [
        await app.projects(),
        folderToDraft(folder, { id: folder.id, published: [published] }),
      ]
      const isWanted = (one: PublishedEdition): boolean =>
        one.classId === published.classId && one.lesson === published.lesson && one.edition === published.edition
      await app.schoolWork?.lessonDrafts?.sync()
      for (const card of await drafts()) {
        const files = await read(card.id)
        // It may have been published from the class's page, of which the draft knows nothing.
        const isSame = Object.keys(computeFileEdits(files, edition)).every((path) => path === DRAFT_NOTE_FILE)
        if (draftToFolder(files).id !== folder.id || !(isSame || readDraftNote(files).published?.some(isWanted)))
          continue
        const note = continueEdition(files, published)
        if (note[DRAFT_NOTE_FILE] !== files[DRAFT_NOTE_FILE])
          await projects.restore({ ...card, files: { ...files, ...note } })
        return card.id
      }
      return create(edition)
    },
    async tidy() {
      const [storage, kept] = [await ports.versionStorage(), (await drafts()).map(({ id }) => toDraftId(id))]
      for (const { lessonId, versions } of await storage.all())
        if (lessonId.startsWith(toDraftId('')) && !kept.includes(lessonId) && versions.length > 0)
          await storage.update(lessonId, () => [])
    },
  }
}
