import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { writeOwnFiles, type Contents, type Output } from '../node/output/own-files.ts'
import { listFiles } from '../node/system/files.ts'
import { GRADEBOOK_FILES } from './gradebook/write.ts'
import { WRITTEN_GRADES_FILE } from './gradebook/written-grades.ts'
import { FEEDBACK_FILE } from './report/feedback.ts'

/** The files that only some runs write. A gradebook may be the user's only copy, and badges refer to evidence. */
const isKept = (name: string): boolean =>
  name.startsWith('evidence/') || [...GRADEBOOK_FILES, WRITTEN_GRADES_FILE].includes(name)

const RESULTS: Output = { name: 'results', isKept, findUnlisted }

/** Writes the results, and removes the reports of earlier runs. */
export const writeResults = (out: string, files: Contents): void => void writeOwnFiles(out, RESULTS, files)

/** The gradebooks that an earlier run has left and that this one did not write. */
export const staleGradebooks = (out: string, written: readonly string[]): string[] =>
  GRADEBOOK_FILES.filter((name) => !written.includes(name))
    .map((name) => path.join(out, name))
    .filter((file) => existsSync(file))

/** The reports that a run may not write again, because a learner has been renamed or has left. */
const REPORTS = /^(learners\/[^/]*-[0-9a-f]{6}\.html|similar\/pair-[0-9a-f]{12}\.html|results-totals\.csv)$/

function findUnlisted(out: string, wanted: readonly string[]): string[] {
  const results = path.join(out, 'results.json')
  if (!existsSync(results) || !readFileSync(results, 'utf8').includes('"faultline"')) return []
  const isWritten = (name: string): boolean =>
    wanted.includes(name) || isKept(name) || REPORTS.test(name) || FEEDBACK_FILE.test(name)
  return listFiles(out, (name) => name === 'graded' || name === '.git').filter(isWritten)
}
