import { useState } from 'react'
import { getFileText } from '../../../contract/files.ts'
import { getErrorMessage } from '../../../lib/error-message.ts'
import { CodeField } from '../../panels/parts/CodeField.tsx'
import type { BreaksStore, SetUp } from './stores/state.ts'
import { useWorkspace } from '../../lab/index.ts'
import { Button } from '../../design/index.ts'
import styles from './Breaks.module.css'

const FIELDS = [
  { name: 'before', label: 'Commands before start-up, as SERVICE COMMAND', example: 'api alembic upgrade head' },
  { name: 'setup', label: 'Requests after start-up, as METHOD URL BODY', example: 'GET http://api:8000/createdb' },
  { name: 'headers', label: 'Headers for every request', example: 'Authorization: Bearer abc' },
] as const

/** [PG21] Edits `before`, `setup` and `headers` of swarm.yaml. */
export function SetUpForm({ breaks, isEditable }: { breaks: BreaksStore; isEditable: boolean }) {
  const file = useWorkspace(({ files }) => getFileText(files, 'swarm.yaml'))
  const [draft, setDraft] = useState<SetUp | null>(null)
  const [news, setNews] = useState('')
  const { setUp, saveSetUp } = breaks.getState()
  const fail = (error: unknown) => setNews(getErrorMessage(error))
  const load = () => {
    setNews('')
    setUp().then(setDraft, fail)
  }
  const save = (given: SetUp) => saveSetUp(given).then(() => setNews('Saved. The next search uses this set-up.'), fail)
  return (
    <details className={styles.setUp} onToggle={({ currentTarget }) => (currentTarget.open ? load() : setDraft(null))}>
      <summary>Set-up for the search</summary>
      {draft !== null && (
        <div className={styles.fields}>
          {FIELDS.map(({ name, label, example }) => (
            <CodeField
              key={name}
              label={label}
              rows={2}
              autoCapitalize="none"
              placeholder={example}
              value={draft[name]}
              onChange={({ target }) => {
                setNews('')
                setDraft({ ...draft, [name]: target.value })
              }}
            />
          ))}
          <Button size="sm" isDisabled={!isEditable} onPress={() => void save(draft)}>
            {file === undefined ? 'Save as swarm.yaml' : 'Save in swarm.yaml'}
          </Button>
        </div>
      )}
      <p aria-live="polite">{news}</p>
    </details>
  )
}
