import type { TextareaHTMLAttributes } from 'react'
import { classes } from '../../design/index.ts'
import { Field, fieldStyles as styles } from './fields.tsx'

/** A field for several lines of code or data. */
export const CodeField = ({ label, ...rest }: { label: string } & TextareaHTMLAttributes<HTMLTextAreaElement>) => (
  <Field label={label}>
    {(id) => <textarea id={id} className={classes(styles.input, styles.mono)} spellCheck={false} {...rest} />}
  </Field>
)
