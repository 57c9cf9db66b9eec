import type { ReactNode } from 'react'
import styles from './TopBar.module.css'

/** A warning above the page. Its children are the buttons. */
export function TopBar(props: { label: string; title: string; text: string; children?: ReactNode }) {
  return (
    <section className={styles.bar} aria-label={props.label}>
      <p role="alert">
        <strong>{props.title}</strong> {props.text}
      </p>
      {props.children}
    </section>
  )
}
