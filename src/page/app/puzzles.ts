import reviews from 'virtual:reviews'
import type { LessonCard } from '../../contract/lesson.ts'
import { readJson, tryWebStorage } from '../stores/persist/storage.ts'
import type { StorePorts } from '../stores/ports.ts'
import { createPuzzles, type Puzzles } from '../stores/review/puzzles.ts'

/** `key`: where the solved ones are stored. */
export function openPuzzles(cards: readonly LessonCard[], ports: StorePorts, key: string): Puzzles {
  return createPuzzles(
    { cards, reviews, loadLesson: (id) => ports.verifier!.loadLesson(id, async () => 0) },
    {
      read: () => readJson(key),
      write: (ids) => void tryWebStorage((storage) => storage.setItem(key, JSON.stringify(ids))),
    },
    ports,
  )
}
