import { Link } from 'wouter'
import { useAppStores } from '../shared/hooks.tsx'
import type { PuzzleApp } from '../practice/puzzles/stores/puzzles.ts'
import styles from './PuzzleInvitation.module.css'

/** [RV9] Leads to the puzzles from another page, if the site has any. */
export function PuzzleInvitation() {
  const { puzzles } = useAppStores<PuzzleApp>()
  if (puzzles === undefined) return null
  const solved = Math.min(puzzles.countSolved(), puzzles.count)
  if (solved > 0)
    return (
      <section className={styles.invitation} aria-labelledby="puzzles">
        <h2 id="puzzles">
          You have solved {solved} of {puzzles.count} puzzles.
        </h2>
        <p className={styles.links}>
          <Link href="/puzzles">{solved < puzzles.count ? 'Try another' : 'See them again'}</Link>
        </p>
      </section>
    )
  return (
    <section className={styles.invitation} aria-labelledby="puzzles">
      <h2 id="puzzles">This service passes its tests. {puzzles.goal}</h2>
      <p>A five-minute puzzle, with no code to write.</p>
      <p className={styles.links}>
        <Link href={`/puzzles/${puzzles.id}`}>Try this puzzle</Link>
        {puzzles.count > 1 && <Link href="/puzzles">All {puzzles.count} puzzles</Link>}
      </p>
    </section>
  )
}
