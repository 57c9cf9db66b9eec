import { useState, type ChangeEvent, type SyntheticEvent } from 'react'
import type { Token } from '../../../contract/defence.ts'
import { TRIAL_LIMITS, type Action, type Move } from '../../../contract/review.ts'
import { toMove } from '../../../course/review/moves.ts'
import { getErrorMessage } from '../../../lib/error-message.ts'
import type { Bench } from './stores/bench.ts'
import { Button } from '../../design/Button.tsx'
import { METHODS } from '../../panels/http/headers.ts'
import styles from './Board.module.css'
import { fromFields, getAuthorization, toFields, withAuthorization, type RequestFields } from './request-fields.ts'

const AS_TYPED = { spellCheck: false, autoCapitalize: 'off', autoCorrect: 'off' }

/** For what no button offers. The request begins as a copy of the last one sent. */
export function OwnMoves({ bench, made, onMove }: { bench: Bench; made: readonly Move[]; onMove(move: Move): void }) {
  const requests = [...made.toReversed(), ...bench.moves].flatMap(({ action }) =>
    action.do === 'send' ? action.request : [],
  )
  const blank = { method: 'GET', url: `http://${bench.lab.services[0]?.name}/`, headers: [], body: '' }
  const onAction = (action: Action) => onMove(toMove(action, bench.moves))
  return (
    <>
      {bench.allowsKubectl && <Kubectl onAction={onAction} />}
      <details className={styles.own}>
        <summary>Write your own request</summary>
        <OwnRequest last={toFields(requests[0] ?? blank)} tokens={bench.tokens} onAction={onAction} />
      </details>
    </>
  )
}

interface RequestProps {
  last: RequestFields
  tokens: Token[]
  onAction(action: Action): void
}

function OwnRequest({ last, tokens, onAction }: RequestProps) {
  const [edited, setEdited] = useState<RequestFields | null>(null)
  const [problem, setProblem] = useState('')
  const fields = edited ?? last
  const bound = (name: keyof RequestFields) => ({
    value: fields[name],
    onChange: ({ target }: ChangeEvent<HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement>) =>
      setEdited({ ...fields, [name]: target.value }),
  })
  const number = (label: string, name: keyof RequestFields, max: number, placeholder?: string) => (
    <label className={styles.number}>
      {label}
      <input type="number" min={1} max={max} placeholder={placeholder} required={!placeholder} {...bound(name)} />
    </label>
  )
  const area = (label: string, name: keyof RequestFields) => (
    <label className={styles.wide}>
      {label}
      <textarea rows={Math.min(6, fields[name].split('\n').length)} {...AS_TYPED} {...bound(name)} />
    </label>
  )
  const send = (event: SyntheticEvent) => {
    event.preventDefault()
    try {
      onAction({ do: 'send', request: fromFields(fields) })
      setEdited(null)
      setProblem('')
    } catch (error) {
      setProblem(getErrorMessage(error))
    }
  }
  return (
    <form onSubmit={send}>
      <div className={styles.fields}>
        <label>
          Method
          <select {...bound('method')}>
            {[...new Set([...METHODS, fields.method])].map((method) => (
              <option key={method}>{method}</option>
            ))}
          </select>
        </label>
        <label className={styles.wide}>
          URL
          <input required {...AS_TYPED} {...bound('url')} />
        </label>
      </div>
      <div className={styles.fields}>
        {area('Body', 'body')}
        {area('Headers', 'headers')}
      </div>
      <p className={styles.hint}>
        <code>{'{{id}}'}</code> is replaced by the field or header <code>id</code> of the latest response that had one.
        Other names work in the same way.
      </p>
      <div className={styles.fields}>
        {tokens.length > 0 && (
          <label>
            Token
            <select
              value={tokens.find(({ value }) => value === getAuthorization(fields))?.value ?? ''}
              onChange={({ target }) => setEdited(withAuthorization(fields, target.value))}
            >
              <option value="">None of these</option>
              {tokens.map(({ name, value }) => (
                <option key={name} value={value}>
                  {name}
                </option>
              ))}
            </select>
          </label>
        )}
        {number('Times', 'times', TRIAL_LIMITS.times)}
        {number('Every (ms)', 'every', TRIAL_LIMITS.ms, 'at once')}
        {number('Timeout (ms)', 'timeout', TRIAL_LIMITS.ms, '30000')}
        <Button type="submit">Send</Button>
      </div>
      <p role="alert" className={styles.problem}>
        {problem}
      </p>
    </form>
  )
}

function Kubectl({ onAction }: { onAction(action: Action): void }) {
  const [command, setCommand] = useState('')
  const run = (event: SyntheticEvent) => {
    event.preventDefault()
    onAction({ do: 'kubectl', command })
  }
  return (
    <form className={styles.fields} onSubmit={run}>
      <label className={styles.wide}>
        kubectl
        <input required value={command} onChange={({ target }) => setCommand(target.value)} {...AS_TYPED} />
      </label>
      <Button type="submit">Run</Button>
    </form>
  )
}
