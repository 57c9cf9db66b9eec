import { folderOf } from '../../../authoring/editing/draft.ts'
import { courseAround } from '../../../authoring/sharing/on-disk.ts'
import type { Files } from '../../../contract/files.ts'
import { shortName } from '../../../course/lesson/lesson-names.ts'
import { saveAs } from '../../ui/design/index.ts'
import { zipOf } from '../../ui/workbench/zip.ts'
import type { OpenDraft } from '../stores/open-draft.ts'

/** `folder` is the one that the zip unpacks to. */
export const saveZip = (name: string, files: Files, folder = name): void =>
  saveAs(`${name}.zip`, zipOf(files, folder), 'application/zip')

/** [AU10] Saves the lesson's folder, in a course of its own. */
export function downloadDraft({ files }: OpenDraft): void {
  const folder = folderOf(files.getState().files)
  saveZip(shortName(folder.id), courseAround(folder))
}
