import { useId, useState, type FormEvent } from 'react'
import { useLessonStores, useRun } from '../../lab/index.ts'
import { Button } from '../../design/index.ts'
import { fieldStyles } from '../parts/fields.tsx'
import { readStop, stopChoices } from '../shared-state/breakpoint-text.ts'
import styles from './EventsPanel.module.css'

const HELP = 'Write it like “503 from payments”, “orders crashes” or “a message is redelivered”.'

/** A field for the event at which the run pauses by itself. */
export function StopField({ hasBus }: { hasBus: boolean }) {
  const { run } = useLessonStores()
  const canStop = useRun((state) => state.canGoBack)
  const stop = useRun((state) => state.stopsAt)
  const lab = useRun((state) => state.lab)
  const [text, setText] = useState('')
  const [problem, setProblem] = useState('')
  const id = useId()
  if (!canStop && stop === null) return null
  if (stop !== null) {
    return (
      <p className={styles.stop}>
        <span>
          Stops at: <b>{stop.words}</b>
        </span>
        <Button size="sm" variant="quiet" onPress={() => run.getState().stopAt(null)}>
          Do not stop there
        </Button>
      </p>
    )
  }
  const set = (event: FormEvent) => {
    event.preventDefault()
    const read = readStop(text)
    setProblem(read === null ? HELP : '')
    if (read === null) return
    run.getState().stopAt({ words: text.trim(), at: read })
    setText('')
  }
  return (
    <form className={styles.stop} onSubmit={set}>
      <label htmlFor={id}>Stop at</label>
      <input
        id={id}
        className={fieldStyles.input}
        list={`${id}-choices`}
        placeholder="503 from payments"
        value={text}
        aria-describedby={`${id}-problem`}
        aria-invalid={problem !== ''}
        onChange={(event) => setText(event.target.value)}
      />
      <datalist id={`${id}-choices`}>
        {stopChoices(lab?.services.map(({ name }) => name) ?? [], hasBus).map((choice) => (
          <option key={choice} value={choice} />
        ))}
      </datalist>
      <Button size="sm" type="submit">
        Set
      </Button>
      <span id={`${id}-problem`} role="status" className={styles.stopProblem}>
        {problem}
      </span>
    </form>
  )
}
