import type { ChangeEvent } from 'react'
import { TRIAL_LIMITS } from '../../../contract/review.ts'
import type { ReviewerOptions } from '../../stores/review/daily-review.ts'
import { METHODS } from '../panels/http/headers.ts'
import { actionToStep, type Step } from './steps.ts'
import styles from './Trial.module.css'

const AS_TYPED = { spellCheck: false, autoCapitalize: 'off', autoCorrect: 'off' }

export function StepFields({
  step,
  offers,
  onChange,
}: {
  step: Step
  offers: ReviewerOptions
  onChange(step: Step): void
}) {
  const bound = (name: string) => ({
    value: step.fields[name] ?? '',
    onChange: ({ target }: ChangeEvent<HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement>) =>
      onChange({ ...step, fields: { ...step.fields, [name]: target.value } }),
  })
  const choice = (label: string, name: string, options: string[]) => (
    <label>
      {label}
      <select {...bound(name)}>
        {options.map((option) => (
          <option key={option}>{option}</option>
        ))}
      </select>
    </label>
  )
  const number = (label: string, name: string, max: number, placeholder?: string) => (
    <label className={styles.number}>
      {label}
      <input type="number" min={1} max={max} placeholder={placeholder} required={!placeholder} {...bound(name)} />
    </label>
  )
  const text = (label: string, name: string) => (
    <label className={styles.wide}>
      {label}
      <input required {...AS_TYPED} {...bound(name)} />
    </label>
  )
  const area = (label: string, name: string) => (
    <label className={styles.wide}>
      {label}
      <textarea rows={Math.min(6, bound(name).value.split('\n').length)} {...AS_TYPED} {...bound(name)} />
    </label>
  )

  switch (step.do) {
    case 'send':
      return (
        <>
          <div className={styles.fields}>
            {offers.requests.length > 0 && <SavedRequests step={step} offers={offers} onChange={onChange} />}
            {choice('Method', 'method', [...new Set([...METHODS, bound('method').value])])}
            {text('URL', 'url')}
          </div>
          <div className={styles.fields}>
            {area('Body', 'body')}
            {area('Headers', 'headers')}
          </div>
          <div className={styles.fields}>
            {number('Times', 'times', TRIAL_LIMITS.times)}
            {number('Every (ms)', 'every', TRIAL_LIMITS.ms, 'at once')}
            {number('Timeout (ms)', 'timeout', TRIAL_LIMITS.ms, '30000')}
          </div>
        </>
      )
    case 'inject': {
      const names = offers.faults.map(({ name }) => name)
      return <div className={styles.fields}>{choice('Fault', 'fault', names)}</div>
    }
    case 'wait':
      return <div className={styles.fields}>{number('Seconds', 'seconds', TRIAL_LIMITS.seconds)}</div>
    case 'restart':
      return <div className={styles.fields}>{choice('Service', 'service', offers.services)}</div>
    case 'kubectl':
      return <div className={styles.fields}>{text('Arguments', 'command')}</div>
    case 'clear':
      return null
  }
}

/** Fills in one of the lesson's requests. */
function SavedRequests({
  step,
  offers,
  onChange,
}: {
  step: Step
  offers: ReviewerOptions
  onChange(step: Step): void
}) {
  const steps = offers.requests.map((request) => actionToStep({ do: 'send', request }))
  const same = steps.flatMap(({ fields }, i) => (JSON.stringify(fields) === JSON.stringify(step.fields) ? [i] : []))
  // Two saved requests may be equal. The arrow keys must still get past them.
  const picked = offers.requests.findIndex(({ name }) => name === step.saved)
  const value = same.includes(picked) ? picked : (same[0] ?? -1)
  return (
    <label>
      Request
      <select
        value={value}
        onChange={({ target }) =>
          onChange({ ...steps[Number(target.value)]!, saved: offers.requests[Number(target.value)]!.name })
        }
      >
        {value < 0 && <option value={-1}>Your own</option>}
        {offers.requests.map(({ name }, i) => (
          <option key={name} value={i}>
            {name}
          </option>
        ))}
      </select>
    </label>
  )
}
