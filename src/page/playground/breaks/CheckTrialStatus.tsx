import { Mark } from '../../design/index.ts'
import type { CheckTrial } from './stores/state.ts'
import styles from './Breaks.module.css'

/** Says that a generated check is being tried, and then whether it was added. It is announced once it changes. */
export function CheckTrialStatus({ trial }: { trial: CheckTrial | null }) {
  return (
    <p aria-live="polite" className={trial === null ? 'visually-hidden' : styles.trial}>
      {trial !== null && trial !== 'trying' && <Mark meaning={trial.isAdded ? 'healthy' : 'failed'} size={10} />}
      {trial === 'trying' ? 'Trying the check in a fresh lab…' : trial?.report}
    </p>
  )
}
