import { useState } from 'react'
import { Button } from '../design/index.ts'
import { Field, fieldStyles } from '../panels/parts/fields.tsx'
import styles from './Home.module.css'

export interface Option {
  id: string
  title: string
  group?: string
}

interface ChoiceProps {
  label: string
  action: string
  options: readonly Option[]
  onChoose(id: string): void
}

/** A list to choose from, with the button that acts on the choice. Nothing is shown if there is nothing to choose. */
export function Choice({ label, action, options, onChoose }: ChoiceProps) {
  const [wanted, setWanted] = useState('')
  const chosen = options.find(({ id }) => id === wanted) ?? options[0]
  if (chosen === undefined) return null
  const listed = (some: readonly Option[]) =>
    some.map(({ id, title }) => (
      <option key={id} value={id}>
        {title}
      </option>
    ))
  return (
    <div className={styles.choice}>
      <Field label={label}>
        {(id) => (
          <select
            id={id}
            className={fieldStyles.input}
            value={chosen.id}
            onChange={({ target }) => setWanted(target.value)}
          >
            {[...Map.groupBy(options, ({ group }) => group)].flatMap(([group, some]) =>
              group === undefined ? (
                listed(some)
              ) : (
                <optgroup key={group} label={group}>
                  {listed(some)}
                </optgroup>
              ),
            )}
          </select>
        )}
      </Field>
      <Button size="sm" onPress={() => onChoose(chosen.id)}>
        {action}
      </Button>
    </div>
  )
}
