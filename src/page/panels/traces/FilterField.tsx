import { memo, useId } from 'react'
import { numberText } from '../../../views/reducers/index.ts'
import { Chips, fieldStyles } from '../parts/fields.tsx'
import styles from './TracesPanel.module.css'

/** Filter words that have their own buttons. */
const WORDS = ['failed', 'waiting'] as const

/** The filter as typed: `status>=500 duration>1s orders`. */
export const FilterField = memo(function FilterField({
  text,
  error,
  onChange,
  ...counts
}: {
  text: string
  error: string
  failed: number
  waiting: number
  onChange(text: string): void
}) {
  const id = useId()
  const has = (word: string) => text.split(/\s+/).includes(word)
  const toggle = (word: string) =>
    onChange(
      has(word)
        ? text
            .split(/\s+/)
            .filter((other) => other !== word)
            .join(' ')
        : `${text.trim()} ${word}`.trim(),
    )
  return (
    <>
      <div className={`${fieldStyles.toolbar} ${styles.filter}`}>
        <input
          className={`${fieldStyles.input} ${fieldStyles.grow}`}
          type="search"
          aria-label="Filter the requests"
          aria-invalid={error !== ''}
          {...(error === '' ? {} : { 'aria-describedby': id })}
          placeholder="status>=500 duration>1s orders"
          title="Filter by status, duration, path, method, service or any word. Write `or` between two terms to match either, or a minus sign before a term to exclude it."
          value={text}
          onChange={(event) => onChange(event.target.value)}
        />
        <Chips
          label="Requests that"
          choices={WORDS.map((word) => ({ id: word, title: `${numberText(counts[word])} ${word}` }))}
          pressed={has}
          onToggle={toggle}
        />
      </div>
      {error !== '' && (
        <p id={id} role="status" className={styles.wrong}>
          {error}
        </p>
      )}
    </>
  )
})
