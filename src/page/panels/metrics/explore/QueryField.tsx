import { useId, useRef, useState, type KeyboardEvent } from 'react'
import { hasFailed } from '../../../../views/metrics/questions.ts'
import type { Completion, Suggestion } from '../../../../views/metrics/complete-promql.ts'
import { classes } from '../../../design/index.ts'
import type { Moment } from '../../../workbench/time/moment.ts'
import { fieldStyles } from '../../parts/fields.tsx'
import { useAsk } from '../ask/use-answer.tsx'
import styles from './explore.module.css'

const NONE: Completion = { from: 0, suggestions: [] }

/**
 * An expression in PromQL, with what may come at the cursor below it. Enter runs it, or takes the suggestion that is
 * chosen.
 */
export function QueryField({
  value,
  source,
  moment,
  describedBy,
  isWrong,
  onRun,
}: {
  value: string
  source: string
  moment: Moment
  describedBy: string
  isWrong: boolean
  onRun(expression: string): void
}) {
  const id = useId()
  const ask = useAsk(moment)
  const field = useRef<HTMLTextAreaElement>(null)
  const [text, setText] = useState(value)
  const [seen, setSeen] = useState(value)
  const [{ from, suggestions }, setCompletion] = useState(NONE)
  const [chosen, setChosen] = useState(-1)
  // An example was pressed.
  if (seen !== value) {
    setSeen(value)
    setText(value)
  }
  const asked = useRef(0)
  const close = () => {
    asked.current++
    setCompletion(NONE)
    setChosen(-1)
  }
  const suggest = async (text: string, cursor: number, isWanted = false) => {
    // After a whole part nothing is suggested that nobody has begun.
    if (!isWanted && /(^|[\s)\]}])$/.test(text.slice(0, cursor))) return close()
    const id = ++asked.current
    const found = await ask({ kind: 'complete', source, text, cursor, at: moment.end })
    // Whoever has gone on typing has asked for others.
    if (found === null || hasFailed(found) || id !== asked.current) return
    setCompletion(found)
    setChosen(-1)
  }
  const take = ({ text: word, kind }: Suggestion) => {
    const element = field.current!
    const before = `${element.value.slice(0, from)}${word}${kind === 'function' && !NO_BRACKET.has(word) ? '(' : ''}`
    const next = before + element.value.slice(element.selectionStart)
    element.value = next
    element.setSelectionRange(before.length, before.length)
    element.focus()
    setText(next)
    void suggest(next, before.length)
  }
  const onKey = (event: KeyboardEvent) => {
    const count = suggestions.length
    if (event.key === 'Enter' && !event.shiftKey) {
      if (chosen >= 0) take(suggestions[chosen]!)
      else {
        close()
        onRun(text)
      }
    } else if (event.key === 'Escape' && count > 0) {
      close()
      event.stopPropagation()
    } else if (event.key === 'ArrowDown' && count > 0) setChosen((chosen + 1) % count)
    else if (event.key === 'ArrowUp' && count > 0) setChosen((chosen <= 0 ? count : chosen) - 1)
    else if (event.key === ' ' && event.ctrlKey) void suggest(text, field.current!.selectionStart, true)
    else return
    event.preventDefault()
  }
  const isOpen = suggestions.length > 0
  return (
    <div className={styles.query}>
      <textarea
        ref={field}
        rows={1}
        className={classes(fieldStyles.input, fieldStyles.mono, fieldStyles.grows)}
        aria-label="PromQL expression"
        aria-autocomplete="list"
        aria-describedby={describedBy}
        aria-invalid={isWrong}
        {...(isOpen ? { 'aria-controls': id } : {})}
        {...(chosen >= 0 ? { 'aria-activedescendant': `${id}-${chosen}` } : {})}
        autoCapitalize="off"
        autoComplete="off"
        autoCorrect="off"
        spellCheck={false}
        placeholder="rate(http_requests_total[1m])"
        value={text}
        onChange={({ target }) => {
          setText(target.value)
          void suggest(target.value, target.selectionStart)
        }}
        onKeyDown={onKey}
        onBlur={close}
      />
      {isOpen && (
        <ul id={id} role="listbox" aria-label="Suggestions" className={styles.suggestions}>
          {suggestions.map((one, i) => (
            <li
              key={`${one.kind} ${one.text}`}
              id={`${id}-${i}`}
              role="option"
              aria-selected={i === chosen}
              ref={i === chosen ? intoView : undefined}
              onPointerDown={(event) => {
                event.preventDefault()
                take(one)
              }}
            >
              <span>{one.text}</span>
              <small>{one.kind}</small>
            </li>
          ))}
        </ul>
      )}
      <span role="status" className="visually-hidden">
        {isOpen ? `${suggestions.length} suggestions` : ''}
      </span>
    </div>
  )
}

const NO_BRACKET = new Set(['offset', 'and', 'or', 'unless'])
const intoView = (element: HTMLElement | null): void => element?.scrollIntoView({ block: 'nearest' })
