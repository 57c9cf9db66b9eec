import type { LoadedLesson } from '../contract/lesson.ts'

/** [G20] The first variant is proved with every mutant, and the others with some of them each. */
export function mutantsInTurn(loaded: LoadedLesson, variant: number, count: number): LoadedLesson {
  return { ...loaded, mutants: loaded.mutants.filter((_, i) => i % (count - 1) === variant - 1) }
}
