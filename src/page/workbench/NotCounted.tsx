import { Lock } from 'lucide-react'
import { useMemo } from 'react'
import { isSameContent } from '../../contract/files.ts'
import { createCountsTest } from '../../contract/learner-files.ts'
import { useLesson, useRun, useWorkspace } from '../lab/index.ts'
import styles from './NotCounted.module.css'

/** [G82] Says above the code if the checks will not use the learner's version of the file in front. */
export default function NotCounted() {
  const lesson = useLesson()
  const files = useWorkspace((workspace) => workspace.files)
  const path = useWorkspace(({ active }) => active)
  const counts = useMemo(() => createCountsTest(lesson, files), [lesson, files])
  // [U52] The notice of a mistake in this file takes enough of the code's room.
  const hasProblem = useRun(({ problems }) => problems.some(({ file }) => file === path))
  if (!Object.hasOwn(files, path) || counts(path) || hasProblem) return null
  return (
    <p
      className={styles.bar}
      data-edited={!isSameContent(files[path], lesson.start[path])}
      title="You can try things out here. The checks use the lesson’s own version of this file."
    >
      <Lock aria-hidden="true" />
      Locked: edits here do not count
    </p>
  )
}
