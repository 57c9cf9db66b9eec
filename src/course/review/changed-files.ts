import { getFileText, type Files } from '../../contract/files.ts'
import type { Review } from '../../contract/review.ts'
import { applyHunks } from '../diff/apply-diff.ts'
import { diffLines, type DiffLine } from '../diff/line-diff.ts'

export interface ChangedFile {
  path: string
  /** All its lines. */
  lines: DiffLine[]
}

/** Returns the files that a pull request changes, as a reviewer reads them. Throws a PatchError. */
export function changedFiles(main: Files, { hunks }: Pick<Review, 'hunks'>): ChangedFile[] {
  const branch = applyHunks(main, hunks)
  return [...new Set(hunks.map(({ path }) => path))].map((path) => ({
    path,
    lines: diffLines(getFileText(main, path) ?? null, getFileText(branch, path) ?? null),
  }))
}

/** A line as `bug.lines` names it. */
export const formatDiffLine = ({ sign, text }: Pick<DiffLine, 'sign' | 'text'>): string => `${sign} ${text.trim()}`

/** Whether a reviewer can point to this line. */
export const isChange = ({ sign, text }: DiffLine): boolean => sign !== ' ' && text.trim() !== ''
