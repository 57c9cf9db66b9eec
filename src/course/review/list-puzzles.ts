import type { CourseReviews, Puzzle, PuzzleOffer, Review } from '../../contract/review.ts'

export interface ListedPuzzle {
  lessonId: string
  review: Review
  puzzle: Puzzle
}

/** [RV9] Returns a course's puzzles in their order. If two lessons use the same id, the later one gets a number. */
export function listPuzzles(reviews: CourseReviews): ListedPuzzle[] {
  const uses = new Map<string, number>()
  return Object.entries(reviews)
    .flatMap(([lessonId, ofLesson]) =>
      ofLesson.flatMap((review) => {
        if (!review.puzzle) return []
        const { id } = review.puzzle
        const use = (uses.get(id) ?? 0) + 1
        uses.set(id, use)
        return { lessonId, review, puzzle: { ...review.puzzle, id: use === 1 ? id : `${id}.${use}` } }
      }),
    )
    .sort((a, b) => a.puzzle.order - b.puzzle.order)
}

export function offerPuzzles(reviews: CourseReviews): PuzzleOffer | undefined {
  const puzzles = listPuzzles(reviews).map(({ puzzle }) => puzzle)
  const shown = puzzles.find(({ isFeatured }) => isFeatured) ?? puzzles[0]
  return shown && { count: puzzles.length, id: shown.id, goal: shown.goal }
}
