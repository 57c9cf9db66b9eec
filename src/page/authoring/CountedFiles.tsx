import { useStore } from 'zustand/react'
import { getFileText } from '../../contract/files.ts'
import { isLockedBy } from '../../contract/locked-files.ts'
import { listOtherServiceFiles } from '../../course/lesson/editable-files.ts'
import { canEdit, useWorkspace } from '../lab/index.ts'
import { readLocks, toggleLock } from './stores/counted-files.ts'
import { useDraft, useDraftState } from './context.ts'
import section from '../playground/breaks/Breaks.module.css'
import styles from './Dialogs.module.css'

/** [AU20] Shows the files in which learners' edits count, and locks or unlocks them. */
export function CountedFiles() {
  const draft = useDraft()
  const reading = useDraftState((state) => state.reading)
  // A reading lags behind the text, and a box has to follow its click at once.
  const text = useStore(draft.files, ({ files }) => getFileText(files, 'lesson.md') ?? '')
  const others = listOtherServiceFiles(reading.loaded.lesson, reading.loaded.lab)
  const locks = readLocks(text, others)
  const isDisabled = !useWorkspace(({ hold }) => canEdit(hold)) || locks === null
  const { solution, sitting } = reading.loaded.lesson
  if (sitting) return null
  const toggle = (path: string) => draft.write({ 'lesson.md': toggleLock(text, others, path) })
  return (
    <section className={section.section} aria-labelledby="counted">
      <h2 id="counted">Files that count</h2>
      <p className={section.soft}>
        Checks use learners’ edits to the ticked files, and new files beside them. Untick any file that your checks rely
        on, to lock it. Other services, package lists and the lab’s set-up stay as you wrote them.
      </p>
      {Object.keys(solution).map((path) => (
        <label key={path} className={styles.option}>
          <input type="checkbox" checked disabled />
          <span>
            <code>{path}</code> <span className={section.soft}>The solution changes this file.</span>
          </span>
        </label>
      ))}
      {others.map((path) => {
        const counts = !locks?.some((entry) => isLockedBy(path, entry))
        return (
          <label key={path} className={styles.option}>
            <input type="checkbox" checked={counts} disabled={isDisabled} onChange={() => toggle(path)} />
            <span>
              <code>{path}</code> {!counts && <span className={section.soft}>Locked.</span>}
            </span>
          </label>
        )
      })}
    </section>
  )
}
