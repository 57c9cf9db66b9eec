import { Suspense } from 'react'
import type { FileContent } from '../../contract/files.ts'
import { Skeleton } from '../design/index.ts'
import { compareInWords } from './compare-in-words.ts'
import { lazyPart } from '../design/lazy.tsx'
import styles from './FileComparison.module.css'

const DiffView = lazyPart(() => import('../editor/DiffView.tsx'))

/** Shows the learner's file beside another version; `whose` names that version, such as "The solution’s". */
export function FileComparison({
  path,
  mine,
  theirs,
  whose,
  labels = ['Your file', `${whose} file`],
}: {
  path: string
  /** Null or undefined if that version has no such file. */
  mine: FileContent | null | undefined
  theirs: FileContent | null | undefined
  whose: string
  labels?: readonly [string, string]
}) {
  const words = compareInWords(path, mine ?? null, theirs ?? null, whose)
  if (words !== null) return <p className={styles.same}>{words}</p>
  return (
    <Suspense fallback={<Skeleton lines={8} label="Loading the comparison" />}>
      <DiffView path={path} before={(mine ?? '') as string} after={(theirs ?? '') as string} labels={labels} />
    </Suspense>
  )
}
