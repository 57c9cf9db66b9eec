import { ChevronLeft, ChevronRight, Download as DownloadIcon } from 'lucide-react'
import { useId, type ComponentProps, type ReactNode } from 'react'
import { Button, Mark, saveAs, Skeleton } from '../../design/index.ts'
import { Field, Problem } from '../parts.tsx'
import { useAction, useSchool } from '../use-school.ts'
import styles from './teach.module.css'

export const Select = ({ label, ...select }: { label: string } & ComponentProps<'select'>) => (
  <label className={styles.control}>
    {label}
    <select {...select} />
  </label>
)

export function Tick({ label, hint, ...input }: { label: string; hint?: string } & ComponentProps<'input'>) {
  const id = useId()
  return (
    <div>
      <label className={styles.tick}>
        <input type="checkbox" aria-describedby={hint && id} {...input} />
        {label}
      </label>
      {hint && (
        <p id={id} className={styles.tickHint}>
          {hint}
        </p>
      )}
    </div>
  )
}

export const ReasonField = () => (
  <Field label="Reason, for the history" name="reason" maxLength={500} autoComplete="off" />
)

export const Card = ({ title, aside, children }: { title: string; aside?: ReactNode; children: ReactNode }) => (
  <section className={styles.card} aria-label={title}>
    <div className={styles.cardHead}>
      <h2>{title}</h2>
      {aside}
    </div>
    {children}
  </section>
)

/** A section of a dialog. */
export const Topic = ({ title, children }: { title: string; children: ReactNode }) => (
  <section className={styles.topic} aria-label={title}>
    <h3>{title}</h3>
    {children}
  </section>
)

export const Warning = ({ children }: { children: ReactNode }) => (
  <p className={styles.warning}>
    <Mark meaning="degraded" />
    <span>{children}</span>
  </p>
)

/** Stands for something that has not arrived. */
export const Loading = ({ what, problem }: { what: string; problem: string }) =>
  problem === '' ? <Skeleton label={`Loading ${what}`} /> : <Problem text={problem} />

/** For a problem with something that arrived earlier. */
export const Stale = ({ problem }: { problem: string }) => (
  <Problem text={problem && `${problem} What you see may be out of date.`} />
)

interface PagerProps {
  from: number
  /** The rows in a full page, in this one, and in all; null if the school does not count them. */
  size: number
  shown: number
  total: number | null
  onChange(from: number): void
}

/** Its buttons are never disabled, because that would take the focus away at the last page. */
export function Pager({ from, size, shown, total, onChange }: PagerProps) {
  const hasNext = total === null ? shown === size : from + size < total
  if (from === 0 && !hasNext) return null
  return (
    <div className={styles.pager}>
      <span role="status">
        {shown === 0 ? 'No more' : `${from + 1}–${from + shown}`}
        {total !== null && ` of ${total}`}
      </span>
      <Button size="sm" aria-disabled={from === 0} onPress={() => onChange(Math.max(0, from - size))}>
        <ChevronLeft aria-hidden="true" />
        Previous
      </Button>
      <Button size="sm" aria-disabled={!hasNext} onPress={() => hasNext && onChange(from + size)}>
        Next
        <ChevronRight aria-hidden="true" />
      </Button>
    </div>
  )
}

/** A link could not send the session's token, so the page fetches the file. */
export function useDownload(): (path: string, file: string, method?: 'POST') => Promise<void> {
  const school = useSchool()
  return async (path, file, method) => {
    const content = await (await school.send(method ?? 'GET', path)).blob().catch(() => {
      throw new Error('The download was interrupted, and nothing was saved. Try again.')
    })
    saveAs(file, content, content.type)
  }
}

export function DownloadButton({ onPress, children }: { onPress(): Promise<unknown>; children: string }) {
  const { isBusy, problem, run } = useAction()
  return (
    <>
      <Button icon={<DownloadIcon aria-hidden="true" />} aria-busy={isBusy} onPress={() => isBusy || run(onPress)}>
        {isBusy ? 'Downloading…' : children}
      </Button>
      <Problem text={problem} />
    </>
  )
}

/** The options of a `select`, each as its value and its title. */
export const Options = ({ of }: { of: readonly (readonly [value: string | number, title: string])[] }) =>
  of.map(([value, title]) => (
    <option key={value} value={value}>
      {title}
    </option>
  ))
