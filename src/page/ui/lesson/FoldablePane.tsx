import { ChevronsLeftRight } from 'lucide-react'
import type { ReactNode } from 'react'
import { IsShown } from '../../stores/index.ts'
import styles from './FoldablePane.module.css'

/** A pane that can be folded to a narrow rail with its name. Its content keeps its state. */
export function FoldablePane({
  title,
  isFolded,
  onOpen,
  children,
}: {
  title: string
  isFolded: boolean
  onOpen(): void
  children: ReactNode
}) {
  return (
    <>
      {isFolded && (
        <button type="button" className={styles.rail} aria-label={`Show ${title.toLowerCase()}`} onClick={onOpen}>
          <ChevronsLeftRight aria-hidden="true" />
          <span>{title}</span>
        </button>
      )}
      <div className={styles.content} hidden={isFolded}>
        <IsShown value={!isFolded}>{children}</IsShown>
      </div>
    </>
  )
}
