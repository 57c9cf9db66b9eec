import { useId, useState, type ComponentProps, type ReactNode } from 'react'
import { PASSWORD_LENGTH } from '../../../contract/school-accounts.ts'
import { Field } from '../parts.tsx'
import styles from './account.module.css'

type Labelled = { label: string; hint?: string | undefined } & ComponentProps<'input'>

/** Within a form: fields that stand one below the other. */
export const Fields = ({ children }: { children: ReactNode }) => <div className={styles.fields}>{children}</div>

export function HintedField({ hint, ...field }: Labelled) {
  const id = useId()
  return (
    <div className={styles.hinted}>
      <Field {...field} aria-describedby={id} />
      <small id={id} className={styles.soft}>
        {hint}
      </small>
    </div>
  )
}

/** A checkbox, unless it is given another type. */
export const Tick = ({ label, hint, ...input }: Labelled) => (
  <label className={styles.tick}>
    <input type="checkbox" {...input} />
    {label}
    {hint !== undefined && <small className={styles.soft}>{hint}</small>}
  </label>
)

/** [SC73] */
export const SharedTick = ({ isShared, onChange }: { isShared: boolean; onChange(isShared: boolean): void }) => (
  <Tick
    label="This is a shared computer"
    hint="You stay signed in only while a tab of this site is open, and for at most four idle hours."
    checked={isShared}
    onChange={({ target }) => onChange(target.checked)}
  />
)

export const USERNAME = { name: 'username', required: true, autoComplete: 'username', autoCapitalize: 'none' } as const

/** [SC70] The fields `username` and `password`, for choosing them. */
export function NewPassword({ username = '' }: { username?: string }) {
  const [isShown, setShown] = useState(false)
  return (
    <>
      <HintedField
        {...USERNAME}
        label="Choose a username"
        hint="For example, your email address. Others do not see it."
        defaultValue={username}
      />
      <HintedField
        label="Choose a password"
        hint={`At least ${PASSWORD_LENGTH.least} characters. A few unrelated words work well.`}
        name="password"
        type={isShown ? 'text' : 'password'}
        required
        autoComplete="new-password"
        spellCheck={false}
      />
      <Tick label="Show the password" checked={isShown} onChange={({ target }) => setShown(target.checked)} />
    </>
  )
}

/** An item of a list, with its buttons. */
export const Row = ({ title, detail, children }: { title: string; detail: string; children?: ReactNode }) => (
  <li>
    <div>
      <b>{title}</b>
      <p className={styles.soft}>{detail}</p>
    </div>
    {children}
  </li>
)
