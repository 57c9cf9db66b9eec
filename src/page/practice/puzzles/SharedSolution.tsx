import type { Move, Puzzle } from '../../../contract/review.ts'
import { readSolution } from '../../../course/review/puzzle-link.ts'
import { plural } from '../../../lib/plural.ts'
import { Button } from '../../design/Button.tsx'
import styles from './Puzzle.module.css'

/** [RV12] Offers the moves of a link. Only a run shows whether they solve the puzzle. */
export function SharedSolution({
  puzzle,
  text,
  onWatch,
}: {
  puzzle: Puzzle
  text: string
  onWatch(moves: Move[]): void
}) {
  const moves = readSolution(puzzle, text)
  if (moves === null)
    return (
      <p className={styles.shared}>
        The moves in this link are incomplete, or belong to another version of the puzzle. You can still solve it
        yourself.
      </p>
    )
  return (
    <p className={styles.shared}>
      Somebody has sent you their {plural(moves.length, 'move')}. Try the puzzle yourself first.
      <Button size="sm" onPress={() => onWatch(moves)}>
        Replay their moves
      </Button>
    </p>
  )
}
