import { useEffect, useRef, type ComponentProps, type ReactNode } from 'react'
import { CourseHeader } from '../course/header/CourseHeader.tsx'
import { Button, classes } from '../design/index.ts'
import { useTitle } from '../shared/use-title.ts'
import styles from './parts.module.css'
import { useAction } from './use-school.ts'

/** The frame of a school's pages. */
export function SchoolPage({ title, isWide, children }: { title: string; isWide?: boolean; children: ReactNode }) {
  useTitle(title)
  return (
    <>
      <CourseHeader />
      <main className={classes('page-column', styles.main, isWide && styles.wide)}>
        <h1>{title}</h1>
        {children}
      </main>
    </>
  )
}

export const Section = ({ title, children }: { title: string; children: ReactNode }) => (
  <section className={styles.section} aria-label={title}>
    <h2>{title}</h2>
    {children}
  </section>
)

export const Problem = ({ text }: { text: string }) =>
  text === '' ? null : (
    <p role="alert" className={styles.problem}>
      {text}
    </p>
  )

export const Field = ({ label, ...input }: { label: string } & ComponentProps<'input'>) => (
  <label className={styles.field}>
    {label}
    <input {...input} />
  </label>
)

interface FormProps {
  button: string
  isPrimary?: boolean
  /** Gets the fields' values by their names. If it rejects, the form shows the message. */
  onSubmit(values: Record<string, string>): Promise<unknown>
  children?: ReactNode
}

/** Some fields, or none, and the button that sends them. */
export function Form({ button, isPrimary, onSubmit, children }: FormProps) {
  const { isBusy, problem, run } = useAction()
  const form = useRef<HTMLFormElement>(null)
  // The message comes below the button, which may be at the lower edge of a dialog.
  useEffect(() => {
    if (problem !== '') form.current?.lastElementChild?.scrollIntoView({ block: 'nearest' })
  }, [problem])
  return (
    <form
      ref={form}
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault()
        const values = Object.fromEntries(new FormData(event.currentTarget)) as Record<string, string>
        if (!isBusy) run(() => onSubmit(values))
      }}
    >
      {children}
      <Button variant={isPrimary ? 'primary' : 'secondary'} aria-busy={isBusy} type="submit">
        {button}
      </Button>
      <Problem text={problem} />
    </form>
  )
}
