import type { LessonCard } from '../../contract/lesson.ts'
import type { PanelId } from '../../contract/panels.ts'
import type { AdvancedControl } from '../../contract/workbench.ts'
import { useAppStores, useSettings } from '../shared/hooks.tsx'
import { useLesson, useLessonStores } from '../lab/index.ts'

/** What a beginner's page leaves out at first. `lab` is the map with the Requests panel. */
export type Control =
  | Exclude<PanelId, 'requests'>
  | ('lab' | 'time' | 'check' | 'files' | 'solution' | 'layout' | 'navigation')

/** [U28] A control is hidden only in the lessons before the first one that introduces it. */
export function isIntroduced(control: AdvancedControl, cards: readonly LessonCard[], lessonId: string): boolean {
  const here = cards.findIndex(({ id }) => id === lessonId)
  return here < 0 || here >= cards.findIndex(({ introduces }) => introduces?.includes(control))
}

export function useIsIntroduced(control: AdvancedControl): boolean {
  const showsAll = useSettings(({ controls }) => controls === 'all')
  return isIntroduced(control, useAppStores().cards, useLesson().id) || showsAll
}

/** Whether the page is the learner's own work on a lesson. Any other has no text that could introduce its controls. */
export function useIsOwnLesson(): boolean {
  const { lesson, shared } = useLessonStores()
  return useAppStores().cards.some(({ id }) => id === lesson.id) && shared === null && lesson.sitting === undefined
}

/** [U83] The controls that a beginner has met so far; null if the page shows them all. */
export function useMetControls(): readonly string[] | null {
  const met = useSettings(({ controls, metControls }) => (controls === 'gradual' ? metControls : null))
  return useIsOwnLesson() ? met : null
}

export const useIsShown = (control: Control): boolean => useMetControls()?.includes(control) ?? true

/** The CSS anchor of the element at which a control's introduction points. */
export const anchorOf = (control: Control): string => `--control-${control}`
