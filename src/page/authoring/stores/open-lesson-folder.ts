import { createStore } from 'zustand/vanilla'
import { applyEdits } from '../../../contract/files.ts'
import type { Autosave } from '../../lab/stores/saving/autosave.ts'
import type { OpenFolder } from '../../lab/stores/lesson-stores.ts'
import { folderToLesson } from '../../playground/folder/stores/lesson.ts'
import { openSynced } from '../../playground/folder/stores/sync.ts'
import type { Authoring } from './authoring.ts'
import type { Library } from './library.ts'
import { editDraft, type DraftEditor, type DraftHome, type OpenDraft } from './open-draft.ts'
import { readOwnLesson } from './read-own-lesson.ts'
import type { ServedLesson } from './served-lesson.ts'
import { followServedProof } from './served-proof.ts'

const NOT_SERVED = 'This address lacks its access token. Use the one that `faultline author` printed.'

/** [AU23] Opens the editor on the folder that `faultline author` serves. `tell` shows a message. */
export async function openLessonFolder(authoring: Authoring, tell: (text: string) => void): Promise<OpenDraft> {
  if (!authoring.connect) throw new Error(NOT_SERVED)
  const served = await authoring.connect()
  try {
    const draft = await editDraft(await homeInFolder(served), authoring, tell)
    return Object.assign(draft, { site: followSite(served) })
  } catch (error) {
    served.close()
    throw error
  }
}

async function homeInFolder(served: ServedLesson): Promise<DraftHome> {
  const { announced, ports } = served
  const { id, name } = served.folder
  const { files: found, left } = await served.folder.read()
  const stored = { ...folderToLesson(name, found), id: `folder/${id}`, open: [] }
  const { workspace: files, store, autosave } = openSynced(served.folder, stored, left, ports)
  const folder: OpenFolder = { name, store, workspace: files }
  const context = () => announced.getState().context
  const library: Library = {
    get templates() {
      return context().templates
    },
    ...{ worlds: {}, builtIn: [], sources: [], filesOf: async () => undefined },
    around: () => ({ ...context(), worlds: {} }),
  }
  const reader: DraftHome['reader'] = {
    get templates() {
      return context().templates
    },
    parse: (draft) => readOwnLesson(draft, context()),
  }
  const attach: DraftHome['attach'] = (editor) => {
    announced.subscribe((now, before) => void (now.context !== before.context && editor.reread()))
    const keeping = keepReplacedVersions(folder, autosave, editor)
    return {
      folder,
      // What another program has written stays as it is.
      proof: followServedProof(announced, files, (edits) => editor.isEditedHere() && editor.write(edits)),
      autosave: { ...keeping, dispose: () => keeping.dispose().finally(served.close) },
    }
  }
  return { id, stored, files, ports, library, reader, attach }
}

/** [AU25] Puts into the history whichever side loses a conflict, and edits that another program then overwrites. */
function keepReplacedVersions({ workspace, store }: OpenFolder, autosave: Autosave, editor: DraftEditor): Autosave {
  const { history, isEditedHere } = editor
  let wasEditedHere = false
  workspace.subscribe((now, before) => {
    if (now.files === before.files) return
    // The history is a second copy: the edits were in the folder, or the author has chosen to give them up.
    if (!isEditedHere() && (wasEditedHere || now.lost !== before.lost))
      history.beforeReplacing(before.files).catch(() => {})
    wasEditedHere = isEditedHere()
  })
  return {
    ...autosave,
    async takeOver() {
      const theirs = Object.fromEntries(store.getState().conflicts.map(({ path, theirs }) => [path, theirs]))
      await history.beforeReplacing(applyEdits(workspace.getState().files, theirs)).catch(() => {})
      await autosave.takeOver()
    },
  }
}

function followSite({ announced }: ServedLesson): NonNullable<OpenDraft['site']> {
  const present = () => {
    const { context, results } = announced.getState()
    return { lessonId: context.id, version: results?.site?.version }
  }
  const site = createStore(present)
  announced.subscribe(() => site.setState(present()))
  return site
}
