import type { LoadedLesson } from '../contract/lesson.ts'

/** While an author writes, a mistake in the text, or in one mutant, does not keep the rest from being checked. */
export function runnable(loaded: LoadedLesson): LoadedLesson {
  const isSound = (name: string): boolean => !loaded.problems.some(({ file }) => file.startsWith(`mutants/${name}/`))
  return {
    ...loaded,
    problems: loaded.fatal,
    script: loaded.problems.some(({ file }) => file === 'lesson.md') ? undefined : loaded.script,
    mutants: loaded.mutants.filter(({ name }) => isSound(name)),
    ...(loaded.variants && { variants: loaded.variants.map(runnable) }),
  }
}
