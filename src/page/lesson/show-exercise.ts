import type { LessonStores } from '../lab/index.ts'

export const findExercise = (id: string): HTMLElement | null =>
  document.querySelector(`[data-step="${CSS.escape(id)}"]`)

/** Scrolls the text to an exercise, and gives it the focus. */
export function showExercise({ ui }: LessonStores, id: string): void {
  ui.getState().showSheet('prose')
  // On a phone, the text may still be hidden.
  requestAnimationFrame(() => {
    const exercise = findExercise(id)!
    exercise.scrollIntoView({ block: 'start' })
    exercise.tabIndex = -1
    exercise.focus({ preventScroll: true })
  })
}

/** [D43] Unfolds an exercise's directions, and brings them into view with as much of the exercise as fits. */
export function showDirections(stores: LessonStores, id: string): void {
  showExercise(stores, id)
  requestAnimationFrame(() => {
    const directions = findExercise(id)!.querySelector<HTMLDetailsElement>('details.directions')!
    directions.open = true
    directions.scrollIntoView({ block: 'nearest' })
  })
}
