import type { ReactNode } from 'react'
import { useLoaded } from '../../shared/use-loaded.ts'
import { Button } from '../../design/Button.tsx'
import styles from './Review.module.css'

/** Shows what `load` returns, which must be the same function on every render. */
export function Loaded<T extends object>({ load, children }: { load(): Promise<T>; children(value: T): ReactNode }) {
  const { data, problem, reload } = useLoaded(load)
  if (problem === '') return data === undefined ? <p className={styles.soft}>Loading…</p> : children(data)
  return (
    <div role="alert" className={styles.box}>
      <p>This could not be loaded. Check your connection to this site. {problem}</p>
      <p className={styles.buttons}>
        <Button onPress={reload}>Try again</Button>
      </p>
    </div>
  )
}
