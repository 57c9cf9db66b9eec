import type { Files } from '../../../shared/stores/contract.ts'
import { isSameContent, type ProjectFiles } from '../../../shared/stores/files.ts'

export interface FolderMergeResult {
  /** The page's files, plus the changes that only the folder has. */
  files: ProjectFiles
  /** Files that only the page has changed. They still have to be written to the folder. */
  unwritten: string[]
  /** Files that both sides have changed differently. The learner chooses a version. */
  conflicts: string[]
}

/** Merges page and folder file by file. `known`: the last common version. */
export function mergeFolderChanges(known: ProjectFiles, page: ProjectFiles, folder: ProjectFiles): FolderMergeResult {
  const files: Files = { ...page }
  const unwritten: string[] = []
  const conflicts: string[] = []
  for (const path of new Set([...Object.keys(known), ...Object.keys(page), ...Object.keys(folder)])) {
    const [before, here, there] = [known[path], page[path], folder[path]]
    if (isSameContent(here, there)) continue
    if (isSameContent(there, before)) unwritten.push(path)
    else if (!isSameContent(here, before)) conflicts.push(path)
    else if (there === undefined) delete files[path]
    else files[path] = there
  }
  const isTaken =
    Object.keys(files).length !== Object.keys(page).length ||
    Object.keys(files).some((path) => !isSameContent(files[path], page[path]))
  return { files: isTaken ? files : page, unwritten, conflicts }
}
