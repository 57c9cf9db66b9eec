import reviews from 'virtual:reviews'
import type { LessonCard } from '../../../../contract/lesson.ts'
import { createPuzzles, type Puzzles, type PuzzlePorts } from '../stores/puzzles.ts'

export function openPuzzles(cards: readonly LessonCard[], ports: PuzzlePorts): Puzzles {
  return createPuzzles(
    { cards, reviews, loadLesson: (id) => ports.verifier!.loadLesson(id, async () => 0) },
    ports.solvedPuzzles!,
    ports,
  )
}
