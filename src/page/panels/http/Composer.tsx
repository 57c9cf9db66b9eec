import { Send } from 'lucide-react'
import { useState, type ReactNode, type Ref } from 'react'
import type { SavedRequest } from '../../../contract/lesson.ts'
import { Button, classes, Kbd } from '../../design/index.ts'
import { Field, fieldStyles } from '../parts/fields.tsx'
import { BodyField } from './BodyField.tsx'
import { encodedUrl, headersText, METHODS, parseHeaders, urlProblem, withContentType } from './headers.ts'
import styles from './HttpPanel.module.css'

/** A form for sending a request. It starts as a saved or an earlier request, and can be changed freely. */
export function Composer({
  saved,
  menu,
  address,
  disabledWhy,
  onEdit,
  onSend,
  onCancel,
}: {
  saved: SavedRequest
  menu: ReactNode
  address: Ref<HTMLInputElement>
  disabledWhy: string
  onEdit(): void
  onSend(request: SavedRequest): void
  /** Null if there is nothing to return to. */
  onCancel: (() => void) | null
}) {
  const [method, setMethod] = useState(saved.method.toUpperCase())
  // The address as typed; null while it is still the saved one. That one may change, because a new request's address
  // is known only after compose.yaml has been read.
  const [typed, setTyped] = useState<string | null>(null)
  const url = typed ?? saved.url
  const [headers, setHeaders] = useState(headersText(saved.headers))
  const [body, setBody] = useState(saved.body)
  const [problem, setProblem] = useState('')
  const many = saved.times !== undefined && saved.times > 1 ? saved.times : 10
  const isDisabled = disabledWhy !== ''

  const send = (times: number) => {
    if (isDisabled) return
    const parsed = parseHeaders(headers)
    const wrong = urlProblem(url) || parsed.problem
    setProblem(wrong)
    if (wrong === '')
      onSend({ ...saved, method, url: encodedUrl(url), headers: withContentType(parsed.headers, body), body, times })
  }
  return (
    <form
      className={styles.composer}
      aria-label="Request"
      onChange={onEdit}
      onSubmit={(e) => {
        e.preventDefault()
        send(1)
      }}
      onKeyDown={(e) => {
        // The menu's keys bubble up to here through its portal.
        if (e.key !== 'Enter' || !e.shiftKey || !e.currentTarget.contains(e.target as Node)) return
        e.preventDefault()
        send(1)
      }}
    >
      <div className={styles.row}>
        {menu}
        <div className={styles.target}>
          <select
            className={classes(fieldStyles.input, styles.method)}
            aria-label="Method"
            value={method}
            onChange={(e) => setMethod(e.target.value)}
          >
            {[...new Set([...METHODS, method])].map((one) => (
              <option key={one}>{one}</option>
            ))}
          </select>
          <input
            ref={address}
            className={classes(fieldStyles.input, fieldStyles.mono)}
            aria-label="Address"
            spellCheck={false}
            value={url}
            placeholder="http://service:port/path"
            onChange={(e) => setTyped(e.target.value)}
          />
        </div>
        <Button type="submit" size="sm" icon={<Send aria-hidden />} isDisabled={isDisabled}>
          Send
        </Button>
      </div>
      <div className={styles.fields}>
        {problem !== '' && (
          <p className={styles.problem} role="alert">
            {problem}
          </p>
        )}
        <div className={styles.actions}>
          <Button size="sm" isDisabled={isDisabled} onPress={() => send(many)}>
            Send {many} times
          </Button>
          {onCancel !== null && (
            <Button size="sm" variant="quiet" onPress={onCancel}>
              Cancel
            </Button>
          )}
          <span className={styles.hint}>{isDisabled ? disabledWhy : <Kbd keys="Shift+Enter" />}</span>
        </div>
        {(body !== '' || (method !== 'GET' && method !== 'HEAD')) && <BodyField body={body} onChange={setBody} />}
        <details className={styles.fold}>
          <summary>
            Headers <span>{headers.split('\n').filter((l) => l.trim() !== '').length || 'none'}</span>
          </summary>
          <Field label="One per line, as name: value">
            {(id) => (
              <textarea
                id={id}
                className={classes(fieldStyles.input, fieldStyles.mono)}
                rows={3}
                spellCheck={false}
                value={headers}
                onChange={(e) => setHeaders(e.target.value)}
              />
            )}
          </Field>
        </details>
      </div>
    </form>
  )
}
