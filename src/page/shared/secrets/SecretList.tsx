import { plural } from '../../../lib/plural.ts'
import type { Secret } from './stores/redaction.ts'
import styles from './SecretList.module.css'

const MAX_LISTED = 6

export function SecretList({ secrets }: { secrets: readonly Secret[] }) {
  return (
    <ul className={styles.list} aria-label="Secrets">
      {secrets.slice(0, MAX_LISTED).map(({ name, place }) => (
        <li key={`${place} ${name}`}>
          In {place}: {name}
        </li>
      ))}
      {secrets.length > MAX_LISTED && <li>And {plural(secrets.length - MAX_LISTED, 'other')}</li>}
    </ul>
  )
}

interface ChoiceProps {
  secrets: readonly Secret[]
  isIncluded: boolean
  onChange(isIncluded: boolean): void
}

/** [PG22] Names the secrets that a link has stand-ins for, and lets the user include them. */
export function SecretsChoice({ secrets, isIncluded, onChange }: ChoiceProps) {
  if (secrets.length === 0) return null
  return (
    <div>
      <label className={styles.choice}>
        <input type="checkbox" checked={isIncluded} onChange={(event) => onChange(event.target.checked)} />
        Include these secrets, instead of placeholders
      </label>
      <SecretList secrets={secrets} />
    </div>
  )
}
