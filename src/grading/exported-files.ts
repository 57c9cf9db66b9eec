import { getFileText, type Files } from '../contract/files.ts'
import { isReserved, type Task } from '../contract/learner-files.ts'
import { digestExportedFile, MANIFEST, readExportManifest } from '../lab/export/manifest.ts'
import { inferredManifest } from '../lab/export/strip-export.ts'
import { normaliseFileText } from './intake/recognise-lesson.ts'
import { formatTruncatedList } from './intake/unused-inputs.ts'

/** Says whether a file is as the export wrote it. It trusts the export's own list, which a learner can edit. */
export function createExportedTest(files: Files): (path: string) => boolean {
  const listed = readExportManifest({ [MANIFEST]: normaliseFileText(getFileText(files, MANIFEST) ?? '') })
  const { added = {} } = listed ?? inferredManifest(files) ?? {}
  return (path) => {
    const text = getFileText(files, path)
    return text !== undefined && (path === MANIFEST || added[path] === digestExportedFile(normaliseFileText(text)))
  }
}

/** [GR9] A note that names what the learner has written or changed in a reserved folder, if there is anything. */
export function explainReservedFiles(lesson: Task, files: Files): string[] {
  const isExported = createExportedTest(files)
  const own = Object.keys(files).filter((path) => isReserved(lesson, path) && !isExported(path))
  if (own.length === 0) return []
  return [
    `Not graded: ${formatTruncatedList(own, 20)}. A folder named faultline is reserved for the files that a download adds, so keep your own elsewhere.`,
  ]
}
