import { useId } from 'react'
import type { AddChoice, AddOffer, AddRefusal } from '../../../contract/scaffold.ts'
import { KINDS } from './kinds.ts'
import styles from './Add.module.css'

interface QuestionsProps {
  offer: AddOffer
  choice: AddChoice
  onChange(choice: AddChoice): void
  /** The answer that is refused, and the id of the text that says why. */
  wrong: AddRefusal['field']
  problemId: string
}

/** The fields of the dialog. */
export function Questions({ offer: { services, defaults }, choice, onChange, wrong, problemId }: QuestionsProps) {
  const id = useId()
  const { connect: question, observes } = KINDS[choice.kind]
  const change = (part: Partial<AddChoice>) => onChange({ ...choice, ...part })
  const nameField = (field: 'name' | 'consumer', label: string) => (
    <div className={styles.field}>
      <label htmlFor={id + field} className={styles.label}>
        {label}
      </label>
      <input
        id={id + field}
        value={choice[field] ?? ''}
        onChange={({ target }) => change({ [field]: target.value.trim() })}
        autoFocus={field === 'name'}
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        aria-invalid={wrong === field}
        aria-describedby={wrong === field ? problemId : undefined}
      />
    </div>
  )

  if (observes) {
    const toggle = (service: string) =>
      change({ connect: services.filter((one) => choice.connect.includes(one) !== (one === service)) })
    return (
      services.length > 0 && (
        <fieldset className={styles.services}>
          <legend className={styles.label}>{question}</legend>
          {services.map((service) => (
            <label key={service} className={styles.check}>
              <input type="checkbox" checked={choice.connect.includes(service)} onChange={() => toggle(service)} />
              {service}
            </label>
          ))}
        </fieldset>
      )
    )
  }
  return (
    <div className={styles.fields}>
      {nameField('name', 'Name')}
      {services.length > 0 && (
        <div className={styles.field}>
          <label htmlFor={id} className={styles.label}>
            {question}
          </label>
          <select
            id={id}
            value={choice.connect[0] ?? ''}
            onChange={({ target }) => change({ connect: target.value === '' ? [] : [target.value] })}
          >
            {services.map((service) => (
              <option key={service}>{service}</option>
            ))}
            <option value="">No service</option>
          </select>
        </div>
      )}
      {defaults.consumer !== null && (
        <label className={styles.check}>
          <input
            type="checkbox"
            checked={choice.consumer !== null}
            onChange={({ target }) => change({ consumer: target.checked ? defaults.consumer : null })}
          />
          Add a consumer service
        </label>
      )}
      {choice.consumer !== null && nameField('consumer', 'Consumer’s name')}
    </div>
  )
}
