import { X } from 'lucide-react'
import { logKey, useChecks, useLessonStores, useUi } from '../../lab/index.ts'
import { IconButton, Mark } from '../../design/index.ts'
import { FailureMessage } from './FailureMessage.tsx'
import styles from './CheckBanner.module.css'

/** [U30] Keeps a failed check's message above the panels while they show its run. */
export function CheckBanner() {
  const { ui } = useLessonStores()
  const key = useUi(({ source }) => (source.kind === 'check' ? logKey(source.id, source.seed) : ''))
  const result = useChecks(({ results }) => results.find(({ id, seed }) => logKey(id, seed) === key))
  const log = useChecks(({ logs }) => logs.get(key))
  // The run of a prediction has no result.
  if (result === undefined) return null
  const close = () => {
    ui.getState().backToNow()
    ui.getState().showPanel('checks')
  }
  return (
    <section className={styles.banner} aria-label="Failed check">
      <Mark meaning="failed" size={10} />
      <div className={styles.text} title={result.title} tabIndex={0}>
        <FailureMessage result={result} log={log} isBrief />
      </div>
      <IconButton size="sm" label="Close and return to the checks" onPress={close}>
        <X aria-hidden />
      </IconButton>
    </section>
  )
}
