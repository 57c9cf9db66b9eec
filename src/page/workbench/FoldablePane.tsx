import { ChevronsLeftRight } from 'lucide-react'
import { useContext, type ReactNode } from 'react'
import { IsShown } from '../lab/index.ts'
import styles from './FoldablePane.module.css'

interface FoldablePaneProps {
  isFolded: boolean
  /** A narrow button that takes the place of the folded pane. */
  rail?: { title: string; onOpen(): void }
  children: ReactNode
}

/** A pane that can be folded away. Its content keeps its state. */
export function FoldablePane({ isFolded, rail, children }: FoldablePaneProps) {
  const isParentShown = useContext(IsShown)
  return (
    <>
      {isFolded && rail !== undefined && (
        <button
          type="button"
          className={styles.rail}
          aria-label={`Show ${rail.title.toLowerCase()}`}
          onClick={rail.onOpen}
        >
          <ChevronsLeftRight aria-hidden="true" />
          <span>{rail.title}</span>
        </button>
      )}
      <div className={styles.content} hidden={isFolded}>
        <IsShown value={isParentShown && !isFolded}>{children}</IsShown>
      </div>
    </>
  )
}
