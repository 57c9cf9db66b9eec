import { Check } from 'lucide-react'
import { Link } from 'wouter'
import type { Puzzles } from './stores/puzzles.ts'
import { useTitle } from '../../shared/use-title.ts'
import { CourseHeader } from '../../course/header/CourseHeader.tsx'
import styles from './PuzzleList.module.css'

export function PuzzleList({ puzzles: { all, isSolved } }: { puzzles: Puzzles }) {
  useTitle('Puzzles')
  const solved = all.filter(({ puzzle }) => isSolved(puzzle.id)).length
  return (
    <>
      <CourseHeader />
      <main className={`page-column ${styles.main}`}>
        <h1>Puzzles</h1>
        <p className={styles.lead}>
          Each of these services passes its tests, and each has a bug. Read its code, then send requests and inject
          faults until the bug shows. Each puzzle takes about five minutes, and the easiest come first.
        </p>
        {solved > 0 && (
          <p className={styles.count}>
            You have solved {solved} of {all.length}.
          </p>
        )}
        <ol className={styles.list}>
          {all.map(({ puzzle: { id, goal } }, i) => (
            <li key={id}>
              <Link href={`/puzzles/${id}`}>
                <span className={styles.number}>{i + 1}</span> {goal}{' '}
                {isSolved(id) && (
                  <span className={styles.solved}>
                    <Check aria-hidden="true" /> Solved
                  </span>
                )}
              </Link>
            </li>
          ))}
        </ol>
      </main>
    </>
  )
}
