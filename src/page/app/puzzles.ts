import reviews from 'virtual:reviews'
import type { LessonCard } from '../../contract/lesson.ts'
import { readJson, tryWebStorage } from '../stores/persist/storage.ts'
import type { StorePorts } from '../stores/ports.ts'
import { createPuzzles, type Puzzles } from '../stores/review/puzzles.ts'

/** `owner` as for the database. */
export function openPuzzles(cards: readonly LessonCard[], ports: StorePorts, owner: string): Puzzles {
  const key = `faultline:puzzles${owner === '' ? '' : `:${owner}`}`
  return createPuzzles(
    { cards, reviews, loadLesson: (id) => ports.verifier!.loadLesson(id, async () => 0) },
    {
      read: () => readJson(key),
      write: (ids) => void tryWebStorage((storage) => storage.setItem(key, JSON.stringify(ids))),
    },
    ports,
  )
}
