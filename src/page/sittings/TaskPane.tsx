import type { ReactNode } from 'react'
import { Button } from '../design/index.ts'
import { Notice } from '../workbench/Notice.tsx'
import styles from '../workbench/Pane.module.css'
import { PANE_ATTRIBUTE } from '../workbench/panes.ts'

interface Props {
  label: string
  /** What stays above the notice. */
  top?: ReactNode
  /** Something that the learner has to know now; '' if there is nothing. */
  notice: string
  onDismiss(): void
  children: ReactNode
}

/** Takes the place of a lesson's text in a sitting or an incident. */
export const TaskPane = ({ label, top, notice, onDismiss, children }: Props) => (
  <section className={styles.pane} aria-label={label} tabIndex={-1} {...{ [PANE_ATTRIBUTE]: 'prose' }}>
    {top}
    {notice !== '' && (
      <Notice
        meaning="degraded"
        title={notice}
        actions={
          <Button size="sm" variant="quiet" onPress={onDismiss}>
            Dismiss
          </Button>
        }
      />
    )}
    {children}
  </section>
)
