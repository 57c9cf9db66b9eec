import reviews from 'virtual:reviews'
import type { LessonCard } from '../../../../contract/lesson.ts'
import type { StorePorts } from '../../../shared/stores/ports.ts'
import { createPuzzles, type Puzzles } from '../stores/puzzles.ts'

export function openPuzzles(cards: readonly LessonCard[], ports: StorePorts): Puzzles {
  return createPuzzles(
    { cards, reviews, loadLesson: (id) => ports.verifier!.loadLesson(id, async () => 0) },
    ports.solvedPuzzles!,
    ports,
  )
}
