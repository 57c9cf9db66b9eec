import { Suspense } from 'react'
import { isSameContent, type FileContent } from '../../../contract/files.ts'
import { Skeleton } from '../design/index.ts'
import { describeBinary } from '../editor/binary.ts'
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
  mine: FileContent
  theirs: FileContent
  whose: string
  labels?: readonly [string, string]
}) {
  if (isSameContent(mine, theirs))
    return (
      <p className={styles.same}>
        Your {path} is the same as {whose.charAt(0).toLowerCase() + whose.slice(1)}.
      </p>
    )
  if (typeof mine === 'object' || typeof theirs === 'object') {
    return (
      <p className={styles.same}>
        {path} differs, and cannot be shown as text. Yours: {describe(mine)}. {whose}: {describe(theirs)}.
      </p>
    )
  }
  return (
    <Suspense fallback={<Skeleton lines={8} label="Loading the comparison" />}>
      <DiffView path={path} before={mine} after={theirs} labels={labels} />
    </Suspense>
  )
}

const describe = (file: FileContent): string =>
  typeof file === 'object' ? describeBinary(file) : file === '' ? 'no file' : 'text'
