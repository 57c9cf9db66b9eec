import { buildStarterFiles } from '../../../../contract/milestones.ts'
import type { CourseReviews, PuzzleOffer } from '../../../../contract/review.ts'
import { applyHunks } from '../../../../course/diff/apply-diff.ts'
import { listPuzzles, type ListedPuzzle } from '../../../../course/review/list-puzzles.ts'
import type { Lesson, LessonCard } from '../../../shared/stores/contract.ts'
import type { SolvedPuzzles } from '../../../shared/stores/ports.ts'
import { openBench, type Bench, type BenchPorts } from '../../trial/stores/bench.ts'
import type { LabPorts } from '../../../lab/stores/ports.ts'
import type { AppStores } from '../../../shared/stores/app-stores.ts'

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

export interface PuzzlePorts extends LabPorts {
  /** Without it, a backup has no puzzles. */
  solvedPuzzles?: SolvedPuzzles
}

export interface PuzzleApp extends AppStores {
  /** Only if the site has puzzles. */
  puzzles?: PuzzleOffer & { countSolved(): number; open(): Promise<Puzzles> }
}

export function createPuzzles(course: Course, solved: SolvedPuzzles, ports: BenchPorts): Puzzles {
  return {
    all: listPuzzles(course.reviews).filter(({ lessonId }) => course.cards.some(({ id }) => id === lessonId)),
    isSolved: (id) => solved.read().includes(id),
    markSolved: (id) => void solved.add([id]),
    async openBench({ lessonId, review, puzzle: { moves, judge } }) {
      const lesson = await course.loadLesson(lessonId)
      const files = applyHunks({ ...buildStarterFiles(lesson), ...lesson.solution }, review.hunks)
      return openBench({ lesson, files, moves, judge }, ports)
    },
    release: () => ports.runtime.release?.(),
  }
}
