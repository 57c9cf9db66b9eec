import { plural } from '../../lib/plural.ts'
import { useUi } from '../lab/index.ts'
import { Mark, plainToast } from '../design/index.ts'
import { useProblems } from '../editor/use-markers.ts'
import styles from './EditorStatus.module.css'

/** Counts the problems in the learner's files, and leads to the first. */
export default function Problems() {
  const markers = useProblems()
  const revealCode = useUi((ui) => ui.revealCode)
  const first = markers[0]
  if (first === undefined) return null
  const show = () => {
    revealCode(first.path, first.line)
    plainToast(`Line ${first.line}: ${first.message.split('\n')[0]}`)
  }
  return (
    <button type="button" className={styles.problems} onClick={show}>
      <Mark meaning="failed" />
      {plural(markers.length, 'problem')}
    </button>
  )
}
