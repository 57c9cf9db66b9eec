import { draftToFolder } from '../../authoring/editing/draft.ts'
import { wrapInCourse } from '../../authoring/sharing/import-export-folder.ts'
import type { Files } from '../../contract/files.ts'
import { shortName } from '../../course/lesson/lesson-names.ts'
import { saveAs } from '../design/index.ts'
import { createProjectZip } from '../playground/download/zip.ts'
import type { OpenDraft } from './stores/open-draft.ts'

/** `folder` is the one that the zip unpacks to. */
export const saveZip = (name: string, files: Files, folder = name): void =>
  saveAs(`${name}.zip`, createProjectZip(files, folder), 'application/zip')

/** [AU10] Saves the lesson's folder, in a course of its own. */
export function downloadDraft({ files, site }: OpenDraft): void {
  const folder = { ...draftToFolder(files.getState().files), ...(site && { id: site.getState().lessonId }) }
  saveZip(shortName(folder.id), wrapInCourse(folder))
}
