import { computeBinarySize } from '../../contract/files.ts'
import type { LabFiles } from '../compose/compose-files.ts'

/** The size of those of the project's files that a function has, on which its cold start depends. */
export const sumIncludedBytes = (files: LabFiles, isIncluded: (path: string) => boolean): number =>
  Object.entries(files).reduce(
    (sum, [path, file]) =>
      sum + (!isIncluded(path) ? 0 : typeof file === 'string' ? file.length : computeBinarySize(file)),
    0,
  )
