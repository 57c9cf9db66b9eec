import type { Puzzle } from '../../../contract/review.ts'
import { Excerpt, Listing } from './Excerpt.tsx'
import styles from './PuzzleCode.module.css'

/** The part of the service that matters, and the tests that it passes. */
export function PuzzleCode({ puzzle, source, showsBug }: { puzzle: Puzzle; source: string; showsBug: boolean }) {
  const { line, ...excerpt } = puzzle.code
  return (
    <>
      <Excerpt {...excerpt} source={source} marked={showsBug ? line : 0} />
      <details className={styles.file}>
        <summary>The tests that it passes</summary>
        <Listing source={puzzle.tests} />
      </details>
    </>
  )
}
