import { buildStarterFiles } from '../../../contract/milestones.ts'
import type { CourseReviews } from '../../../contract/review.ts'
import { applyHunks } from '../../../course/diff/apply-diff.ts'
import { listPuzzles, type ListedPuzzle } from '../../../course/review/list-puzzles.ts'
import type { Lesson, LessonCard } from '../contract.ts'
import { openBench, type Bench, type BenchPorts } from './bench.ts'

export interface Puzzles {
  /** Easiest first. */
  all: ListedPuzzle[]
  isSolved(id: string): boolean
  markSolved(id: string): void
  openBench(listed: ListedPuzzle): Promise<Bench>
  /** Returns the memory of its labs. */
  release(): void
}

interface Course {
  cards: readonly LessonCard[]
  reviews: CourseReviews
  /** Loads the lesson's first variant, on which its puzzles are proved. */
  loadLesson(id: string): Promise<Lesson>
}

/** The ids of the solved puzzles. They are apart from progress, because a visitor has not begun the course. */
interface SolvedStorage {
  read(): unknown
  write(ids: string[]): void
}

export function createPuzzles(course: Course, storage: SolvedStorage, ports: BenchPorts): Puzzles {
  /** For a browser that stores nothing. */
  const solvedHere = new Set<string>()
  const listSolved = (): string[] => {
    const stored = storage.read()
    const ids = Array.isArray(stored) ? stored.filter((id): id is string => typeof id === 'string') : []
    return [...new Set([...ids, ...solvedHere])]
  }
  return {
    all: listPuzzles(course.reviews).filter(({ lessonId }) => course.cards.some(({ id }) => id === lessonId)),
    isSolved: (id) => listSolved().includes(id),
    markSolved(id) {
      solvedHere.add(id)
      storage.write(listSolved())
    },
    async openBench({ lessonId, review, puzzle: { moves, judge } }) {
      const lesson = await course.loadLesson(lessonId)
      const files = applyHunks({ ...buildStarterFiles(lesson), ...lesson.solution }, review.hunks)
      return openBench({ lesson, files, moves, judge }, ports)
    },
    release: () => ports.runtime.release?.(),
  }
}
