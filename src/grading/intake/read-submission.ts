import { stat } from 'node:fs/promises'
import type { Files } from '../../contract/files.ts'
import { isArchiveName } from '../../node/archive/entries.ts'
import { readArchive } from '../../node/archive/read.ts'
import { readFolder, warnOfSkippedFiles } from '../../node/read-folder.ts'

/** Reads a learner's submission: a project's folder, or an archive of it. */
export async function readSubmission(place: string): Promise<Files> {
  if (!isArchiveName(place) || !(await stat(place).catch(() => null))?.isFile()) return (await readFolder(place)).files
  const reading = await readArchive(place)
  warnOfSkippedFiles(place, reading)
  return reading.files
}
